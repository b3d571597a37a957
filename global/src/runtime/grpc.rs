//! The state of the gRPC services, and the checks of their callers' certificates.

use common::RegionName;
use common::tls::{Tls, names};
use tonic::{Request, Status};

use super::app::App;

#[derive(Clone)]
pub struct Server {
    pub app: App,
    pub tls: Tls,
    /// Whether mail and text messages are configured. Without a sender, notices are dropped, so that they do
    /// not accumulate.
    pub mail_enabled: bool,
    pub sms_enabled: bool,
}

impl Server {
    /// Returns the message if the caller is a process of the region that it names.
    pub fn authenticate<T>(&self, request: Request<T>, name: fn(&T) -> &str) -> Result<T, Status> {
        let region: RegionName =
            name(request.get_ref()).parse().map_err(|_| Status::invalid_argument("not a region name"))?;
        if self.tls.caller(&request).is(&names::regional(&region)) {
            return Ok(request.into_inner());
        }
        tracing::warn!(%region, "refused a caller whose certificate does not belong to the region it names");
        Err(Status::permission_denied(format!("the caller's certificate does not belong to region {region}")))
    }
}

/// Only regional processes store personal data, so only they receive such data or its keys.
pub fn require_regional<T>(tls: &Tls, request: &Request<T>, what: &str) -> Result<(), Status> {
    if tls.caller(request).is(names::REGIONAL) {
        return Ok(());
    }
    let address = common::tls::address(request);
    tracing::warn!(?address, "refused {what} to a caller that is no regional process");
    Err(Status::permission_denied(format!("only regional processes receive {what}")))
}

//! TLS certificates for the platform's processes. The launcher creates a certificate authority whose key exists only in
//! memory, and writes each process's certificate and key into the process's own folder.

use std::path::{Path, PathBuf};

use common::tls::Certificates;
use common::tls::authority::{Authority, Holder};
use common::{RegionName, UserId};

use super::files;
use super::options::Options;
use super::parts::{Part, Place, Service};
use super::users::User;

const AUTHORITY: &str = "ca.pem";
const CERTIFICATE: &str = "cert.pem";
const KEY: &str = "key.pem";

/// The certificate holder for a part; `None` for programs that are not Marquee's (Postgres, Redis) and the test
/// provider.
fn holder(part: &Part) -> Option<Holder> {
    match (part.service, &part.place) {
        (Service::Global, _) => Some(Holder::Global),
        (Service::Raft, Place::Region(region)) => Some(Holder::Raft(region.clone())),
        (Service::Regional, Place::Region(region)) => Some(Holder::Regional(region.clone())),
        (Service::Gateway, Place::Region(region)) => Some(Holder::Gateway(region.clone())),
        _ => None,
    }
}

/// Writes the authority's certificate and the part's certificate and key into the part's folder.
pub fn write(authority: &Authority, part: &Part, folder: &Path, user: Option<&User>) -> anyhow::Result<()> {
    let Some(holder) = holder(part) else { return Ok(()) };
    write_for(authority, &holder, folder, user)
}

/// Writes the authority's certificate and the holder's certificate and key into a folder.
pub fn write_for(
    authority: &Authority,
    holder: &Holder,
    folder: &Path,
    user: Option<&User>,
) -> anyhow::Result<()> {
    let issued = authority.issue(holder)?;
    for (name, content) in
        [(AUTHORITY, authority.pem()), (CERTIFICATE, &issued.certificate), (KEY, &issued.key)]
    {
        files::write_private(&folder.join(name), content.as_bytes(), user)?;
    }
    Ok(())
}

/// `marquee certificates`: creates a folder with certificates for each process, `OUT/regional-eu` and so on. Returns
/// the folders.
pub fn make_certificates(
    regions: &[RegionName],
    operators: &[UserId],
    out: &Path,
) -> anyhow::Result<Vec<PathBuf>> {
    let mut holders = vec![Holder::Global];
    holders.extend(operators.iter().copied().map(Holder::Operator));
    for region in regions {
        let region = || region.clone();
        holders.extend([Holder::Raft(region()), Holder::Regional(region()), Holder::Gateway(region())]);
    }
    anyhow::ensure!(!out.exists(), "{} exists already", out.display());
    files::make_folder(out, 0o700, None)?;
    let authority = Authority::new()?;
    let mut folders = Vec::new();
    for holder in holders {
        let folder = out.join(holder.to_string());
        files::make_folder(&folder, 0o700, None)?;
        write_for(&authority, &holder, &folder, None)?;
        folders.push(folder);
    }
    Ok(folders)
}

/// The value of the setting `peer_tls` for the part with this folder.
pub fn setting(folder: &Path) -> Certificates {
    Certificates {
        ca_file: folder.join(AUTHORITY),
        cert_file: folder.join(CERTIFICATE),
        key_file: folder.join(KEY),
    }
}

/// The file with which the owner of `folder` verifies Postgres and Redis; `None` if they have no TLS.
pub fn database_authority(options: &Options, folder: &Path) -> Option<PathBuf> {
    options.tls.then(|| folder.join(AUTHORITY))
}

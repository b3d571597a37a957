//! What the status of a provider's response says about the effect of the call.

use std::time::Duration;

use domain::work::ProviderError;
use http::header::RETRY_AFTER;
use http::{HeaderMap, StatusCode};

/// The pause before a call is repeated if a busy provider names none.
pub(super) const BUSY_PAUSE: Duration = Duration::from_millis(500);

/// What an error status of a provider says about the call. `None` for a success, and for 404, whose meaning depends on
/// the call.
pub(super) fn error_of(status: StatusCode, headers: &HeaderMap) -> Option<ProviderError> {
    let text = format!("HTTP {status}");
    match status {
        StatusCode::NOT_FOUND => None,
        StatusCode::TOO_MANY_REQUESTS => {
            let secs = headers.get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
            Some(ProviderError::Busy(secs.map_or(BUSY_PAUSE, Duration::from_secs)))
        }
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Some(ProviderError::Denied(text)),
        // An earlier request with the same id may still take effect.
        StatusCode::CONFLICT | StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_EARLY => {
            Some(ProviderError::Unknown(text))
        }
        _ if status.is_success() => None,
        _ if status.is_client_error() => Some(ProviderError::Refused(text)),
        _ => Some(ProviderError::Unknown(text)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_definite_rejection_is_a_failure() {
        let error = |code: u16| error_of(StatusCode::from_u16(code).unwrap(), &HeaderMap::new());
        for code in [200, 201, 404] {
            assert!(error(code).is_none(), "{code}");
        }
        for code in [302, 408, 409, 425, 500, 502, 503, 504] {
            assert!(matches!(error(code), Some(ProviderError::Unknown(_))), "{code}");
        }
        for code in [400, 402, 422] {
            assert!(matches!(error(code), Some(ProviderError::Refused(_))), "{code}");
        }
        for code in [401, 403] {
            assert!(matches!(error(code), Some(ProviderError::Denied(_))), "{code}");
        }
        assert!(matches!(error(429), Some(ProviderError::Busy(BUSY_PAUSE))));
        let after = HeaderMap::from_iter([(RETRY_AFTER, "7".parse().unwrap())]);
        let busy = error_of(StatusCode::TOO_MANY_REQUESTS, &after);
        assert!(matches!(busy, Some(ProviderError::Busy(pause)) if pause.as_secs() == 7));
    }
}

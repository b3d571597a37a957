//! Every error code of the public API, with its cause and what the caller can do. The gateway serves an entry as the page
//! at the error's `type`, `/problems/<code>`, and the API document lists the codes.
//!
//! Invariant: each code that any crate passes to [`crate::Problem`] has an entry; a test reads the sources and checks it.

/// An error code. Programs branch on it, so it never changes its meaning.
#[derive(Clone, Copy, Debug)]
pub struct ProblemCode {
    pub code: &'static str,
    /// The HTTP statuses that it occurs with.
    pub statuses: &'static [u16],
    /// Markdown.
    pub cause: &'static str,
    /// What the caller can do, in Markdown.
    pub remedy: &'static str,
}

impl ProblemCode {
    const fn new(
        code: &'static str,
        statuses: &'static [u16],
        cause: &'static str,
        remedy: &'static str,
    ) -> Self {
        Self { code, statuses, cause, remedy }
    }
}

pub fn find(code: &str) -> Option<&'static ProblemCode> {
    ALL.binary_search_by_key(&code, |entry| entry.code).ok().map(|at| &ALL[at])
}

/// All codes, sorted.
pub const ALL: &[ProblemCode] = &[
    ProblemCode::new(
        "account-changed",
        &[409],
        "Another request changed the account's email address or phone number at the same time.",
        "Read the account again and repeat the change.",
    ),
    ProblemCode::new(
        "account-disabled",
        &[403],
        "An administrator has disabled the account.",
        "Contact the operator of the platform.",
    ),
    ProblemCode::new(
        "address-limit",
        &[409],
        "The customers behind one network address together hold the most seats of this show that an \
         address may have; `limit` names the number.",
        "Pay for or cancel seats that are already held, or choose another show.",
    ),
    ProblemCode::new(
        "already-admitted",
        &[409],
        "Someone has already entered with this ticket; `admitted_at` and `admitted_by` name the scan, and \
         `recorded_at` is its time by the server's clock.",
        "Refuse the entry, or let staff check who holds the ticket.",
    ),
    ProblemCode::new(
        "amount-too-small",
        &[422],
        "The total is below the minimum that the payment provider charges. The seats stay held.",
        "Add seats, or pay in cash at the counter.",
    ),
    ProblemCode::new(
        "another-region-drains",
        &[409],
        "Another region is drained. If both were stopped, shows could lose their majority.",
        "Finish the work on the other region and undrain it first.",
    ),
    ProblemCode::new(
        "body-incomplete",
        &[400],
        "The connection ended, or the chunks were malformed, before the whole request body had arrived.",
        "Send the request again.",
    ),
    ProblemCode::new(
        "body-too-large",
        &[413],
        "The request body exceeds the limit of this call: 1 MiB, or 64 MiB for an import.",
        "Send less in one request.",
    ),
    ProblemCode::new(
        "busy",
        &[503],
        "More sign-ins are under way than the service can process at once. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "canceled",
        &[409],
        "The ticket was canceled and is no longer valid.",
        "Refuse the entry.",
    ),
    ProblemCode::new(
        "cash-not-accepted",
        &[409],
        "The cinema does not accept cash.",
        "Use another method of payment. A manager can change the setting with `PUT /v1/cinemas/{id}/till`.",
    ),
    ProblemCode::new(
        "catalogue-unavailable",
        &[503],
        "The region does not have the film yet and cannot reach the global catalogue. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "category-limit",
        &[409],
        "The order has more tickets of `category` than the cinema's `limit` for one order.",
        "Choose fewer tickets of this category.",
    ),
    ProblemCode::new(
        "change-under-way",
        &[409],
        "Another change of the show's regions, or of the registry's voters, is not complete yet.",
        "Repeat the request after a few seconds.",
    ),
    ProblemCode::new(
        "companion-alone",
        &[409],
        "A companion seat is sold only together with the accessible seat beside it; `seats` names the seats.",
        "Choose the accessible seat as well, or other seats.",
    ),
    ProblemCode::new(
        "contact-key-unavailable",
        &[503],
        "The contact address cannot be encrypted at the moment, because its key is unavailable. Nothing \
         was done.",
        "Repeat the request after `Retry-After` seconds, or leave the contact address out.",
    ),
    ProblemCode::new(
        "cross-site-request",
        &[403],
        "A page of another site, or a program that is not a browser, called a route of the web pages' session.",
        "Use the API's tokens (`/v1/auth/token`) outside the platform's own pages.",
    ),
    ProblemCode::new(
        "database-unavailable",
        &[503],
        "The service cannot reach its database.",
        "Repeat the request after `Retry-After` seconds; for a purchase, under the same idempotency key.",
    ),
    ProblemCode::new(
        "deadline-exceeded",
        &[504],
        "The request did not complete within the time that the caller set in `X-Deadline-Ms`. It may \
         have taken effect.",
        "Repeat the request under the same idempotency key, with a longer deadline.",
    ),
    ProblemCode::new(
        "document-unavailable",
        &[503],
        "The gateway has just started and has not received the API documents of all services yet.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "duplicate-seat",
        &[422],
        "The request names a seat twice; `errors` names it.",
        "Name each seat once.",
    ),
    ProblemCode::new(
        "email-taken",
        &[409],
        "Another account uses this email address.",
        "Sign in to that account, or use another address.",
    ),
    ProblemCode::new(
        "epoch-passed",
        &[409],
        "Another command changed the show's owner first.",
        "Read the show's ownership again, then repeat the command with the current epoch if it is still \
         wanted.",
    ),
    ProblemCode::new(
        "exceeds-own-rights",
        &[403],
        "The role or rule would allow something that the caller may not do.",
        "Ask an administrator who has these rights to grant them.",
    ),
    ProblemCode::new(
        "forbidden",
        &[403],
        "The access token is valid, but none of the caller's roles allows this call. In their own orders staff are \
         ordinary customers.",
        "Ask an administrator for a role that allows it, or, for an order of your own, a colleague.",
    ),
    ProblemCode::new(
        "gift-code-unusable",
        &[404],
        "The gift card or voucher is unknown, used up, blocked, not valid now, or of another cinema.",
        "Check the code, or pay in another way.",
    ),
    ProblemCode::new(
        "gift-codes-unavailable",
        &[503],
        "The journal of the cinema's gift cards and vouchers cannot be reached.",
        "Repeat the request with the same key after `Retry-After` seconds, or pay in another way.",
    ),
    ProblemCode::new(
        "global-unavailable",
        &[503],
        "The global service, which stores accounts and films, cannot be reached. Nothing was done.",
        "Repeat the request after `Retry-After` seconds. Sales continue meanwhile for callers who are \
         signed in.",
    ),
    ProblemCode::new(
        "hall-busy",
        &[409],
        "Another show occupies the hall at that time, including 20 minutes after its film.",
        "Choose another time or hall.",
    ),
    ProblemCode::new(
        "head-too-large",
        &[431],
        "The request line and headers together exceed the limit of the gateway.",
        "Send fewer or shorter headers.",
    ),
    ProblemCode::new(
        "hold-limit",
        &[409],
        "The caller, or customers at the same network address, hold seats of this show or have held them \
         repeatedly without paying; `until` says when this ends, and `seats` names the seats if it applies only \
         to some.",
        "Choose other seats if `seats` names some. Otherwise wait until then, or pay for the seats that are held.",
    ),
    ProblemCode::new(
        "idempotency-key-in-flight",
        &[409],
        "The first request with this idempotency key is still being processed.",
        "Repeat the request with the same key after a second.",
    ),
    ProblemCode::new(
        "idempotency-key-invalid",
        &[400],
        "The `Idempotency-Key` header is empty, longer than 255 characters, or not visible ASCII.",
        "Send a key of 1 to 255 visible ASCII characters, such as a UUID.",
    ),
    ProblemCode::new(
        "idempotency-key-missing",
        &[400],
        "Calls that reserve seats or move money require an `Idempotency-Key` header.",
        "Generate a key for each purchase step, send it, and repeat it when the request is repeated.",
    ),
    ProblemCode::new(
        "idempotency-key-reused",
        &[422],
        "The idempotency key belongs to an earlier request with different content.",
        "Use a new key for a new request.",
    ),
    ProblemCode::new(
        "internal",
        &[500],
        "An error in the platform. Its cause is logged under the request id in `instance`.",
        "Report the request id to the operator. A purchase can be repeated under the same idempotency key.",
    ),
    ProblemCode::new(
        "invalid-client",
        &[401],
        "The API key is invalid, expired or revoked.",
        "Use a valid key; an administrator creates one at `/v1/auth/api-keys`.",
    ),
    ProblemCode::new(
        "invalid-credentials",
        &[401],
        "The username and password do not match, or the account does not exist.",
        "Check both, or reset the password.",
    ),
    ProblemCode::new(
        "invalid-grant",
        &[401],
        "The refresh token is invalid, expired or already used.",
        "Sign in again.",
    ),
    ProblemCode::new(
        "invalid-mail-token",
        &[422],
        "The token from the mail is invalid, expired or already used.",
        "Request another mail and use its link.",
    ),
    ProblemCode::new(
        "invalid-phone-code",
        &[422],
        "The code from the text message is invalid, expired or already used.",
        "Request another code.",
    ),
    ProblemCode::new(
        "invalid-policy",
        &[422],
        "The rule would make the policy invalid; `detail` names the reason.",
        "Correct the rule.",
    ),
    ProblemCode::new(
        "invalid-request",
        &[422],
        "At least one field, parameter or header is missing, unknown or invalid; `errors` names each one.",
        "Correct the fields that `errors` names.",
    ),
    ProblemCode::new(
        "invalid-token",
        &[401],
        "The call requires an access token, and the request has none, or one that has expired or was \
         revoked.",
        "Obtain a new token from `POST /v1/auth/token` and send it as `Authorization: Bearer …`.",
    ),
    ProblemCode::new(
        "last-admin",
        &[409],
        "After this change no account could administer the platform.",
        "Give another account the role `admin` first.",
    ),
    ProblemCode::new(
        "last-region",
        &[409],
        "No other region is up that could take over the shows.",
        "Wait until another region is up.",
    ),
    ProblemCode::new(
        "malformed-json",
        &[400],
        "The request body is not valid JSON; `detail` names the line and column.",
        "Correct the syntax.",
    ),
    ProblemCode::new(
        "malformed-query",
        &[400],
        "The query string cannot be parsed.",
        "Percent-encode the parameters.",
    ),
    ProblemCode::new(
        "malformed-request",
        &[400],
        "The request violates HTTP in a way that proxies and servers may interpret differently; \
         `detail` names the violation.",
        "Use an HTTP library, and send each header once.",
    ),
    ProblemCode::new(
        "method-not-allowed",
        &[405],
        "The path exists, but not with this method; the header `Allow` lists its methods.",
        "Use one of the listed methods.",
    ),
    ProblemCode::new(
        "move-under-way",
        &[409],
        "The show is already moving to another region.",
        "Wait until the show's ownership names the new region.",
    ),
    ProblemCode::new(
        "movie-exists",
        &[409],
        "The catalogue already has a film with this title and release date.",
        "Change the existing film instead.",
    ),
    ProblemCode::new(
        "no-messages",
        &[409],
        "This platform is configured without text messages.",
        "Use email instead of text messages.",
    ),
    ProblemCode::new(
        "no-open-shift",
        &[409],
        "The cinema requires an open shift for cash payments and their refunds, and the caller has none.",
        "Open a shift with `POST /v1/cinemas/{id}/shifts`, and repeat the request.",
    ),
    ProblemCode::new(
        "no-session",
        &[401],
        "The browser has no session, or the session has ended.",
        "Sign in again.",
    ),
    ProblemCode::new(
        "nonce-reused",
        &[409],
        "The scan's nonce was already used for another scan.",
        "Generate a new nonce for each scan.",
    ),
    ProblemCode::new(
        "not-a-guest",
        &[409],
        "The account has a password already. Only a guest can set its first one without the old one, and only a \
         guest's address can be corrected by staff.",
        "Change the password with `PUT /v1/auth/password`, or reset it. The owner of the account changes its address \
         with `PATCH /v1/me`.",
    ),
    ProblemCode::new(
        "not-a-replica",
        &[409],
        "The region does not keep the show's journal, so it cannot take the show over.",
        "Choose one of the regions that the show's ownership lists.",
    ),
    ProblemCode::new(
        "not-a-ticket",
        &[422],
        "The scanned text is not a ticket of this platform, or its signature is invalid.",
        "Scan the code again; if the error remains, refuse the entry.",
    ),
    ProblemCode::new(
        "not-found",
        &[404],
        "The path or the resource does not exist, or the caller may not see the resource.",
        "Check the path and the id.",
    ),
    ProblemCode::new(
        "not-on-sale",
        &[409],
        "The show does not sell at the moment; `detail` names the reason.",
        "Choose another show.",
    ),
    ProblemCode::new(
        "not-owner",
        &[421],
        "The region does not own the show. Gateways follow this response themselves, so clients rarely \
         receive it.",
        "Repeat the request through a gateway.",
    ),
    ProblemCode::new(
        "outcome-unknown",
        &[503],
        "The platform cannot tell at the moment whether the request took effect.",
        "Repeat the request with the same idempotency key until the response is a different one.",
    ),
    ProblemCode::new(
        "outdated-process",
        &[409],
        "A process runs an older release, or does not run, so that its release is unknown.",
        "Start the processes that `detail` names with the new release, and repeat the request.",
    ),
    ProblemCode::new(
        "overloaded",
        &[503],
        "The service has more requests than it can process. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "owner-unsettled",
        &[503],
        "The show is moving between regions, and none of them accepts requests for it yet. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "password-changed",
        &[409],
        "The password was changed by another request at the same time.",
        "Sign in with the new password and try again.",
    ),
    ProblemCode::new(
        "password-required",
        &[403],
        "Changing the email address or phone number and deleting the account require the password, \
         unless the session has started within the last five minutes on the same network.",
        "Send `current_password`, or sign in again and repeat the request.",
    ),
    ProblemCode::new(
        "payment-declined",
        &[402],
        "The payment provider declined the payment; `reason` names the provider's reason. The seats \
         stay held until their deadline.",
        "Pay with another card or method.",
    ),
    ProblemCode::new(
        "payment-unavailable",
        &[503],
        "This method of payment is not available for the cinema at present. No payment was started.",
        "Pay with another method, such as cash at the counter.",
    ),
    ProblemCode::new(
        "payment-under-way",
        &[409],
        "Another payment for this reservation is being processed, and could not be canceled; `payment_id` \
         names it.",
        "Read that payment until its outcome is known, or repeat the request later.",
    ),
    ProblemCode::new(
        "precondition-failed",
        &[412],
        "The resource has changed since the version that `If-Match` names.",
        "Read the resource again, then repeat the change with its new `ETag`.",
    ),
    ProblemCode::new(
        "provider-unavailable",
        &[503],
        "The payment provider cannot be reached.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "rate-limited",
        &[429],
        "The caller has sent more requests, or more expensive ones, than its limit allows; `RateLimit- \
         Policy` names the limit.",
        "Wait `Retry-After` seconds, and send fewer requests.",
    ),
    ProblemCode::new(
        "refund-exceeds-payment",
        &[409],
        "The refund is larger than what is left of the payment; `remainder` names the rest.",
        "Refund at most that amount.",
    ),
    ProblemCode::new(
        "refund-window-closed",
        &[409],
        "The show starts too soon, or has started, for a cancellation with a refund.",
        "Contact the cinema.",
    ),
    ProblemCode::new(
        "refunded",
        &[409],
        "The ticket was refunded and is no longer valid.",
        "Refuse the entry.",
    ),
    ProblemCode::new(
        "refused",
        &[409],
        "The ownership registry refused the command; `detail` names the reason.",
        "Read the state of the cluster, then decide whether the command is still wanted.",
    ),
    ProblemCode::new(
        "region-has-cinemas",
        &[409],
        "The region is the home of shows. Their cinemas and halls exist only in this region's database.",
        "Create the cinemas in another region, and repeat the request with `abandon_cinemas`.",
    ),
    ProblemCode::new(
        "region-not-down",
        &[409],
        "The command applies only to a region that is down.",
        "Wait until the registry lists the region as down.",
    ),
    ProblemCode::new(
        "region-not-drained",
        &[409],
        "The region is up and may own shows.",
        "Drain the region before you remove it.",
    ),
    ProblemCode::new(
        "region-not-up",
        &[409],
        "The region is down or draining and cannot take over shows.",
        "Choose a region that is up.",
    ),
    ProblemCode::new(
        "region-removed",
        &[409],
        "The region was removed from the platform, or is being removed.",
        "To cancel a removal that is not complete, add the region again. A new region needs a new name.",
    ),
    ProblemCode::new(
        "region-unavailable",
        &[503],
        "The region that has the data cannot be reached. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "region-unreachable",
        &[409],
        "The region has no healthy process, or another region cannot connect to it.",
        "Start its services, check the address that `detail` names, and repeat the request.",
    ),
    ProblemCode::new(
        "registry-unavailable",
        &[503],
        "The ownership registry cannot be reached or has no leader.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "request-timeout",
        &[408],
        "The request body did not arrive in time.",
        "Send the request again over a faster connection.",
    ),
    ProblemCode::new(
        "reservation-expired",
        &[409],
        "The time to pay has passed, and the seats are free again.",
        "Reserve the seats again.",
    ),
    ProblemCode::new(
        "seat-limit",
        &[409],
        "A customer may have only a limited number of seats of one show; `limit` names the number.",
        "Choose fewer seats.",
    ),
    ProblemCode::new(
        "seats-unavailable",
        &[409],
        "Some of the seats are held or sold, or too few are free; `seats` or `free` names them.",
        "Read the seat map again and choose free seats.",
    ),
    ProblemCode::new(
        "show-archived",
        &[410],
        "The show is over and its records are archived.",
        "Ask the cinema for the records.",
    ),
    ProblemCode::new(
        "show-busy",
        &[503],
        "Too many requests are waiting for this show. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "show-unavailable",
        &[503],
        "No region can change the show at the moment, usually because it is moving to another region. \
         Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "shows-at-risk",
        &[409],
        "Giving the region up would lose acknowledged changes of some shows; `shows` names them.",
        "Restore the region. Repeat the command with the number in `at_risk` only if the region is lost \
         for good.",
    ),
    ProblemCode::new(
        "single-seat-gap",
        &[409],
        "The selection would leave single free seats between taken ones; `seats` names them.",
        "Choose seats that leave no gap of one seat.",
    ),
    ProblemCode::new(
        "starting",
        &[503],
        "The service has just started and has not loaded its signing keys yet.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "too-few-regions",
        &[409],
        "Fewer than two regions that are up would remain.",
        "Add a region first, or wait until the others are up.",
    ),
    ProblemCode::new(
        "too-few-voters",
        &[409],
        "Without this voter the registry could not survive the loss of another one.",
        "Add another voter first.",
    ),
    ProblemCode::new(
        "too-many-attempts",
        &[429],
        "Too many failed attempts, or too many messages requested, for this account or recipient.",
        "Wait `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "too-many-codes",
        &[429],
        "The account has entered ten unusable codes of gift cards or vouchers in a minute.",
        "Check the code, and wait `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "too-many-declines",
        &[429],
        "The payment provider has declined five payments of this reservation.",
        "Do not repeat the request. Pay in cash at the counter, or reserve again later.",
    ),
    ProblemCode::new(
        "too-many-messages",
        &[429],
        "Too many mails or text messages were requested for this recipient, or by this account or network address.",
        "Wait `Retry-After` seconds, and use the latest message that arrived.",
    ),
    ProblemCode::new(
        "too-many-streams",
        &[429],
        "The caller's network address has too many open event streams.",
        "Close streams that are no longer needed, and watch each seat map only once.",
    ),
    ProblemCode::new(
        "too-many-waiting",
        &[503],
        "The show is moving to another region, and too many requests are already waiting for that. \
         Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "unknown-category",
        &[422],
        "A seat has no price for the requested category; `errors` names both.",
        "Choose a category that the seat map lists for the seat.",
    ),
    ProblemCode::new(
        "unknown-encoding",
        &[422],
        "The encoding of the uploaded film list cannot be determined, or the file is a workbook.",
        "Save the file as \"CSV UTF-8\", or name its encoding in the content type: `text/csv; \
         charset=windows-1250`.",
    ),
    ProblemCode::new(
        "unknown-region",
        &[409, 422],
        "There is no region of that name.",
        "Choose a name from `GET /v1/regions`.",
    ),
    ProblemCode::new(
        "unknown-seat",
        &[422],
        "The hall has no such seat; `errors` names it.",
        "Choose seats from the show's seat map.",
    ),
    ProblemCode::new(
        "unknown-voter",
        &[409],
        "The registry's leader has no voter with this id in its configuration.",
        "Add the voter to `peers` of every voter, restart them one after the other, and repeat the request.",
    ),
    ProblemCode::new(
        "unsupported-grant-type",
        &[400],
        "The token endpoint supports only the grant types `password` and `refresh_token`.",
        "Send one of them as `grant_type`.",
    ),
    ProblemCode::new(
        "unsupported-media-type",
        &[415],
        "The call does not accept this content type.",
        "Send the content type that the API document lists, usually `application/json`.",
    ),
    ProblemCode::new(
        "upgrade-not-finished",
        &[409],
        "The request needs a feature of the new release, and the platform can still return to the previous one.",
        "Repeat the request after an operator has run `marquee ctl finish-upgrade`.",
    ),
    ProblemCode::new(
        "upstream-broken",
        &[502],
        "The connection to a service broke before its response. The request may have taken effect.",
        "Repeat the request under the same idempotency key.",
    ),
    ProblemCode::new(
        "upstream-timeout",
        &[504],
        "A service did not respond in time. The request may have taken effect.",
        "Repeat the request under the same idempotency key.",
    ),
    ProblemCode::new(
        "username-taken",
        &[409],
        "Another account uses this username.",
        "Choose another username.",
    ),
    ProblemCode::new(
        "voter-has-data",
        &[409],
        "The voter's disk contains another registry, or the voter was removed from this one.",
        "Stop the voter, empty its disk, start it, and repeat the request.",
    ),
    ProblemCode::new(
        "voter-leads",
        &[409],
        "The voter is the registry's leader and cannot be removed.",
        "Restart the voter, and repeat the request when another voter leads.",
    ),
    ProblemCode::new(
        "voter-unreachable",
        &[409],
        "The voter does not answer the registry's leader.",
        "Start the voter, check its address in `peers`, and repeat the request.",
    ),
    ProblemCode::new(
        "webhook-signature-invalid",
        &[400],
        "The signature of the payment provider's message is invalid or too old.",
        "Check the webhook secret and the clock of the sender.",
    ),
    ProblemCode::new(
        "wrong-show",
        &[409],
        "The ticket is valid for another show; `show_id` names it.",
        "Send the customer to the right hall.",
    ),
    ProblemCode::new(
        "wrong-state",
        &[409],
        "The reservation, payment or ticket is not in a state that allows this; `detail` names the state.",
        "Read the resource again.",
    ),
];

#[cfg(test)]
mod tests;

//! The error codes that the gateway itself returns.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "cross-site-request",
        &[403],
        "A page of another site, or a program that is not a browser, called a route of the web pages' session.",
        "Use the API's tokens (`/v1/auth/token`) outside the platform's own pages.",
    ),
    ProblemCode::new(
        "document-unavailable",
        &[503],
        "The gateway has just started and has not received the API documents of all services yet.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "head-too-large",
        &[431],
        "The URL and the headers together are too long for the gateway, or there are too many headers.",
        "Send a shorter URL, or fewer or shorter headers.",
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
        "no-session",
        &[401],
        "The browser has no session, or the session has ended.",
        "Sign in again.",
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
        "rate-limited",
        &[429],
        "The caller has sent more requests, or more expensive ones, than its limit allows; \
         `RateLimit-Policy` names the limit.",
        "Wait `Retry-After` seconds, and send fewer requests.",
    ),
    ProblemCode::new(
        "region-unavailable",
        &[503],
        "The region that has the data cannot be reached. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "request-timeout",
        &[408],
        "The request body did not arrive in time.",
        "Send the request again over a faster connection.",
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
];

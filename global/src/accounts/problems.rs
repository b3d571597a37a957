//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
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
        "email-taken",
        &[409],
        "Another account uses this email address.",
        "Sign in to that account. If the address is yours and the account is not, reset the password.",
    ),
    ProblemCode::new(
        "guest-not-known-yet",
        &[503],
        "A region opened this guest session while the global service was away, and has not handed it over yet.",
        "Keep the tokens, and repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "invalid-client",
        &[401],
        "The API key is invalid, expired or revoked, or its creator has lost the rights.",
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
        "invalid-second-factor",
        &[401, 422],
        "The code of the second factor is wrong, too old or already used.",
        "Enter the app's next code, or a recovery code. Check the clock of the phone.",
    ),
    ProblemCode::new(
        "invalid-setup-token",
        &[422],
        "The token is not that of this installation, or its first admin exists already.",
        "Open the whole link that `marquee init` printed, or sign in as the admin.",
    ),
    ProblemCode::new(
        "no-messages",
        &[409],
        "This platform is configured without text messages.",
        "Use email instead of text messages.",
    ),
    ProblemCode::new(
        "no-second-factor",
        &[409],
        "The account has no second factor, or it was removed just now.",
        "Read the account again; `second_factor` tells whether it has one. Set one up before you require it of a company.",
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
        "Changing the email address, phone number or second factor, deleting the account, creating an API key, \
         and making or removing an owner require the password, \
         unless the session has started within the last five minutes on the same network.",
        "Send `current_password`, or sign in again and repeat the request.",
    ),
    ProblemCode::new(
        "person-is-staff",
        &[409],
        "The account with this address has a role other than `customer`.",
        "Remove its roles, and erase the person then.",
    ),
    ProblemCode::new(
        "second-factor-exists",
        &[409],
        "The account has a second factor already.",
        "To move it to another phone, turn it off and set it up again.",
    ),
    ProblemCode::new(
        "second-factor-not-begun",
        &[409],
        "This session has not begun to set up a second factor within the last 30 minutes.",
        "Begin again with `POST /v1/me/second-factor`.",
    ),
    ProblemCode::new(
        "second-factor-required",
        &[401],
        "The password is right, and the account has a second factor.",
        "Repeat the request with the code from the app, or a recovery code, as `otp`.",
    ),
    ProblemCode::new(
        "starting",
        &[503],
        "The service has just started and has not loaded its signing keys yet.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "unsupported-grant-type",
        &[400],
        "The token endpoint supports only the grant types `password`, `refresh_token` and `client_credentials`.",
        "Send one of them as `grant_type`.",
    ),
    ProblemCode::new(
        "username-taken",
        &[409],
        "Another account uses this username.",
        "Choose another username.",
    ),
];

//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "already-in-team",
        &[409],
        "A member of this company's team has the address.",
        "Change its roles with `PUT /v1/companies/{id}/team/{user}`.",
    ),
    ProblemCode::new(
        "already-invited",
        &[409],
        "The company has an invitation for this address already, which may have expired.",
        "Send that invitation again, or withdraw it to choose other roles.",
    ),
    ProblemCode::new(
        "invitation-for-another-address",
        &[409],
        "The caller's account does not have the address that was invited, or is a guest.",
        "Sign in with the account of that address, create it with the invitation, or ask for an invitation to your own.",
    ),
    ProblemCode::new(
        "last-owner",
        &[409],
        "After this change the company would have no owner.",
        "Give another member of the team the role `owner` first.",
    ),
    ProblemCode::new(
        "team-full",
        &[409],
        "The company's team has 2,000 members, which is the limit.",
        "Remove members who have left.",
    ),
    ProblemCode::new(
        "too-many-companies",
        &[409],
        "The platform has 1,000 companies, which is the limit.",
        "Rename a company that is no longer used.",
    ),
    ProblemCode::new(
        "too-many-invitations",
        &[409],
        "The company has 200 invitations that nobody has accepted, which is the limit.",
        "Withdraw those that are no longer needed.",
    ),
    ProblemCode::new(
        "too-many-keys",
        &[409],
        "The company has 100 API keys that are not revoked.",
        "Revoke those that have expired or are no longer used.",
    ),
];

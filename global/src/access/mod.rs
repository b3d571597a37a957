//! Who may do what: the roles of accounts, teams and their invitations, API keys, and edits of the policy.

pub mod alerts;
pub mod api_keys;
mod grants;
pub mod invitations;
pub mod invite;
pub mod join;
mod key_reach;
pub mod membership;
mod ownership;
pub mod policies;
pub mod team;
mod team_roles;
pub mod users;

//! Authentication and authorization. An access token proves who the caller is and carries the caller's roles;
//! casbin (RBAC with regions as domains) decides by the policy received from the feed; every route states its
//! permission. [`scope`] narrows a grant to one company or one cinema.
//!
//! Flow: [`Authority`] (keys, policy, revocations; updated by the feed) → [`layer::enforce`] (looks up the
//! route in the service's permission table) → [`Authorized`] in the handler, which only this check can
//! create.

pub mod authority;
mod authorized;
pub mod claims;
pub mod device;
pub mod jwt;
pub mod layer;
mod permissions;
pub mod policy;
mod refusals;
pub mod region_token;
pub mod scope;
mod token_verifier;

pub use authority::{Authority, TokenFault};
pub use authorized::{Authorized, no_token};
pub use claims::{Actor, Claims, RoleGrant};
pub use layer::{enforce, one_order_only};
pub use permissions::{Permission, Permissions};
pub use policy::{Inheritance, Policy, Rule};
pub use scope::{Locator, Place};

/// Gateways, and programs that search code for leaked secrets, recognize API keys by this prefix.
pub const API_KEY_PREFIX: &str = "mk_live_";

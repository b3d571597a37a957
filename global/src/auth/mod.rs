//! The endpoints with which people sign up, sign in, prove an address or a number, and change a password.

pub mod email;
pub mod first_admin;
pub mod jwks;
pub mod password;
pub mod phone;
pub mod recover;
pub mod sign_up;
pub mod token;

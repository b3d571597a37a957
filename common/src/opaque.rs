//! A shared value whose fields the compiler does not look at.
//!
//! To prove that a future is `Send`, the compiler walks through every type that the future holds, again for each future. It
//! stops at a trait object. Large values that hundreds of futures hold, such as a service's `App`, are therefore kept in an
//! [`Opaque`]. Each access costs one indirect call.

use std::borrow::Borrow;
use std::ops::Deref;
use std::sync::Arc;

/// Used like an `Arc<T>`.
pub struct Opaque<T>(Arc<dyn Borrow<T> + Send + Sync>);

impl<T: Send + Sync + 'static> Opaque<T> {
    pub fn new(value: T) -> Self {
        Self(Arc::new(value))
    }
}

impl<T> Clone for Opaque<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Deref for Opaque<T> {
    type Target = T;

    fn deref(&self) -> &T {
        (*self.0).borrow()
    }
}

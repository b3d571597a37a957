//! The generated gRPC contracts; `proto/*.proto` documents them.
//!
//! After a change of a contract, `UPDATE_SNAPSHOTS=1 cargo test --test api protobuf` writes `proto/generated` again.

#[allow(clippy::all, reason = "generated code; the lints it triggers differ by version")]
pub mod registry {
    include!("../proto/generated/marquee.registry.v1.rs");
}

#[allow(clippy::all, reason = "generated code; the lints it triggers differ by version")]
pub mod feed {
    include!("../proto/generated/marquee.feed.v1.rs");
}

#[allow(clippy::all, reason = "generated code; the lints it triggers differ by version")]
pub mod audit {
    include!("../proto/generated/marquee.audit.v1.rs");
}

#[allow(clippy::all, reason = "generated code; the lints it triggers differ by version")]
pub mod notices {
    include!("../proto/generated/marquee.notices.v1.rs");
}

#[allow(clippy::all, reason = "generated code; the lints it triggers differ by version")]
pub mod events {
    include!("../proto/generated/marquee.events.v1.rs");
}

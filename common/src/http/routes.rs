//! Registers documented handlers, with their types erased before axum sees them.
//!
//! axum wraps a handler in several generic types, and for each of them the compiler proves again that the handler's whole
//! future is `Send`. With one type for all handlers, those wrappers are compiled once for each service.

use std::sync::Arc;

use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use axum::routing::MethodRouter;
use futures::future::BoxFuture;
use utoipa::openapi::path::Operation;
use utoipa::openapi::{HttpMethod, Paths, RefOr, Schema};
use utoipa_axum::PathItemExt;
use utoipa_axum::router::UtoipaMethodRouter;

/// The handlers of one path, for `OpenApiRouter::routes`: `routes!(http::list, http::create)`. Use it instead of the macro
/// of `utoipa_axum`.
#[macro_export]
macro_rules! routes {
    ($($handler:path),+ $(,)?) => {{
        let mut schemas = Vec::new();
        let handlers = vec![$((
            // This rule finds what `#[utoipa::path]` has generated beside the handler.
            utoipa_axum::routes!(@resolve_types $handler : schemas),
            $crate::http::ErasedHandler::new($handler),
        )),+];
        $crate::http::method_router(schemas, handlers)
    }};
}

type ResponseFuture = BoxFuture<'static, Response>;
/// A handler's path, description and methods.
type Documentation = (String, Operation, Vec<HttpMethod>);

/// Any handler with the state `S`.
#[derive(Clone)]
pub struct ErasedHandler<S>(Arc<dyn Fn(Request, S) -> ResponseFuture + Send + Sync>);

impl<S> ErasedHandler<S> {
    pub fn new<T, H: Handler<T, S, Future = ResponseFuture>>(handler: H) -> Self {
        Self(Arc::new(move |request, state| handler.clone().call(request, state)))
    }
}

impl<S: Clone + 'static> Handler<(), S> for ErasedHandler<S> {
    type Future = ResponseFuture;

    fn call(self, request: Request, state: S) -> ResponseFuture {
        (self.0)(request, state)
    }
}

/// The part of [`routes!`] that does not depend on the handlers' types.
pub fn method_router<S: Clone + Send + Sync + 'static>(
    schemas: Vec<(String, RefOr<Schema>)>,
    handlers: Vec<(Documentation, ErasedHandler<S>)>,
) -> UtoipaMethodRouter<S> {
    let (mut paths, mut router) = (Paths::new(), MethodRouter::new());
    for ((path, operation, methods), handler) in handlers {
        for method in &methods {
            router = router.on(method.to_method_filter(), handler.clone());
        }
        paths.add_path_operation(&path, methods, operation);
    }
    (schemas, paths, router)
}

//! Turns documented handlers into a service's routes. Routes without a stated permission prevent the service
//! from starting; what is the same for all routes is added to the OpenAPI document here.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{self, Next};
use axum::response::IntoResponse;
use utoipa::openapi::path::Operation;
use utoipa::openapi::response::ResponseBuilder;
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityRequirement, SecurityScheme};
use utoipa::openapi::{ContentBuilder, OpenApi, Ref, RefOr, Response};
use utoipa::{PartialSchema, ToSchema};
use utoipa_axum::router::OpenApiRouter;

use super::limits::Limits;
use crate::Problem;
use crate::authz::{Authority, Permission, Permissions, enforce};
use crate::problem::{FieldError, ProblemDetails};

/// The service's routes with the layer that enforces permissions and limits, and their OpenAPI document.
///
/// # Errors
/// If the permissions and the documented routes do not match.
pub fn guarded<S: Clone + Send + Sync + 'static>(
    routes: OpenApiRouter<S>,
    authority: Arc<Authority>,
    permissions: Permissions,
) -> Result<(Router<S>, OpenApi), String> {
    let (router, mut document) = routes.split_for_parts();
    permissions.check_covers(&documented(&document))?;
    add_common_parts(&mut document, &permissions);
    add_problem_content(&mut document);
    let guard = Arc::new(Guard { authority, permissions, limits: Limits::of(&mut document) });
    // As a route layer, so that unknown paths stay 404.
    Ok((router.route_layer(middleware::from_fn_with_state(guard, admit)), document))
}

struct Guard {
    authority: Arc<Authority>,
    permissions: Permissions,
    limits: Limits,
}

/// The body is read only after the caller has been authorized.
async fn admit(
    State(guard): State<Arc<Guard>>,
    mut request: Request,
    next: Next,
) -> Result<impl IntoResponse, Problem> {
    enforce(&guard.authority, &guard.permissions, &mut request).await?;
    guard.limits.enforce(&mut request).await?;
    Ok(next.run(request).await)
}

type MethodOperation<'a> = (&'static str, &'a mut Option<Operation>);

pub(super) fn operations(item: &mut utoipa::openapi::PathItem) -> [MethodOperation<'_>; 5] {
    [
        ("GET", &mut item.get),
        ("POST", &mut item.post),
        ("PUT", &mut item.put),
        ("PATCH", &mut item.patch),
        ("DELETE", &mut item.delete),
    ]
}

/// The (method, path) of every documented operation.
pub fn documented(document: &OpenApi) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for (path, item) in &document.paths.paths {
        for (method, operation) in operations(&mut item.clone()) {
            if operation.is_some() {
                found.push((method.to_owned(), path.clone()));
            }
        }
    }
    found
}

fn add_common_parts(document: &mut OpenApi, permissions: &Permissions) {
    let components = document.components.get_or_insert_default();
    components.schemas.insert(ProblemDetails::name().into_owned(), ProblemDetails::schema());
    components.schemas.insert(FieldError::name().into_owned(), FieldError::schema());
    components.security_schemes.insert(
        "bearer".to_owned(),
        RefOr::T(SecurityScheme::Http(
            Http::builder().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").build(),
        )),
    );
    for (path, item) in &mut document.paths.paths {
        let has_params = path.contains('{');
        for (method, operation) in operations(item) {
            let Some(operation) = operation else { continue };
            let permission = permissions.stated(method, path).unwrap_or(Permission::Public);
            complete_operation(operation, permission, has_params);
        }
    }
}

fn complete_operation(operation: &mut Operation, permission: Permission, has_params: bool) {
    let has_body = operation.request_body.is_some();
    let signed_in = permission != Permission::Public;
    // An empty list states that the call needs no token; without any list the document would leave that open.
    let bearer = || SecurityRequirement::new::<&str, [&str; 0], &str>("bearer", []);
    operation.security = Some(if signed_in { vec![bearer()] } else { Vec::new() });
    let by_role = matches!(
        permission,
        Permission::Role(..)
            | Permission::EitherRole(..)
            | Permission::RoleInBody(..)
            | Permission::EitherRoleInBody(..)
    );
    let standard = [
        ("400", "The request is malformed", true),
        ("401", "No valid access token", signed_in),
        ("403", "The caller's roles do not allow this", by_role),
        ("404", "The resource does not exist, or the caller may not see it", has_params),
        ("413", "The body is too large", has_body),
        ("415", "The body's content type is not supported", has_body),
        ("422", "A field is invalid; `errors` names it", true),
        ("429", "Too many requests; retry after `Retry-After` seconds", true),
        ("503", "Temporarily unavailable; retry after `Retry-After` seconds", true),
    ];
    for (code, description, applies) in standard {
        if applies && !operation.responses.responses.contains_key(code) {
            operation.responses.responses.insert(code.to_owned(), RefOr::T(problem(description)));
        }
    }
}

/// Gives every error response its content, so that a handler documents only the status and the description.
pub fn add_problem_content(document: &mut OpenApi) {
    let all = document.paths.paths.values_mut().flat_map(operations);
    for operation in all.filter_map(|(_, operation)| operation.as_mut()) {
        for (status, response) in &mut operation.responses.responses {
            if let RefOr::T(response) = response
                && status.starts_with(['4', '5'])
            {
                response.content = problem(&response.description).content;
            }
        }
    }
}

/// Documents an error response: problem+json.
pub fn problem(description: &str) -> Response {
    let schema = Ref::from_schema_name(ProblemDetails::name());
    ResponseBuilder::new()
        .description(description)
        .content("application/problem+json", ContentBuilder::new().schema(Some(schema)).build())
        .build()
}

//! HTML pages for the developers of clients: the guide to the API, and an explanation of each error code at the `type` of
//! its errors. Their texts are `docs/integrating/api.md` and the catalogue of error codes.

use std::fmt::Write;
use std::sync::{LazyLock, OnceLock};

use askama::Template;
use axum::extract::State;
use axum::response::{Html, IntoResponse, Response};
use common::http::Path;
use common::{Problem, ProblemCode};
use http::{HeaderValue, header};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::app::App;

const GUIDE: &str = include_str!("../../docs/integrating/api.md");

#[derive(Template)]
#[template(path = "developer.html")]
struct Page<'a> {
    title: &'a str,
    /// HTML.
    body: String,
}

/// `/docs/api`: the conventions that all calls share.
pub async fn guide() -> Response {
    static PAGE: LazyLock<String> = LazyLock::new(|| page("The public API", GUIDE));
    respond(PAGE.clone())
}

/// `/problems`: all error codes.
pub async fn problems(State(app): State<App>) -> Response {
    // A process has one catalogue.
    static PAGE: OnceLock<String> = OnceLock::new();
    let page = PAGE.get_or_init(|| {
        let mut text = "# Error codes\n\n| code | status | cause |\n| --- | --- | --- |\n".to_owned();
        for entry in app.problem_codes.all() {
            let ProblemCode { code, cause, .. } = entry;
            let _ = writeln!(text, "| [`{code}`](/problems/{code}) | {} | {cause} |", statuses(entry));
        }
        page("Error codes", &text)
    });
    respond(page.clone())
}

/// `/problems/{code}`: what one code means and what to do.
pub async fn problem(State(app): State<App>, Path(code): Path<String>) -> Result<Response, Problem> {
    let entry = app.problem_codes.find(&code).ok_or_else(|| Problem::not_found("error code"))?;
    let ProblemCode { code, cause, remedy, .. } = entry;
    let text = format!(
        "# {code}\n\nHTTP status {}\n\n## Cause\n\n{cause}\n\n## What to do\n\n{remedy}\n\n\
         [All error codes](/problems) · [Guide to the API](/docs/api) · [All calls](/docs/)\n",
        statuses(entry)
    );
    Ok(respond(page(code, &text)))
}

fn statuses(entry: &ProblemCode) -> String {
    entry.statuses.iter().map(u16::to_string).collect::<Vec<_>>().join(" or ")
}

fn respond(page: String) -> Response {
    ([(header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600"))], Html(page)).into_response()
}

fn page(title: &str, markdown: &str) -> String {
    let mut body = String::new();
    pulldown_cmark::html::push_html(&mut body, with_anchors(without_repository_links(markdown)));
    Page { title, body }.to_string()
}

/// Gives each heading the id by which the manual links to it, such as `live-seat-maps`.
fn with_anchors<'a>(events: impl Iterator<Item = Event<'a>>) -> impl Iterator<Item = Event<'a>> {
    let mut events: Vec<Event<'a>> = events.collect();
    let mut title = String::new();
    // Backwards, because a heading's text follows its start.
    for event in events.iter_mut().rev() {
        match event {
            Event::End(TagEnd::Heading(_)) => title.clear(),
            Event::Text(text) | Event::Code(text) => title.insert_str(0, text),
            Event::Start(Tag::Heading { id, .. }) => {
                title.retain(|c| c.is_alphanumeric() || " -_".contains(c));
                *id = Some(title.to_lowercase().replace(' ', "-").into());
            }
            _ => {}
        }
    }
    events.into_iter()
}

/// The events of the text. Links to other files of the repository would lead nowhere here, so only their text remains.
fn without_repository_links(markdown: &str) -> impl Iterator<Item = Event<'_>> {
    let mut is_in_removed_link = false;
    Parser::new_ext(markdown, Options::ENABLE_TABLES).filter(move |event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            is_in_removed_link = !["/", "#", "https://"].iter().any(|start| dest_url.starts_with(start));
            !is_in_removed_link
        }
        Event::End(TagEnd::Link) => !std::mem::take(&mut is_in_removed_link),
        _ => true,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_to_a_heading_finds_it() {
        let page = page("A title", "Before.\n\n## Retries, and `ETag`\n\nAfter.");
        assert!(page.contains(r#"<h2 id="retries-and-etag">"#), "{page}");
    }

    #[test]
    fn only_links_that_lead_somewhere_remain() {
        let page = page("A title", "[a](decisions/a.md) and [b](/docs/) and `<c>`");
        assert!(page.contains(r#"<p>a and <a href="/docs/">b</a> and <code>&lt;c&gt;</code></p>"#), "{page}");
    }
}

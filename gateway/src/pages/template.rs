//! An HTML file of the pages' build, with the places at which the gateway inserts the fragments of `gateway/templates/`.

use askama::filters::{Html, escape};

use super::look::Look;

/// What a page says about its subject. All but the title is HTML.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Insertions {
    /// `None`: the shop's name, or else the title of the file.
    pub title: Option<String>,
    pub head: String,
    pub content: String,
    pub data: String,
}

impl Insertions {
    /// For pages without public content.
    pub fn hidden_from_search() -> Self {
        Self { head: "<meta name=\"robots\" content=\"noindex\">".into(), ..Self::default() }
    }
}

pub struct Template(String);

impl Template {
    pub fn new(html: String) -> Self {
        Self(html)
    }

    /// Insertions contain no markers: text from the API is escaped.
    pub fn render(&self, insertions: &Insertions, look: &Look) -> String {
        let Insertions { title, head, content, data } = insertions;
        let mut html = self.0.clone();
        let Ok(title) = title.as_ref().or(look.name.as_ref()).map(|text| escape(text, Html)).transpose();
        replace_between(&mut html, "<title>", "</title>", title.map(|title| title.to_string()).as_ref());
        for (name, part) in [("brand", &look.header), ("icon", &look.icon)] {
            let (start, end) = (format!("<!--gateway:{name}-->"), format!("<!--/gateway:{name}-->"));
            replace_between(&mut html, &start, &end, part.as_ref());
            html = html.replacen(&start, "", 1).replacen(&end, "", 1);
        }
        let style = look.style.as_ref().map(|style| format!("<style>{style}</style>")).unwrap_or_default();
        html.replacen("<!--gateway:head-->", &format!("{style}{head}"), 1)
            .replacen("<!--gateway:content-->", content, 1)
            .replacen("<!--gateway:data-->", &format!("{}{data}", look.data), 1)
    }
}

fn replace_between(html: &mut String, start: &str, end: &str, text: Option<&String>) {
    if let Some(text) = text
        && let (Some(from), Some(to)) = (html.find(start), html.find(end))
    {
        html.replace_range(from + start.len()..to, text);
    }
}

/// In JSON `<` occurs only in strings. Unescaped it could end a script element.
pub fn script_json(json: &impl ToString) -> String {
    json.to_string().replace('<', "\\u003c")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markers_and_title_are_replaced() {
        let html = "<title>Marquee</title><!--gateway:head--><!--gateway:brand-->M<!--/gateway:brand-->\
                    <main><!--gateway:content--></main><!--gateway:data-->";
        let template = Template::new(html.into());
        let text = |text: &str| text.to_owned();
        let insertions = Insertions {
            title: Some(text("Oz & <Co>")),
            head: text("H"),
            content: text("C"),
            data: text("D"),
        };
        let look = Look { header: Some(text("L")), ..Look::default() };
        assert_eq!(
            template.render(&insertions, &look),
            "<title>Oz &#38; &#60;Co&#62;</title>HL<main>C</main>D"
        );
        assert_eq!(
            template.render(&Insertions::default(), &Look::default()),
            "<title>Marquee</title>M<main></main>"
        );
    }
}

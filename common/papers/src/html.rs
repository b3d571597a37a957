//! The HTML of a mail. It uses tables and inline styles, which all mail programs keep, and loads nothing from a server: its
//! pictures are the parts `logo`, `poster` and `code` of the mail.

use askama::Template;

use crate::{Brand, Formats, Order};

pub enum Block<'a> {
    Text(&'a str),
    /// Set large, such as a code to type.
    Highlight(&'a str),
    /// The platform must have composed the URL.
    Button {
        label: &'a str,
        url: &'a str,
    },
    Ticket {
        order: &'a Order,
        has_poster: bool,
    },
}

/// The `Content-ID` of a picture. `mail` is the `Message-ID`, without which a thread could show the code of another mail.
pub fn content_id(name: &str, mail: &str) -> String {
    format!("{name}.{mail}")
}

#[derive(Template)]
#[template(path = "mail.html")]
pub struct Mail<'a> {
    /// The `Message-ID`.
    pub id: &'a str,
    pub subject: &'a str,
    pub blocks: &'a [Block<'a>],
    pub brand: &'a Brand,
    pub formats: Formats,
}

impl Mail<'_> {
    /// No name in it can change the direction of the text that follows.
    pub fn html(&self) -> anyhow::Result<String> {
        Ok(self.render()?.replace(common::text::is_disruptive, " "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_of_a_user_stays_text() {
        let text = "<x a=\"&\">\u{202e}";
        let mut order =
            Order { hall: text.into(), cinema: text.into(), reference: text.into(), ..Order::sample(text) };
        order.facts.attributes.push(text.into());
        let brand = &Brand { name: text.into(), legal: [Some(text.into()), None, None], ..Brand::default() };
        let blocks = &[
            Block::Text(text),
            Block::Text("one\ntwo"),
            Block::Highlight(text),
            Block::Button { label: text, url: text },
            Block::Ticket { order: &order, has_poster: true },
        ];
        let html = Mail { id: text, subject: text, blocks, brand, formats: Formats::new("de", "DE") }
            .html()
            .unwrap();
        assert_eq!(html.matches("&#60;x a=&#34;&#38;&#34;&#62; ").count(), 15, "{html}");
        assert!(
            !html.contains("<x") && !html.contains('\u{202e}') && html.contains(">one<br>two</p>"),
            "{html}"
        );
    }
}

//! The HTML of a mail. It uses tables and inline styles, which all mail programs keep, and loads nothing from a server: its
//! pictures are the parts `logo`, `poster` and `code` of the mail.

use crate::brand::hex;
use crate::{Brand, Formats, Order};

const TABLE: &str = r#"table role="presentation" cellpadding="0" cellspacing="0""#;
const SOFT: &str = "font-size:13px;color:#5a5c6b";
/// The ticket stays white in the dark, because a scanner needs dark on light.
const STYLE: &str = "@media (prefers-color-scheme:dark){.ground{background:#101016!important;color:#f2f2f6!important}\
                     .legal{color:#b0b2c0!important}}";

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

pub fn mail(id: &str, subject: &str, blocks: &[Block<'_>], brand: &Brand, formats: Formats) -> String {
    let (subject, name, language) = (escape(subject), escape(&brand.name), formats.language());
    let sign = match &brand.logo {
        Some(logo) => format!(
            r#"<img src="{}" alt="{name}" width="{}" height="{}" style="margin-right:10px;border-radius:6px;vertical-align:middle">{}"#,
            source("logo", id),
            logo.width * 2 / 5,
            logo.height * 2 / 5,
            escape(brand.caption())
        ),
        None => name,
    };
    let content: String = blocks.iter().map(|one| block(one, id, brand, formats) + "\n").collect();
    let link = |(name, url)| format!(r#"<a class="legal" href="{}" style="{SOFT}">{name}</a>"#, escape(url));
    let links = brand.links(formats).map(link).collect::<Vec<_>>().join(" &nbsp; ");
    format!(
        r#"<!doctype html>
<html lang="{language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<meta name="color-scheme" content="light dark"><title>{subject}</title><style>{STYLE}</style></head>
<body class="ground" style="margin:0;background:#f3f4f8"><div role="main">
<{TABLE} align="center" width="520" style="width:100%;max-width:520px;table-layout:fixed"><tr>
<td class="ground" style="padding:24px 16px;background:#f3f4f8;color:#14141c;overflow-wrap:break-word;font:16px/1.45 system-ui,Roboto,Arial,sans-serif">
<div style="font-size:19px;font-weight:800">{sign}</div>
<h1 style="margin:20px 0 12px;font-size:28px;line-height:1.15">{subject}</h1>
{content}<p>{links}</p>
</td></tr></table></div></body></html>
"#
    )
}

fn block(block: &Block<'_>, id: &str, brand: &Brand, formats: Formats) -> String {
    let (colour, ink) = (hex(brand.colour), hex(brand.on_colour()));
    let card = format!(
        "margin:20px 0;background:#fff;color:#14141c;border-radius:14px;border-top:10px solid {colour}"
    );
    match block {
        Block::Text(text) => {
            format!(r#"<p style="margin:12px 0">{}</p>"#, escape(text).replace('\n', "<br>"))
        }
        Block::Highlight(text) => {
            format!(
                r#"<p style="{card};padding:24px 12px;text-align:center;font:700 22px monospace">{}</p>"#,
                escape(text)
            )
        }
        Block::Button { label, url } => format!(
            r#"<p style="margin:12px 0 20px"><a href="{}" style="display:inline-block;padding:12px 24px;border-radius:24px;border:1px solid #8888;background:{colour};color:{ink};font-weight:700;text-decoration:none">{}</a></p>"#,
            escape(url),
            escape(label)
        ),
        Block::Ticket { order, has_poster } => format!(
            r#"<{TABLE} width="100%" style="{card};overflow-wrap:anywhere">{}{}</table>"#,
            show(order, has_poster.then(|| source("poster", id)), formats),
            stub(order, &source("code", id), formats)
        ),
    }
}

/// The ticket above its tear line.
fn show(order: &Order, poster: Option<String>, formats: Formats) -> String {
    let cell = |source| {
        format!(
            r#"<td width="96" valign="top"><img src="{source}" alt="" width="80" height="120" style="display:block;border-radius:6px"></td>"#
        )
    };
    let poster = poster.map(cell).unwrap_or_default();
    let place = |(label, value): (&str, String)| {
        let value = escape(&value);
        format!(
            r#"<td valign="top" style="padding:16px 12px 0 0"><div style="{SOFT};white-space:nowrap">{label}</div><b style="font-size:22px">{value}</b></td>"#
        )
    };
    let places: String = order.places(formats).into_iter().map(place).collect();
    let (date, time) = (formats.date(&order.starts_at_local), formats.time(&order.starts_at_local));
    let (title, facts, delay) =
        (escape(&order.title), escape(&order.facts.line(formats.language())), order.delay(formats));
    format!(
        r#"<tr><td style="padding:20px"><{TABLE} width="100%"><tr>{poster}<td valign="top">
<h2 style="margin:0 0 6px;font-size:24px;line-height:1.15">{title}</h2>{date}<br><b style="font-size:22px">{time}</b> {delay}
<div style="{SOFT}">{facts}</div></td></tr></table><{TABLE} width="100%"><tr>{places}</tr></table></td></tr>"#
    )
}

fn stub(order: &Order, code: &str, formats: Formats) -> String {
    let total = order.receipts.first().filter(|_| order.receipts.len() == 1);
    let total = total.map(|receipt| (formats.words.total.as_str(), formats.money(&receipt.total)));
    let note = |(label, text): (&str, String)| {
        format!(r#"<div style="{SOFT};margin-top:10px">{label}</div>{}"#, escape(&text))
    };
    let notes: String = order.notes(formats).into_iter().chain(total).map(note).collect();
    let (caption, booking) = (order.caption(formats), escape(&order.booking(formats)));
    format!(
        r#"<tr><td align="center" style="padding:8px 20px;border-top:2px dashed #c9cbd6">
<img src="{code}" alt="QR" width="228" height="228" style="display:block"><b>{caption}</b><br>{booking}</td></tr>
<tr><td style="padding:0 20px 20px">{notes}</td></tr>"#
    )
}

fn source(name: &str, mail: &str) -> String {
    escape(&format!("cid:{}", content_id(name, mail)))
}

fn escape(text: &str) -> String {
    let text = text.replace(|c| c != '\n' && common::text::is_disruptive(c), " ");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

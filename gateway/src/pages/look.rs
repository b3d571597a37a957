//! A brand as HTML: the header's link, the colour, the icon, and what scripts need to know.
//!
//! Invariant: texts are escaped, and the style has only colours that were parsed and written anew.

use common::brand::{Brand, Scheme};
use data_encoding::BASE64;
use serde_json::{Value, json};

use super::template::{escape, script_json};

const PLATFORM_NAME: &str = "Marquee";

/// The default keeps the look of the HTML file.
#[derive(Default)]
pub struct Look {
    /// For the title; escaped.
    pub name: Option<String>,
    pub header: Option<String>,
    /// The links to the icon and the manifest.
    pub icon: Option<String>,
    /// CSS, which the page's policy must allow.
    pub style: Option<String>,
    /// The element that `web/src/ui/shop.ts` reads.
    pub data: String,
}

pub fn name(brand: Option<&Brand>) -> &str {
    brand.and_then(|brand| brand.name.as_deref()).unwrap_or(PLATFORM_NAME)
}

impl Look {
    /// `home` is the path to which the header leads.
    pub fn of(brand: Option<&Brand>, is_own_host: bool, home: &str) -> Self {
        let Some(brand) = brand else { return Self::default() };
        let company = brand.company_id;
        let mut data = json!({"name": name(Some(brand)), "company": company, "texts": brand.texts});
        if is_own_host {
            data["only"] = json!(company);
        }
        let name = brand.name.as_deref().map(escape);
        let icon = name.is_some().then(|| {
            format!(
                "<link rel=\"icon\" href=\"{}\"><link rel=\"manifest\" href=\"/shop.webmanifest?company={company}\">",
                escape(&symbol(brand).map_or_else(|| initial(brand), |logo| logo.url.clone()))
            )
        });
        Self {
            header: name.as_ref().map(|name| header(brand, name, home)),
            name,
            icon,
            style: style(brand),
            data: format!("<script type=\"application/json\" id=\"shop\">{}</script>", script_json(&data)),
        }
    }
}

fn header(brand: &Brand, name: &str, home: &str) -> String {
    let is_wide = brand.logo.as_ref().is_some_and(|logo| logo.is_wide());
    let (alt, text) = if is_wide { (name, String::new()) } else { ("", format!("<span>{name}</span>")) };
    let image = brand.logo.as_ref().map(|logo| {
        let (url, width, height) = (escape(&logo.url), logo.width, logo.height);
        format!("<img src=\"{url}\" width=\"{width}\" height=\"{height}\" alt=\"{alt}\">")
    });
    format!("<a class=\"brand own\" href=\"{home}\">{}{text}</a>", image.unwrap_or_default())
}

/// `html:root` wins over the `:root` of the style sheets, wherever they stand.
fn style(brand: &Brand) -> Option<String> {
    let (light, dark) = (brand.accent(Scheme::Light)?, brand.accent(Scheme::Dark)?);
    Some(format!(
        "html:root{{--accent:light-dark({}, {});--on-accent:light-dark({}, {});--accent-hover:light-dark({}, {})}}",
        light.accent, dark.accent, light.on, dark.on, light.hover, dark.hover
    ))
}

fn symbol(brand: &Brand) -> Option<&common::brand::Logo> {
    brand.logo.as_ref().filter(|logo| !logo.is_wide())
}

/// The URL of an icon with the name's first letter.
fn initial(brand: &Brand) -> String {
    let colours = brand.accent(Scheme::Light).map(|colours| (colours.accent, colours.on));
    let (ground, ink) = colours.unwrap_or_else(|| ("#000".into(), "#fff".into()));
    let letter = name(Some(brand)).chars().find(|c| c.is_alphanumeric()).unwrap_or(' ');
    let svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'><rect width='32' height='32' rx='7' fill='{ground}'/>\
         <text x='16' y='23' text-anchor='middle' font-family='sans-serif' font-size='20' font-weight='700' \
         fill='{ink}'>{letter}</text></svg>"
    );
    format!("data:image/svg+xml;base64,{}", BASE64.encode(svg.as_bytes()))
}

/// What a phone shows for the shop on its home screen.
pub fn manifest(brand: &Brand) -> Value {
    let icon = match symbol(brand).filter(|logo| logo.width == logo.height) {
        Some(logo) => json!({"src": logo.url, "sizes": format!("{0}x{0}", logo.width), "type": "image/png"}),
        None => json!({"src": initial(brand), "sizes": "any", "type": "image/svg+xml"}),
    };
    json!({"name": name(Some(brand)), "id": "/", "start_url": "/", "display": "standalone", "icons": [icon]})
}

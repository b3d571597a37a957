//! A brand as HTML: the header's link, the colour, the icon, and what scripts need to know.
//!
//! Invariant: texts are escaped, and the style has only colours that were parsed and written anew.

use askama::Template;
use common::brand::{Brand, Scheme};
use data_encoding::BASE64;
use serde_json::{Value, json};

use super::template::script_json;

const PLATFORM_NAME: &str = "Marquee";

/// The default keeps the look of the HTML file.
#[derive(Default)]
pub struct Look {
    /// For the title; plain text.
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
        Self {
            name: brand.name.clone(),
            header: brand.name.as_deref().map(|name| Header { brand, name, home }.to_string()),
            icon: brand.name.is_some().then(|| Icon { brand }.to_string()),
            style: style(brand),
            data: format!("<script type=\"application/json\" id=\"shop\">{}</script>", script_json(&data)),
        }
    }
}

#[derive(Template)]
#[template(path = "brand.html")]
struct Header<'a> {
    brand: &'a Brand,
    name: &'a str,
    home: &'a str,
}

#[derive(Template)]
#[template(path = "icon.html")]
struct Icon<'a> {
    brand: &'a Brand,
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

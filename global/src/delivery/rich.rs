//! A customer's mail as text and HTML, with the pictures and files of its ticket. The HTML is derived from the text.
//!
//! Invariant: only a line that the platform has composed becomes a link. Mails about accounts have tokens that no company may
//! learn, so they get a company's look, but neither its host nor its addresses.

use std::sync::Arc;

use lettre::Message;
use lettre::message::header::{ContentTransferEncoding, ContentType};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};
use papers::html::{self, Block};
use papers::pdf::Sheet;
use papers::{Formats, Picture, calendar, picture};
use uuid::Uuid;

use super::frame::{Frame, Frames};
use crate::outbox::letter::Letter;
use crate::outbox::tickets::{self, Enclosure};
use crate::outbox::{Claimed, Kind, age, renderer};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::transport::failure::SendError;
use crate::transport::mail::{head, message_id, text_part};

const PLATFORM: &str = "Marquee";
/// Later attempts use `mail.from`, because the mail server may refuse the company's address.
const ATTEMPTS_AS_COMPANY: u32 = 3;

struct Mail {
    id: Uuid,
    from: Mailbox,
    to: String,
    letter: Letter,
    link_url: String,
    frame: Arc<Frame>,
    formats: Formats,
    enclosure: Enclosure,
    poster: Option<Arc<Picture>>,
    kind: Option<Kind>,
    attempts: u32,
}

pub async fn message(
    app: &App,
    frames: &mut Frames,
    claimed: &Claimed,
    (from, to): (Mailbox, String),
    letter: Letter,
) -> Result<Result<Message, SendError>> {
    let Some(enclosure) = tickets::open(app, claimed.id, claimed.tickets.as_deref()) else {
        return Ok(Err(SendError::Temporary("cannot decrypt its tickets".into())));
    };
    let country = enclosure.order.as_ref().map_or("", |order| &order.country);
    let mail = Mail {
        id: claimed.id,
        from,
        to,
        link_url: app.config.mail.link_url.trim_end_matches('/').to_owned(),
        frame: frames.of(app, letter.company.or(enclosure.company)).await?,
        formats: Formats::of(app.locale(letter.language.as_deref()), country),
        poster: tickets::poster(app, &enclosure.poster).await?,
        letter,
        enclosure,
        kind: claimed.kind,
        attempts: claimed.attempts,
    };
    if mail.enclosure.order.is_none() {
        return Ok(mail.build());
    }
    Ok(renderer::run(age(claimed).try_into().unwrap_or_default(), move || mail.build()).await)
}

impl Mail {
    fn is_of_company(&self) -> bool {
        matches!(self.kind, Some(Kind::Notice(_) | Kind::Letter))
    }

    fn build(&self) -> Result<Message, SendError> {
        let frame = &self.frame;
        let sender =
            frame.sender.clone().filter(|_| self.is_of_company() && self.attempts <= ATTEMPTS_AS_COMPANY);
        let author = Mailbox::new(
            frame.name.clone().or(self.from.name.clone()),
            sender.unwrap_or(self.from.email.clone()),
        );
        let mut head = head(self.id, &self.from, author, &self.to, &self.letter.subject)?;
        if let Some(address) = frame.reply_to.clone().filter(|_| self.is_of_company()) {
            head = head.reply_to(Mailbox::new(None, address));
        }
        let message = self.parts().and_then(|parts| Ok(head.multipart(parts)?));
        message.map_err(|error| SendError::Temporary(format!("cannot build the mail: {error}")))
    }

    /// Each paragraph as its text and the link in its last line; either may be empty.
    fn paragraphs(&self) -> Vec<(String, String)> {
        let name = &self.frame.brand.name;
        let all: Vec<&str> = self.letter.body.trim_end().split("\n\n").collect();
        let split = |(index, paragraph): (usize, &&str)| {
            let (before, last) = paragraph.rsplit_once('\n').unwrap_or(("", paragraph));
            match self.link(last) {
                Some(link) => (before.to_owned(), link),
                None if index + 1 == all.len() && *paragraph == PLATFORM => (name.clone(), String::new()),
                None if self.is_of_company() => ((*paragraph).to_owned(), String::new()),
                None => (paragraph.replace(PLATFORM, name), String::new()),
            }
        };
        all.iter().enumerate().map(split).collect()
    }

    fn link(&self, line: &str) -> Option<String> {
        let path = line
            .strip_prefix(&self.link_url)
            .filter(|path| !self.link_url.is_empty() && path.starts_with('/'))?;
        if !self.is_of_company() {
            // These mails contain no text of a user.
            return Some(line.to_owned());
        }
        let origin = self.frame.origin.as_ref().unwrap_or(&self.link_url);
        (self.letter.link.as_deref() == Some(line)).then(|| format!("{origin}{path}"))
    }

    fn text(&self, paragraphs: &[(String, String)]) -> String {
        let joined =
            |(text, link): &(String, String)| format!("{text}\n{link}").trim_matches('\n').to_owned();
        let links: Vec<_> =
            self.frame.brand.links(self.formats).map(|(name, url)| format!("{name}: {url}")).collect();
        let legal = (!links.is_empty()).then(|| links.join("\n"));
        paragraphs.iter().map(joined).chain(legal).collect::<Vec<_>>().join("\n\n") + "\n"
    }

    /// `label`: that of the buttons.
    fn blocks<'a>(&'a self, paragraphs: &'a [(String, String)], label: &'a str) -> Vec<Block<'a>> {
        let (mut blocks, mut order) = (Vec::new(), self.enclosure.order.as_ref());
        for (text, url) in paragraphs {
            if let Some(order) = order.take_if(|_| text.starts_with(&self.enclosure.summary)) {
                blocks.push(Block::Ticket { order, has_poster: self.poster.is_some() });
            } else if self.letter.highlight.as_ref() == Some(text) {
                blocks.push(Block::Highlight(text));
            } else if !text.is_empty() {
                blocks.push(Block::Text(text));
            }
            blocks.extend((!url.is_empty()).then_some(Block::Button { label, url }));
        }
        blocks
    }

    fn parts(&self) -> anyhow::Result<MultiPart> {
        let (brand, formats, paragraphs) = (&self.frame.brand, self.formats, self.paragraphs());
        let id = message_id(self.id, &self.from);
        let inline = |name| Attachment::new_inline(html::content_id(name, &id));
        let (mut pictures, mut files) = (Vec::new(), Vec::new());
        for (name, picture) in [("logo", &brand.logo), ("poster", &self.poster)] {
            if let Some(picture) = picture {
                pictures.push(inline(name).body(picture.jpeg.clone(), "image/jpeg".parse()?));
            }
        }
        if let Some(order) = &self.enclosure.order {
            let sheet = Sheet::new(order, brand, self.poster.as_deref())?;
            let file = |ending| Attachment::new(format!("{}.{ending}", order.reference));
            pictures.push(inline("code").body(picture::code_png(&sheet.modules)?, "image/png".parse()?));
            files.push(file("pdf").body(sheet.pdf(formats.locale.tag())?, "application/pdf".parse()?));
            files.push(
                file("ics").body(
                    calendar::file(order, formats)?.into_bytes(),
                    "text/calendar; charset=utf-8".parse()?,
                ),
            );
        }
        let is_notice = matches!(self.kind, Some(Kind::Notice(_)));
        let label = formats.locale.text(if is_notice { "links.open_booking" } else { "links.open" });
        let blocks = &self.blocks(&paragraphs, &label);
        let html = html::Mail { id: &id, subject: &self.letter.subject, blocks, brand, formats }.html()?;
        let html = SinglePart::builder()
            .header(ContentType::TEXT_HTML)
            .header(ContentTransferEncoding::Base64)
            .body(html);
        let mut body = MultiPart::alternative().singlepart(text_part(&self.text(&paragraphs))?);
        body = if pictures.is_empty() {
            body.singlepart(html)
        } else {
            body.multipart(
                pictures.into_iter().fold(MultiPart::related().singlepart(html), MultiPart::singlepart),
            )
        };
        if files.is_empty() {
            return Ok(body);
        }
        Ok(files.into_iter().fold(MultiPart::mixed().multipart(body), MultiPart::singlepart))
    }
}

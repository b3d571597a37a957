//! All typed ids of the platform. An id is an opaque string with a type prefix; ids sort by creation time.
//! The types prevent a seat from being used as a show.
//!
//! The text is canonical (one spelling for each id): lower-case base32hex, which preserves the order of the
//! bytes.
//! - Plain ids are a UUIDv7. Those created in a region end with its tag ([`RegionName::tag`]).
//! - Ids of records in a journal ([`ReservationId`], …) contain the journal's id, so that any gateway can
//!   route them without a look-up: 6 bytes of milliseconds, 4 random bytes, 16 bytes of journal id.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use data_encoding::{Encoding, Specification};
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;
use serde::de::Visitor;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use sha2::{Digest, Sha256};
use std::sync::LazyLock;
use uuid::Uuid;

use crate::RegionName;

static BASE32: LazyLock<Encoding> = LazyLock::new(|| {
    let mut spec = Specification::new();
    spec.symbols.push_str("0123456789abcdefghijklmnopqrstuv");
    spec.encoding().expect("32 distinct symbols make an encoding")
});

/// The text is not an id of the expected type.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("not a valid id: expected `{0}_…`")]
pub struct BadId(pub &'static str);

fn decode<const N: usize>(prefix: &'static str, text: &str) -> Result<[u8; N], BadId> {
    let body = text.strip_prefix(prefix).and_then(|t| t.strip_prefix('_')).ok_or(BadId(prefix))?;
    if BASE32.decode_len(body.len()) != Ok(N) {
        return Err(BadId(prefix));
    }
    let mut bytes = [0; N];
    // The decoder rejects non-zero trailing bits, so each id has one spelling.
    BASE32.decode_mut(body.as_bytes(), &mut bytes).map_err(|_| BadId(prefix))?;
    Ok(bytes)
}

/// An id's text on the stack: every response and journal entry contains ids, and this saves an allocation for
/// each.
struct Text {
    bytes: [u8; Self::LONGEST],
    len: usize,
}

impl Text {
    /// Enough for a prefix and 26 encoded bytes.
    const LONGEST: usize = 64;

    fn of(prefix: &str, id: &[u8]) -> Self {
        let (begin, end) = (prefix.len() + 1, prefix.len() + 1 + BASE32.encode_len(id.len()));
        let mut bytes = [b'_'; Self::LONGEST];
        bytes[..prefix.len()].copy_from_slice(prefix.as_bytes());
        BASE32.encode_mut(id, &mut bytes[begin..end]);
        Self { bytes, len: end }
    }

    fn as_str(&self) -> &str {
        std::str::from_utf8(&self.bytes[..self.len]).expect("prefixes and base32 are ASCII")
    }
}

/// Parses an id from the borrowed text, without an allocation.
struct FromText<T>(PhantomData<T>);

impl<T: FromStr<Err = BadId>> Visitor<'_> for FromText<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an id")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<T, E> {
        text.parse().map_err(E::custom)
    }
}

/// The content of the ids in the API document's examples: a time, random bytes, and the tag of the region `eu`.
fn example_bytes<const N: usize>() -> [u8; N] {
    const TIME_AND_RANDOM: [u8; 10] = [0x01, 0x99, 0xd4, 0xf2, 0xa7, 0xc0, 0x7d, 0x3e, 0x8b, 0x1f];
    let mut bytes = std::array::from_fn(|at| TIME_AND_RANDOM[at % TIME_AND_RANDOM.len()]);
    let eu: RegionName = "eu".parse().expect("`eu` is a valid region name");
    bytes[N - 2..].copy_from_slice(&eu.tag());
    bytes
}

/// Implements `Display`, `FromStr`, serde and OpenAPI for an id type.
macro_rules! id_text {
    ($name:ident, $prefix:literal, $len:literal) => {
        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(Text::of($prefix, &self.to_bytes()).as_str())
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl FromStr for $name {
            type Err = BadId;

            fn from_str(s: &str) -> Result<Self, BadId> {
                decode::<$len>($prefix, s).map(Self::from_bytes)
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
                s.serialize_str(Text::of($prefix, &self.to_bytes()).as_str())
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
                d.deserialize_str(FromText(PhantomData))
            }
        }

        impl utoipa::PartialSchema for $name {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::schema::Schema> {
                utoipa::openapi::ObjectBuilder::new()
                    .schema_type(utoipa::openapi::schema::Type::String)
                    .pattern(Some(concat!("^", $prefix, "_[0-9a-v]+$")))
                    .max_length(Some(64))
                    .examples([Self::from_bytes(example_bytes()).to_string()])
                    .into()
            }
        }

        impl utoipa::ToSchema for $name {
            fn name() -> std::borrow::Cow<'static, str> {
                // The API has one schema for the ids of all journals.
                if $prefix == JournalId::PREFIX { "ShowId" } else { stringify!($name) }.into()
            }
        }
    };
}

macro_rules! plain_id {
    ($(#[$doc:meta])* $name:ident, $prefix:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub struct $name(pub Uuid);

        impl $name {
            pub const PREFIX: &'static str = $prefix;

            fn to_bytes(self) -> [u8; 16] {
                *self.0.as_bytes()
            }

            fn from_bytes(bytes: [u8; 16]) -> Self {
                Self(Uuid::from_bytes(bytes))
            }
        }

        id_text!($name, $prefix, 16);
    };
}

macro_rules! global_id {
    ($(#[$doc:meta])* $name:ident, $prefix:literal) => {
        plain_id!($(#[$doc])* $name, $prefix);

        impl $name {
            #[expect(clippy::new_without_default, reason = "`Default` would hide that every id is new")]
            pub fn new() -> Self {
                Self(crate::clock::uuid_v7())
            }
        }
    };
}

macro_rules! regional_id {
    ($(#[$doc:meta])* $name:ident, $prefix:literal) => {
        plain_id!($(#[$doc])* $name, $prefix);

        impl $name {
            /// The tag of the home region; see [`RegionName::tag`].
            pub fn home_tag(&self) -> [u8; 2] {
                let bytes = self.to_bytes();
                [bytes[14], bytes[15]]
            }

            pub fn is_home(&self, region: &RegionName) -> bool {
                self.home_tag() == region.tag()
            }
        }
    };
}

/// The constructor of the regional ids that are not derived from another id.
macro_rules! created_in_region {
    ($($name:ident),+) => {$(
        impl $name {
            /// Creates an id whose home region is `home`.
            pub fn new(home: &RegionName) -> Self {
                let mut bytes = *crate::clock::uuid_v7().as_bytes();
                bytes[14..].copy_from_slice(&home.tag());
                Self::from_bytes(bytes)
            }
        }
    )+};
}

macro_rules! journal_id {
    ($(#[$doc:meta])* $name:ident) => {
        regional_id!($(#[$doc])* $name, "shw");

        impl $name {
            /// Like a parsed id, the result may name nothing: a journal of another kind is not found under it.
            pub fn unchecked(journal: JournalId) -> Self {
                Self(journal.0)
            }
        }

        impl From<$name> for JournalId {
            fn from(id: $name) -> Self {
                Self(id.0)
            }
        }
    };
}

macro_rules! journal_bound_id {
    ($(#[$doc:meta])* $name:ident, $prefix:literal, $journal:ident $(, $accessor:ident -> $typed:ident)?) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub struct $name {
            /// 48 bits of milliseconds, 32 random bits.
            own: [u8; 10],
            journal: JournalId,
        }

        impl $name {
            pub const PREFIX: &'static str = $prefix;

            /// Creates an id within `journal`. `random` distinguishes ids of the same millisecond.
            pub fn new(journal: impl Into<$journal>, now: Timestamp, random: u32) -> Self {
                let millis = u64::try_from(now.as_millisecond()).unwrap_or(0);
                let mut own = [0; 10];
                own[..6].copy_from_slice(&millis.to_be_bytes()[2..]);
                own[6..].copy_from_slice(&random.to_be_bytes());
                Self::within(journal.into(), own)
            }

            /// The journal that contains the record.
            pub fn journal(&self) -> JournalId {
                self.journal
            }

            $(pub fn $accessor(&self) -> $typed {
                $typed::unchecked(self.journal)
            })?

            /// When the id was created, to the millisecond.
            pub fn created_at(&self) -> Timestamp {
                let mut millis = [0; 8];
                millis[2..].copy_from_slice(&self.own[..6]);
                Timestamp::from_millisecond(i64::from_be_bytes(millis)).unwrap_or(Timestamp::MAX)
            }

            /// The part that is not the journal's id. Tables with a column for the journal store only this part.
            pub fn own(&self) -> [u8; 10] {
                self.own
            }

            /// Restores the id from the journal and [`Self::own`]; `None` if `own` has the wrong length.
            pub fn of(journal: impl Into<$journal>, own: &[u8]) -> Option<Self> {
                Some(Self::within(journal.into(), own.try_into().ok()?))
            }

            fn to_bytes(self) -> [u8; 26] {
                let mut bytes = [0; 26];
                bytes[..10].copy_from_slice(&self.own);
                bytes[10..].copy_from_slice(&self.journal.to_bytes());
                bytes
            }

            fn from_bytes(bytes: [u8; 26]) -> Self {
                let (mut own, mut journal) = ([0; 10], [0; 16]);
                own.copy_from_slice(&bytes[..10]);
                journal.copy_from_slice(&bytes[10..]);
                Self { own, journal: JournalId::from_bytes(journal) }
            }
        }

        impl JournalBound for $name {
            fn journal(&self) -> JournalId {
                self.journal
            }

            fn own(&self) -> [u8; 10] {
                self.own
            }

            fn within(journal: impl Into<JournalId>, own: [u8; 10]) -> Self {
                Self { own, journal: journal.into() }
            }
        }

        id_text!($name, $prefix, 26);
    };
}

/// An id that contains its journal's id. Collections of many ids of one journal use this to store the journal's id
/// once.
pub trait JournalBound: Copy + fmt::Debug {
    fn journal(&self) -> JournalId;

    /// The part that is not the journal's id.
    fn own(&self) -> [u8; 10];

    /// Restores the id from its two parts.
    fn within(journal: impl Into<JournalId>, own: [u8; 10]) -> Self;
}

global_id!(/// An account of a person or a machine.
    UserId, "usr");
global_id!(/// A sign-in on one device; it ends at logout.
    SessionId, "ses");
global_id!(/// A company that runs cinemas.
    CompanyId, "cmp");
global_id!(/// An invitation to join a company's team.
    InvitationId, "inv");
global_id!(/// A URL that receives webhooks.
    WebhookId, "whk");
global_id!(/// A film of the catalogue.
    MovieId, "mov");
global_id!(/// An entry of the audit log.
    AuditId, "aud");
global_id!(/// Something that has happened, as other systems are told.
    EventId, "evt");
global_id!(/// The days on which a cinema mails its return to a distributor.
    ReturnScheduleId, "rts");
global_id!(/// An enrolled till or scanner.
    DeviceId, "dev");
regional_id!(/// A cinema: a building with halls.
    CinemaId, "cin");
regional_id!(/// A hall of a cinema.
    HallId, "hal");
regional_id!(/// A cashier's shift at the counter.
    ShiftId, "sft");
regional_id!(/// A journal of any kind. It has the bytes and the text of the typed id that [`JournalId::kind`] returns.
    JournalId, "shw");
journal_id!(/// A screening of a film in a hall.
    ShowId);
journal_id!(/// A business day of a cinema.
    DayId);
journal_id!(/// A cinema's book of gift cards and vouchers.
    BookId);
journal_id!(/// The records of a cinema, or the posters of a region.
    RecordsId);
created_in_region!(CinemaId, HallId, ShiftId, ShowId);
journal_bound_id!(/// An order: what is held or bought together.
    ReservationId, "rsv", JournalId);
journal_bound_id!(/// An attempt to pay for a reservation; also the provider's idempotency key.
    PaymentId, "pay", JournalId);
journal_bound_id!(/// A refund; also the provider's idempotency key.
    RefundId, "ref", JournalId);
journal_bound_id!(/// The right of one person to a seat.
    TicketId, "tkt", JournalId, show -> ShowId);
journal_bound_id!(/// A gift card or a voucher.
    GiftCodeId, "gft", BookId, book -> BookId);
journal_bound_id!(/// One use of a voucher in a show.
    RedemptionId, "rdm", JournalId);
journal_bound_id!(/// One sale at a till.
    BasketId, "bsk", DayId, day -> DayId);

impl CompanyId {
    /// The company that every platform has.
    pub const FIRST: Self = Self(Uuid::from_u128(1));

    /// The company of the cinemas that used this account at the payment provider before they had a company. Every region
    /// derives the same id.
    pub fn of_account(name: &str) -> Self {
        let digest = Sha256::new().chain_update("company of the account ").chain_update(name).finalize();
        Self::from_bytes(std::array::from_fn(|at| digest[at]))
    }
}

/// The first four bits of the ids of journals that are not shows. As the time of a UUIDv7, they would mean a year after 9000.
/// The partitions of the table `show_journal` have the same bounds.
const POSTERS_MARK: u8 = 0xd0;
const CINEMA_MARK: u8 = 0xe0;
const BOOK_MARK: u8 = 0xf0;
/// The id of a business day is a UUID of version 8 whose time is the start of its date in UTC. So it lies in the partition
/// of its year, like a show.
const DAY_VERSION: u8 = 0x80;
const DAY_MILLIS: i64 = 86_400_000;

/// What a journal is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JournalKind {
    Show(ShowId),
    Day(DayId),
    Book(BookId),
    Records(RecordsId),
}

impl CinemaId {
    /// The journal of the cinema's gift cards and vouchers. Any region can derive it, even if the home region is lost.
    pub fn book(self) -> BookId {
        BookId(with_mark(self.0, BOOK_MARK))
    }

    /// The journal of the cinema's records: its own data, halls, price card, till and shifts.
    pub fn records(self) -> RecordsId {
        RecordsId(with_mark(self.0, CINEMA_MARK))
    }

    /// The journal of the cinema's baskets on a business day.
    pub fn day(self, date: Date) -> DayId {
        let millis = Offset::UTC.to_timestamp(date.into()).map_or(0, |at| at.as_millisecond().max(0));
        let mut bytes = self.to_bytes();
        bytes[6..14].copy_from_slice(&Sha256::digest(self.to_bytes())[..8]);
        bytes[..6].copy_from_slice(&millis.to_be_bytes()[2..]);
        bytes[6] = DAY_VERSION | (bytes[6] & 0x0f);
        DayId::from_bytes(bytes)
    }
}

impl RecordsId {
    /// The journal of a region's posters.
    pub fn posters(region: &RegionName) -> Self {
        let mut bytes = [0; 16];
        bytes[0] = POSTERS_MARK;
        bytes[14..].copy_from_slice(&region.tag());
        Self::from_bytes(bytes)
    }

    /// `None` for the posters.
    pub fn cinema(self) -> Option<CinemaId> {
        (mark(self.0) == CINEMA_MARK).then(|| CinemaId(with_mark(self.0, 0)))
    }
}

impl BookId {
    pub fn cinema(self) -> CinemaId {
        CinemaId(with_mark(self.0, 0))
    }
}

impl DayId {
    /// `None` only for an id that [`CinemaId::day`] did not make.
    pub fn date(self) -> Option<Date> {
        let millis = (self.0.as_u128() >> 80) as i64;
        if self.to_bytes()[6] & 0xf0 != DAY_VERSION || millis % DAY_MILLIS != 0 {
            return None;
        }
        Some(Offset::UTC.to_datetime(Timestamp::from_millisecond(millis).ok()?).date())
    }
}

impl JournalId {
    pub fn kind(self) -> JournalKind {
        match mark(self.0) {
            POSTERS_MARK | CINEMA_MARK => JournalKind::Records(RecordsId(self.0)),
            BOOK_MARK => JournalKind::Book(BookId(self.0)),
            _ if DayId(self.0).date().is_some() => JournalKind::Day(DayId(self.0)),
            _ => JournalKind::Show(ShowId(self.0)),
        }
    }
}

fn mark(id: Uuid) -> u8 {
    id.as_bytes()[0] & 0xf0
}

fn with_mark(id: Uuid, mark: u8) -> Uuid {
    let mut bytes = id.into_bytes();
    bytes[0] = mark | (bytes[0] & 0x0f);
    Uuid::from_bytes(bytes)
}

/// Extracts the journal's id from the text of an id that contains one (`shw_`, `rsv_`, `pay_`, `ref_`, `tkt_`, `gft_`).
pub fn journal_in(text: &str) -> Option<JournalId> {
    match text.split_once('_')?.0 {
        JournalId::PREFIX => text.parse().ok(),
        ReservationId::PREFIX => text.parse().ok().map(|id: ReservationId| id.journal()),
        PaymentId::PREFIX => text.parse().ok().map(|id: PaymentId| id.journal()),
        RefundId::PREFIX => text.parse().ok().map(|id: RefundId| id.journal()),
        GiftCodeId::PREFIX => text.parse().ok().map(|id: GiftCodeId| id.journal()),
        TicketId::PREFIX => text.parse().ok().map(|id: TicketId| id.journal()),
        _ => None,
    }
}

/// Extracts the home region's tag from the text of an id that contains one: those of [`journal_in`], `cin_`,
/// `hal_` and `sft_`.
pub fn home_tag_in(text: &str) -> Option<[u8; 2]> {
    match text.split_once('_')?.0 {
        CinemaId::PREFIX => text.parse().ok().map(|id: CinemaId| id.home_tag()),
        HallId::PREFIX => text.parse().ok().map(|id: HallId| id.home_tag()),
        ShiftId::PREFIX => text.parse().ok().map(|id: ShiftId| id.home_tag()),
        _ => journal_in(text).map(|id| id.home_tag()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn eu() -> RegionName {
        "eu".parse().unwrap()
    }

    #[test]
    fn text_round_trips_and_sorts_by_time() {
        let show = ShowId::new(&eu());
        assert_eq!(show.to_string().parse::<ShowId>().unwrap(), show);
        assert!(show.is_home(&eu()));
        let at = |ms| Timestamp::from_millisecond(ms).unwrap();
        let older = ReservationId::new(show, at(1_700_000_000_000), u32::MAX);
        let newer = ReservationId::new(show, at(1_700_000_000_001), 0);
        assert!(older.to_string() < newer.to_string());
        assert_eq!(newer.created_at(), at(1_700_000_000_001));
        assert_eq!(newer.to_string().parse::<ReservationId>().unwrap().journal(), show.into());
        assert_eq!(ReservationId::of(show, &newer.own()), Some(newer));
        assert_eq!(ReservationId::of(show, &[0; 9]), None);
    }

    #[test]
    fn the_examples_in_the_api_document_are_valid_ids() {
        use utoipa::PartialSchema;
        let example = |schema: utoipa::openapi::RefOr<utoipa::openapi::Schema>| {
            serde_json::to_value(schema).unwrap()["examples"][0].as_str().unwrap().to_owned()
        };
        assert!(example(ShowId::schema()).parse::<ShowId>().unwrap().is_home(&eu()));
        assert!(example(TicketId::schema()).parse::<TicketId>().unwrap().show().is_home(&eu()));
        assert!(example(UserId::schema()).parse::<UserId>().is_ok());
    }

    #[test]
    fn ids_of_one_type_do_not_parse_as_another() {
        let show = ShowId::new(&eu());
        assert!(show.to_string().parse::<HallId>().is_err());
        assert!(show.to_string().replace("shw", "hal").parse::<HallId>().is_ok());
        for bad in ["", "shw_", "shw", "shw_0", "shw_zzzz", "SHW_00", "shw_é"] {
            assert!(bad.parse::<ShowId>().is_err(), "{bad}");
        }
        assert!(show.to_string().to_uppercase().replace("SHW", "shw").parse::<ShowId>().is_err());
    }

    #[test]
    fn the_id_of_a_journal_tells_its_kind_and_its_home() {
        let cinema = CinemaId::new(&eu());
        let date = Date::constant(2026, 12, 31);
        let (show, day, posters) = (ShowId::new(&eu()), cinema.day(date), RecordsId::posters(&eu()));
        for (id, kind) in [
            (JournalId::from(show), JournalKind::Show(show)),
            (cinema.book().into(), JournalKind::Book(cinema.book())),
            (day.into(), JournalKind::Day(day)),
            (cinema.records().into(), JournalKind::Records(cinema.records())),
            (posters.into(), JournalKind::Records(posters)),
        ] {
            assert_eq!((id.kind(), id.is_home(&eu())), (kind, true));
        }
        assert_eq!((day.date(), cinema.book().cinema()), (Some(date), cinema));
        assert_eq!((cinema.records().cinema(), posters.cinema()), (Some(cinema), None));
    }

    #[test]
    fn the_ids_of_journals_share_their_text_and_their_schema() {
        use utoipa::ToSchema;
        let book = CinemaId::new(&eu()).book();
        assert_eq!(book.to_string().parse(), Ok(JournalId::from(book)));
        assert_eq!([JournalId::name(), DayId::name(), HallId::name()], ["ShowId", "ShowId", "HallId"]);
    }

    #[test]
    fn journal_and_home_region_are_extracted_from_ids() {
        let show = ShowId::new(&eu());
        let ticket = TicketId::new(show, crate::clock::now(), 7);
        assert_eq!(journal_in(&ticket.to_string()), Some(show.into()));
        assert_eq!(home_tag_in(&ticket.to_string()), Some(eu().tag()));
        assert_eq!(home_tag_in(&HallId::new(&eu()).to_string()), Some(eu().tag()));
        assert_eq!(journal_in(&UserId::new().to_string()), None);
    }
}

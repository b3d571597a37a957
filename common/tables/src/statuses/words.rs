//! The words by which statuses and their columns are recognised. All are keys: folded, and without spaces.

pub const YES: &str = "yes y true 1 ja j wahr oui si";
pub const NO: &str = "no n false 0 nein falsch non";

pub const VALID: &str = "valid active activated enabled ok paid sold confirmed issued open unused unredeemed notredeemed \
    scheduled published onsale public complete completed booked attending checkedin notcheckedin placed purchased \
    approved fulfilled success successful succeeded captured settled fullypaid paidinfull freeorder complimentary \
    partiallyused partiallyredeemed gultig gueltig aktiv aktiviert bezahlt verkauft bestatigt offen geplant gebucht \
    abgeschlossen teileingelost teilweiseeingelost cash card creditcard paypal bar";

pub const VOID: &str = "canceled cancelled cancellation void voided refund refunded fullyrefunded chargeback blocked \
    expired inactive notactive deactivated disabled deleted revoked used redeemed fullyredeemed invalid lost stolen \
    notattending storniert storno erstattet gesperrt abgelaufen inaktiv deaktiviert geloscht eingelost entwertet \
    ungultig abgesagt";

/// In the name of a column of statuses.
pub const STATUS: &str = "status state zustand";
/// In the name of a column in which a yes or a date ends a row.
pub const ENDS: &str = "canceled cancelled cancellation cancel void voided refund refunded returned chargeback blocked \
    frozen suspended expired inactive deactivated deactivation disabled deleted revoked invalid lost \
    stolen test testmode testmodus storniert stornierung storno erstattet gesperrt sperre sperrdatum abgelaufen inaktiv \
    deaktiviert geloscht entwertet ungultig abgesagt";
/// Systems also say this of rows that are valid.
pub const MAY_END: &str = "locked archived closed";
/// In the name of a column in which a no ends a row.
pub const KEEPS: &str = "active activated enabled valid aktiv aktiviert gultig";
pub const PAID: &str = "paid bezahlt";
pub const MONEY: &str = "price amount total preis betrag";
pub const REMARK: &str = "note notes comment remark notiz bemerkung kommentar";
/// In a remark, these may end its row, unless it also has one of [`NEGATION`].
pub const REMARKED_END: &str = "stolen refunded voided chargeback gestohlen storniert erstattet";
pub const NEGATION: &str = "not no never cannot be if for replaces replacement nicht kein fur ersatz";

/// Beside these, such a word is about the row itself: `Order status`, `Is blocked`, `Disabled at`.
pub const OWN: &str = "is was at on am date datum time utc flag mode current fully order ticket attendee booking \
    reservation payment financial sale gift card voucher show session performance screening event bestell buchungs \
    zahlungs karten karte gutschein vorstellungs";
/// Beside these, it is about something else: `Delivery status`, `Last redeemed`, `Disabled access`.
pub const FOREIGN: &str = "check checkin scan delivery shipping fulfillment fulfilment print mail email sms marketing \
    newsletter consent member loyalty customer marital employment student vip tax sync kdm dcp policy deadline until bis \
    fee refundable cancellable cancelable unredeemed unlocked last zuletzt letzte access seats spaces parking versand \
    url link protection insurance cancelby caption";
pub const ADDRESS: &str = "city town zip postcode postal country street address";

//! S6: the read models equal the fold of the committed journal. Each table's rows of a journal are compared with
//! the state, column by column, so that superfluous and missing rows are found too.

use std::collections::BTreeMap;

use common::{JournalId, PaymentId, ReservationId, TicketId};
use domain::{
    Aggregate, Breakdown, JournalState, Line, Moment, Receipt, RefundTier, Reservation, ReservationStatus,
    Sales, SeatType, Show, TicketStatus, Waiver, WithId,
};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Map, Value, json};
use tokio_postgres::Transaction;

use super::breach::{BreachCollector, Rule};

/// The last entry that the read models include; 0 if there are none.
pub(super) async fn projected(
    snapshot: &Transaction<'_>,
    journal: JournalId,
) -> Result<i64, tokio_postgres::Error> {
    let select = "SELECT seq FROM projected WHERE show_id = $1";
    Ok(snapshot.query_opt(select, &[&journal.0]).await?.map_or(0, |row| row.get(0)))
}

/// Whether an earlier release wrote the journal's rows, which the service has yet to rebuild. A schema that was not migrated
/// has no revisions.
pub(super) async fn is_outdated(
    snapshot: &Transaction<'_>,
    journal: JournalId,
) -> Result<bool, tokio_postgres::Error> {
    let select = "SELECT FROM projected p WHERE show_id = $1 AND (to_jsonb(p)->>'revision')::smallint < $2";
    Ok(snapshot.query_opt(select, &[&journal.0, &common::version::READ_MODELS]).await?.is_some())
}

/// Compares the read models with the `tables` of the fold up to `seq`, their last entry.
pub(super) async fn compare(
    snapshot: &Transaction<'_>,
    journal: JournalId,
    seq: i64,
    tables: Tables,
    findings: &mut BreachCollector,
) -> Result<(), tokio_postgres::Error> {
    for (table, expected) in tables {
        let found = rows(snapshot, table, journal).await?;
        differences(table, &expected, &found, seq, findings);
    }
    Ok(())
}

type Table = BTreeMap<String, Map<String, Value>>;
pub(super) type Tables = Vec<(&'static str, Table)>;

/// The rows that the state requires, by table and id. `show` has its seats, and `listed` its row in `shows`.
pub(super) fn expected(state: &JournalState, show: Option<&Show>, listed: Option<&Show>) -> Tables {
    let id = state.id().0.to_string();
    let [free, held, sold, blocked] = show.map(Show::counts).unwrap_or_default();
    let projected = row(json!({ "free": free, "held": held, "sold": sold, "blocked": blocked }));
    let [reservations, payments, refunds] =
        state.sales().map(|sales| orders(sales, show)).unwrap_or_default();
    vec![
        ("projected", [(id.clone(), projected)].into()),
        ("shows", listed.map(|show| (id, listing(show))).into_iter().collect()),
        ("reservations", reservations),
        ("payments", payments),
        ("refunds", refunds),
        ("tickets", show.map(tickets).unwrap_or_default()),
        ("movements", movements(state)),
        ("used_cancellations", show.map(used_cancellations).unwrap_or_default()),
        ("waiting_entries", show.map(waiting_entries).unwrap_or_default()),
    ]
}

fn listing(state: &Show) -> Map<String, Value> {
    let facts = &state.plan.facts;
    row(json!({
        "cinema_id": facts.cinema.0, "hall_id": facts.hall.0, "movie_id": facts.movie.0,
        "starts_at": state.starts_at, "on_sale_at": state.on_sale_at, "status": state.status,
        "ends_at": facts.ends_at(state.starts_at), "currency": facts.currency,
        "visibility": facts.details.visibility, "cleaning_min": facts.details.cleaning_min,
    }))
}

/// Reservations, payments and refunds.
fn orders(state: &Sales, show: Option<&Show>) -> [Table; 3] {
    let reservations = state.reservations.values().map(|r| {
        let row = row(json!({
            "customer": r.customer.map(|customer| customer.0), "seller": r.seller().map(|seller| seller.0),
            "contact": r.contact, "details": r.details, "updated_at": r.updated_at.time(),
            "reference": r.reference, "status": r.status,
            "created_at": r.created_at.time(), "expires_at": r.expires_at.time(),
            "rest": rest(state, show, &r), "receipts": receipts(state, &r),
        }));
        (bytes(r.id.own()), row)
    });
    let payments = state.payments.values().map(|p| {
        let reservation = state.reservation_of(&p);
        let owner = reservation.customer.or(reservation.seller());
        let row = row(json!({
            "reservation": bytes(reservation.id.own()), "customer": owner.map(|owner| owner.0),
            "method": p.method, "status": p.status, "amount": p.rounded().amount, "refunded": p.rounded().refunded,
            "owed": p.rounded().owed, "rounding": p.rounded().rounding,
            "reason": p.failure(), "created_at": p.started_at.time(),
            "settled_at": p.settled_at.map(Moment::time), "dispute": p.dispute_status(),
            "updated_at": p.updated_at.time(),
        }));
        (bytes(p.id.own()), row)
    });
    let refunds = state.refunds.values().map(|r| {
        let row = row(json!({
            "payment": bytes(state.payment_of(&r).id.own()), "status": r.status, "amount": r.amount,
            "created_at": r.at.time(),
        }));
        (bytes(r.id.own()), row)
    });
    [reservations.collect(), payments.collect(), refunds.collect()]
}

fn tickets(state: &Show) -> Table {
    let tickets = state.sales.reservations.values().flat_map(|r| {
        r.tickets().map(move |t| {
            let row = row(json!({
                "reservation": bytes(r.id.own()), "seat": state.plan.place(t.seat).name, "status": t.status,
            }));
            (bytes(t.id.own()), row)
        })
    });
    tickets.collect()
}

fn movements(state: &JournalState) -> Table {
    let cinema = state.cinema().map(|cinema| cinema.0);
    let currency = state.sales().map(|sales| sales.heading.currency);
    let money = state.movements(0).into_iter().map(|m| {
        let row = row(json!({
            "cinema_id": cinema, "at": m.at, "kind": m.kind, "channel": m.channel,
            "amount": m.amount.amount, "currency": m.amount.currency, "method": m.method, "paid_with": m.paid_with,
            "payment": m.payment.map(|id| bytes(id.own())), "reference": m.reference,
            "cashier": m.cashier.map(|cashier| cashier.0), "rounding": m.rounding, "quantity": null,
            "book": m.book.map(|book| book.0),
        }));
        (format!("{}/0", m.number), row)
    });
    let lines = state.sales().into_iter().flat_map(|sales| sales.line_movements(0)).map(|l| {
        let row = row(json!({
            "cinema_id": cinema, "at": l.at, "kind": l.kind, "channel": l.channel,
            "amount": l.gross, "currency": currency, "code": l.code, "tax_name": l.tax_name,
            "tax_ppm": l.tax_ppm, "quantity": l.quantity, "tax": l.tax, "taxable": l.taxable,
            "paid_with": null, "cashier": null,
        }));
        (format!("{}/{}", l.receipt, l.part), row)
    });
    money.chain(lines).collect()
}

fn waiting_entries(state: &Show) -> Table {
    let rows = (1_u32..).zip(state.waiting.queue()).map(|(place, entry)| {
        let domain::waiting::Application { customer, wish, .. } = entry.application;
        let row = row(json!({
            "customer": customer.0, "seats": wish.seats, "wheelchair": wish.wheelchair, "joined_at": entry.joined_at,
        }));
        (place.to_string(), row)
    });
    rows.collect()
}

fn used_cancellations(state: &Show) -> Table {
    let (facts, mut table) = (&state.plan.facts, Table::new());
    for r in state.sales.reservations.values() {
        for (number, used) in state.used_cancellations(&r).into_iter().enumerate() {
            let seats: Vec<&str> = used.seats.iter().map(|seat| state.plan.place(*seat).name).collect();
            let row = row(json!({
                "cinema_id": facts.cinema.0, "at": used.at, "cashier": used.by.0, "reference": r.reference,
                "tickets": seats.len(), "seats": seats.join(", "), "refunded": used.refunded,
                "currency": facts.currency,
            }));
            table.insert(format!("{}/{number}", bytes(r.id.own())), row);
        }
    }
    table
}

/// The lines of a reservation's receipts, as the projection stores them.
fn receipts(sales: &Sales, reservation: &Reservation) -> Option<String> {
    let mut rows = Vec::new();
    for Receipt { number, kind, at, breakdown, .. } in sales.receipts_of(reservation) {
        for l in breakdown.lines {
            rows.push((number, kind, at, l.kind, l.code, l.tax_ppm, l.quantity, l.discount, l.gross, l.tax));
        }
    }
    (!rows.is_empty()).then(|| serde_json::to_string(&rows).expect("plain data"))
}

/// The data of a reservation that has no column of its own, under the short names of the projection.
#[derive(Serialize)]
struct Rest<'a> {
    /// Seats: name, type, category, price in minor units.
    s: Vec<(&'a str, SeatType, &'a str, i64)>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    p: Vec<PaymentId>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    t: Vec<(TicketId, &'a str, TicketStatus)>,
    #[serde(skip_serializing_if = "<[Waiver]>::is_empty")]
    w: &'a [Waiver],
    /// The tickets of visitors who left and may enter again.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    o: Vec<TicketId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    b: Option<Breakdown>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tiers: Option<&'a [RefundTier]>,
    /// When food and drink were handed out.
    #[serde(skip_serializing_if = "Option::is_none")]
    h: Option<Timestamp>,
    /// The amount due of a held reservation, if it is not the total.
    #[serde(skip_serializing_if = "Option::is_none")]
    due: Option<i64>,
    /// For a payment at the counter.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    kept: bool,
    /// The reservations before and after an exchange.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<ReservationId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<ReservationId>,
    /// Present if another system sold the tickets: their barcodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    i: Option<Vec<(TicketId, &'a str)>>,
}

fn rest(sales: &Sales, show: Option<&Show>, reservation: &WithId<'_, Reservation>) -> String {
    let place = |seat: u32| show.map(|show| show.plan.place(seat));
    let lines = if reservation.seats.is_empty() { &reservation.given_up } else { &reservation.seats };
    let seat = |line: &Line| {
        place(line.seat).map(|place| (place.name, place.kind, sales.category(line.category), line.amount))
    };
    let has_discount = reservation.seats.iter().chain(&reservation.given_up).any(|line| line.discount != 0);
    let (is_held, due) = (reservation.status == ReservationStatus::Reserved, sales.due_minor(reservation));
    let rest = Rest {
        s: lines.iter().filter_map(seat).collect(),
        p: sales.payments_of(reservation).map(|payment| payment.id).collect(),
        t: reservation.tickets().filter_map(|t| Some((t.id, place(t.seat)?.name, t.status))).collect(),
        w: &reservation.waivers,
        i: reservation.is_imported().then(|| {
            reservation.tickets().filter_map(|t| Some((t.id, show?.barcode_of(&t)?.as_str()))).collect()
        }),
        o: reservation.tickets().filter(|t| t.is_outside()).map(|t| t.id).collect(),
        b: (reservation.order.is_some() || has_discount).then(|| sales.breakdown(reservation)),
        tiers: reservation.terms().and_then(|terms| terms.refund_tiers.as_deref()),
        h: reservation.order.as_ref().and_then(|order| order.handed_out_at),
        due: (is_held && due != reservation.total_minor()).then_some(due),
        kept: reservation.pays_at_counter,
        from: sales.trade_in(reservation).map(|old| old.reservation),
        to: sales.successor(reservation),
    };
    serde_json::to_string(&rest).expect("plain data")
}

/// Bytes in Postgres's text format.
fn bytes(own: [u8; 10]) -> String {
    format!("\\x{}", data_encoding::HEXLOWER.encode(&own))
}

fn row(value: Value) -> Map<String, Value> {
    match value {
        Value::Object(row) => row,
        other => unreachable!("{other} is written as an object above"),
    }
}

/// What public lists and the bookings of halls read from a show's view, with the defaults for earlier releases' rows.
const OF_VIEW: &str = "|| jsonb_build_object('visibility', coalesce(view->>'visibility', 'public'),
                                            'cleaning_min', coalesce((view->>'cleaning_min')::int, 20))";

async fn rows(
    snapshot: &Transaction<'_>,
    table: &str,
    journal: JournalId,
) -> Result<Table, tokio_postgres::Error> {
    let (column, key) = match table {
        "shows" => ("id", "id::text"),
        "projected" => ("show_id", "show_id::text"),
        "movements" => ("show_id", "number || '/' || part"),
        "used_cancellations" => ("show_id", "own::text || '/' || number"),
        "waiting_entries" => ("show_id", "place::text"),
        _ => ("show_id", "own::text"),
    };
    let of_view = if table == "shows" { OF_VIEW } else { "" };
    let select = format!("SELECT {key}, to_jsonb(t) {of_view} FROM {table} t WHERE {column} = $1");
    let rows = snapshot.query(&select, &[&journal.0]).await?;
    Ok(rows.iter().map(|row| (row.get(0), self::row(row.get(1)))).collect())
}

fn differences(table: &str, expected: &Table, found: &Table, seq: i64, findings: &mut BreachCollector) {
    for (id, row) in expected {
        let Some(there) = found.get(id) else {
            findings.add(seq, Rule::ReadModel, format!("{table}: {id} is missing"));
            continue;
        };
        for (column, value) in row {
            if !same(column, value, there.get(column)) {
                let is = there.get(column).unwrap_or(&Value::Null);
                findings.add(seq, Rule::ReadModel, format!("{table}: {id}.{column} is {is}, not {value}"));
            }
        }
    }
    for id in found.keys().filter(|id| !expected.contains_key(*id)) {
        findings.add(seq, Rule::ReadModel, format!("{table}: {id} is not in the journal"));
    }
}

/// Compares times to the microsecond, which is the precision of Postgres.
fn same(column: &str, expected: &Value, found: Option<&Value>) -> bool {
    let found = found.unwrap_or(&Value::Null);
    let time = |value: &Value| value.as_str().and_then(|text| text.parse::<Timestamp>().ok());
    match (time(expected), time(found)) {
        // Rows that an older program wrote have the time of writing.
        (Some(a), Some(b)) if column == "updated_at" => a <= b,
        (Some(a), Some(b)) => a.as_microsecond().abs_diff(b.as_microsecond()) <= 1,
        _ => expected == found,
    }
}

//! The statements that write the read models. First each show's position is claimed, then all rows are written in
//! bulk.

use std::collections::HashSet;

use common::ShowId;
use common::version::READ_MODELS;
use deadpool_postgres::Transaction;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::movements::MovementRows;
use super::rows::Rows;
use super::table::{Table, name};
use super::waiting::WaitingRows;
use crate::outputs::notices::{self, Notice};
use crate::runtime::audit::{self, Line};

/// Claims a show's position if it is still the expected one. Otherwise another projector of the region has advanced
/// it, and the rows prepared for this show are discarded. Rows that stay keep the show at their revision.
const MOVE_ON: &str = "
UPDATE projected p SET seq = b.upto, free = b.free, held = b.held, sold = b.sold, blocked = b.blocked,
                       attend_at = b.attend_at, stated_at_seq = b.upto,
                       stated_revision = CASE WHEN b.is_whole THEN $10::smallint ELSE least(p.revision, $10) END
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::int[], $5::int[], $6::int[], $7::int[], $8::timestamptz[],
              $9::boolean[])
    AS b (show_id, before, upto, free, held, sold, blocked, attend_at, is_whole)
 WHERE p.show_id = b.show_id AND p.seq = b.before
RETURNING p.show_id";

const BEGIN: &str = "
INSERT INTO projected (show_id, seq, free, held, sold, blocked, attend_at, stated_at_seq, stated_revision)
SELECT b.show_id, b.upto, b.free, b.held, b.sold, b.blocked, b.attend_at, b.upto, $10::smallint
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::int[], $5::int[], $6::int[], $7::int[], $8::timestamptz[],
              $9::boolean[])
    AS b (show_id, before, upto, free, held, sold, blocked, attend_at, is_whole)
    ON CONFLICT DO NOTHING RETURNING show_id";

const SHOW: &str = "
INSERT INTO shows (id, cinema_id, hall_id, movie_id, starts_at, ends_at, on_sale_at, status, home, currency, view)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
ON CONFLICT (id) DO UPDATE SET hall_id = excluded.hall_id, movie_id = excluded.movie_id,
    starts_at = excluded.starts_at, ends_at = excluded.ends_at,
    on_sale_at = excluded.on_sale_at, status = excluded.status, view = excluded.view";

impl Rows {
    /// Writes everything in the caller's transaction. Returns the shows whose positions were claimed; only their rows
    /// are written.
    pub async fn write(&mut self, transaction: &Transaction<'_>) -> anyhow::Result<HashSet<ShowId>> {
        let claimed = self.claim(transaction).await?;
        if claimed.len() < self.positions.len() {
            self.retain(|show| claimed.contains(&show));
        }
        if !self.whole.is_empty() {
            let shows: Vec<Uuid> = self.whole.iter().map(|show| show.0).collect();
            for table in ["reservations", "payments", "refunds", "tickets", "movements", "used_cancellations"]
            {
                let delete = format!("DELETE FROM {table} WHERE show_id = ANY($1)");
                transaction.execute(&transaction.prepare_cached(&delete).await?, &[&shows]).await?;
            }
        }
        self.write_shows(transaction).await?;
        for table in self.tables() {
            table.write(transaction).await?;
        }
        self.used_cancellations_table().write(transaction).await?;
        WaitingRows::write(&self.waiting_lists, transaction).await?;
        let audit_lines: Vec<Line> =
            std::mem::take(&mut self.audit_lines).into_iter().map(|(_, line)| line).collect();
        audit::put(transaction, &audit_lines).await?;
        let notices: Vec<Notice> =
            std::mem::take(&mut self.notices).into_iter().map(|(_, notice)| notice).collect();
        notices::put(transaction, &notices).await?;
        let events = std::mem::take(&mut self.events).into_iter().map(|(_, event)| event).collect();
        crate::outputs::events::put(transaction, events).await?;
        Ok(claimed)
    }

    fn tables(&self) -> [Table; 5] {
        // All rows of these shows have just been deleted.
        let whole: HashSet<ShowId> = self.whole.iter().copied().collect();
        let mut reservations = Table::new(
            "reservations",
            "show_id, own, customer, seller, contact, details, reference, status, created_at, updated_at, \
             expires_at, rest, receipts",
        );
        for row in &self.reservations {
            reservations.row(row.id.show(), row.id.own(), row.is_new);
            for account in [&row.customer, &row.seller] {
                reservations.optional(account.as_ref().map(|account| &account.0.as_bytes()[..]));
            }
            reservations.optional(row.contact.as_ref().map(String::as_bytes));
            reservations.optional(row.details.as_ref().map(String::as_bytes));
            reservations.bytes(row.reference.as_bytes());
            reservations.name(row.status);
            reservations.time(row.created_at);
            reservations.time(row.updated_at);
            reservations.time(row.expires_at);
            reservations.bytes(row.rest.as_bytes());
            reservations.optional(row.receipts.as_ref().map(String::as_bytes));
        }
        let mut payments = Table::new(
            "payments",
            "show_id, own, reservation, customer, method, status, amount, rounding, refunded, owed, dispute, \
             reason, created_at, updated_at, settled_at",
        );
        for row in &self.payments {
            payments.row(row.id.show(), row.id.own(), row.is_new);
            payments.bytes(&row.reservation.own());
            payments.optional(row.customer.as_ref().map(|customer| &customer.0.as_bytes()[..]));
            payments.name(row.method);
            payments.name(row.status);
            payments.bytes(&row.amount.to_be_bytes());
            payments.bytes(&row.rounding.to_be_bytes());
            payments.bytes(&row.refunded.to_be_bytes());
            payments.bytes(&row.owed.to_be_bytes());
            payments.optional_name(row.dispute);
            payments.optional(row.reason.as_ref().map(String::as_bytes));
            payments.time(row.created_at);
            payments.time(row.updated_at);
            match row.settled_at {
                Some(at) => payments.time(at),
                None => payments.optional(None),
            }
        }
        let mut refunds = Table::new("refunds", "show_id, own, payment, status, amount, created_at");
        for row in &self.refunds {
            refunds.row(row.id.show(), row.id.own(), whole.contains(&row.id.show()));
            refunds.bytes(&row.payment.own());
            refunds.name(row.status);
            refunds.bytes(&row.amount.to_be_bytes());
            refunds.time(row.created_at);
        }
        let mut tickets = Table::new("tickets", "show_id, own, reservation, seat, status");
        for row in &self.tickets {
            tickets.row(row.id.show(), row.id.own(), row.is_new);
            tickets.bytes(&row.reservation.own());
            tickets.bytes(row.seat.as_bytes());
            tickets.name(row.status);
        }
        [reservations, payments, refunds, tickets, MovementRows::table(&self.movements)]
    }

    fn used_cancellations_table(&self) -> Table {
        let columns =
            "show_id, own, number, cinema_id, at, cashier, reference, tickets, seats, refunded, currency";
        let mut table = Table::new("used_cancellations", columns);
        for row in &self.used_cancellations {
            table.row(row.reservation.show(), row.reservation.own(), false);
            table.bytes(&row.number.to_be_bytes());
            table.bytes(row.cinema.0.as_bytes());
            table.time(row.at);
            table.bytes(row.cashier.0.as_bytes());
            table.bytes(row.reference.as_bytes());
            table.bytes(&(row.seats.len() as u64).to_be_bytes());
            table.bytes(row.seats.join(", ").as_bytes());
            table.bytes(&row.refunded.amount.to_be_bytes());
            table.bytes(row.refunded.currency.as_str().as_bytes());
        }
        table
    }

    /// Advances the positions of the shows that are still at the expected position. Returns these shows.
    async fn claim(&self, transaction: &Transaction<'_>) -> anyhow::Result<HashSet<ShowId>> {
        let mut claimed = HashSet::with_capacity(self.positions.len());
        for (statement, first) in [(MOVE_ON, false), (BEGIN, true)] {
            let of: Vec<_> = self.positions.iter().filter(|p| (p.before == 0) == first).collect();
            if of.is_empty() {
                continue;
            }
            let shows: Vec<Uuid> = of.iter().map(|p| p.show.0).collect();
            let before = of.iter().map(|p| i64::try_from(p.before)).collect::<Result<Vec<i64>, _>>()?;
            let upto = of.iter().map(|p| i64::try_from(p.upto)).collect::<Result<Vec<i64>, _>>()?;
            let [free, held, sold, blocked] =
                [0, 1, 2, 3].map(|n: usize| of.iter().map(|p| p.counts[n]).collect::<Vec<i32>>());
            let attend_at: Vec<_> = of.iter().map(|p| p.attend_at).collect();
            let is_whole: Vec<bool> = of.iter().map(|p| p.is_whole).collect();
            let statement = transaction.prepare_cached(statement).await?;
            let params: [&(dyn ToSql + Sync); 10] =
                [&shows, &before, &upto, &free, &held, &sold, &blocked, &attend_at, &is_whole, &READ_MODELS];
            let rows = transaction.query(&statement, &params).await?;
            claimed.extend(rows.iter().map(|row| ShowId(row.get(0))));
        }
        Ok(claimed)
    }

    async fn write_shows(&self, transaction: &Transaction<'_>) -> anyhow::Result<()> {
        if self.shows.is_empty() {
            return Ok(());
        }
        let statement = transaction.prepare_cached(SHOW).await?;
        for row in &self.shows {
            let show = &row.view;
            let (cinema, hall, movie) = (show.cinema_id.0, show.hall_id.0, show.movie_id.0);
            let params: [&(dyn ToSql + Sync); 11] = [
                &show.id.0,
                &cinema,
                &hall,
                &movie,
                &show.starts_at,
                &row.ends_at,
                &show.on_sale_at,
                &name(show.status),
                &show.region.as_str(),
                &row.currency,
                &row.json,
            ];
            transaction.execute(&statement, &params).await?;
        }
        Ok(())
    }
}

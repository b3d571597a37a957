//! Gives movements to the shows that were archived without any. Their journals are gone, and so are their refunds, but
//! the lines of their receipts remain. So they stay in the sales and in the distributor's return.

use uuid::Uuid;

use crate::back_office::rebuild::{ARCHIVED, BATCH_SHOWS, MOVEMENTS};
use crate::runtime::app::App;

const CLAIM: &str = "
UPDATE projected SET stated_revision = $1, stated_at_seq = seq
 WHERE revision < $1 AND show_id IN (SELECT show_id FROM projected JOIN show_head USING (show_id)
                                      WHERE revision < $1 AND promised_epoch = $2 LIMIT $3)
RETURNING show_id";

const COPY_LINES: &str = "
INSERT INTO movements (show_id, cinema_id, at, amount, number, part, kind, currency, code, tax_ppm, quantity, tax, taxable)
SELECT s.id, s.cinema_id, l.issued_at, l.gross, l.number, row_number() OVER (PARTITION BY s.id, l.number), l.kind,
       s.currency, l.code, l.tax_ppm, l.quantity, l.tax, l.net
  FROM receipt_lines l JOIN shows s ON s.id = l.show_id
 WHERE l.show_id = ANY ($1)";

/// Converts one batch. Returns whether it found a show.
pub async fn convert_some(app: &App) -> anyhow::Result<bool> {
    let mut client = app.pool.get().await?;
    let transaction = client.transaction().await?;
    let rows = transaction.query(CLAIM, &[&MOVEMENTS, &ARCHIVED, &BATCH_SHOWS]).await?;
    let shows: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
    if shows.is_empty() {
        return Ok(false);
    }
    // A show that processes of two releases have projected has only some of its movements.
    transaction.execute("DELETE FROM movements WHERE show_id = ANY ($1)", &[&shows]).await?;
    transaction.execute(COPY_LINES, &[&shows]).await?;
    transaction.commit().await?;
    Ok(true)
}

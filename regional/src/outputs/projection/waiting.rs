//! The rows of waiting lists. A changed list is written anew, because most changes move all places.

use common::ShowId;
use deadpool_postgres::Transaction;
use domain::Show;
use domain::waiting::Entry;

use super::table::Table;

pub(super) struct WaitingRows {
    pub show: ShowId,
    queue: Vec<Entry>,
}

impl WaitingRows {
    pub fn of(show: &Show) -> Self {
        Self { show: show.id(), queue: show.waiting.queue().cloned().collect() }
    }

    pub async fn write(lists: &[Self], transaction: &Transaction<'_>) -> anyhow::Result<()> {
        if lists.is_empty() {
            return Ok(());
        }
        let shows: Vec<_> = lists.iter().map(|list| list.show.0).collect();
        let delete =
            transaction.prepare_cached("DELETE FROM waiting_entries WHERE show_id = ANY($1)").await?;
        transaction.execute(&delete, &[&shows]).await?;
        let mut table =
            Table::new("waiting_entries", "show_id, place, customer, seats, wheelchair, joined_at");
        for list in lists {
            for (place, Entry { application, joined_at, .. }) in (1_i32..).zip(&list.queue) {
                table.new_row(list.show);
                table.bytes(&place.to_be_bytes());
                table.bytes(application.customer.0.as_bytes());
                table.bytes(&i16::from(application.wish.seats).to_be_bytes());
                table.bytes(&[u8::from(application.wish.wheelchair)]);
                table.time(*joined_at);
            }
        }
        table.write(transaction).await
    }
}

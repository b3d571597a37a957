//! Writes many rows of one table at once.

use std::pin::pin;

use bytes::{BufMut, Bytes, BytesMut};
use common::ShowId;
use deadpool_postgres::Transaction;
use futures::SinkExt;
use jiff::Timestamp;
use serde::Serialize;
use uuid::Uuid;

/// The name of an enum's value in the tables, which is the same as in the API.
pub fn name(value: impl Serialize) -> String {
    let value = serde_json::to_value(value).expect("plain data");
    value.as_str().expect("a name").to_owned()
}

/// Rows to be written to a table, in the binary format of `COPY`: the number of fields for each row, the length and
/// the bytes for each field. <https://www.postgresql.org/docs/15/sql-copy.html>
pub struct Table {
    name: &'static str,
    columns: &'static str,
    fields: i16,
    rows: BytesMut,
    /// Rows that may exist already.
    old: (Vec<Uuid>, Vec<Vec<u8>>),
}

/// Unix time of 2000-01-01, from which Postgres counts.
const EPOCH_MICROS: i64 = 946_684_800_000_000;

impl Table {
    pub fn new(name: &'static str, columns: &'static str) -> Self {
        let fields = i16::try_from(columns.split(',').count()).expect("few columns");
        Self { name, columns, fields, rows: BytesMut::new(), old: Default::default() }
    }

    /// Begins a row whose key is the show and `own`. `is_new`: the table does not contain the row yet.
    pub fn row(&mut self, show: ShowId, own: [u8; 10], is_new: bool) {
        if !is_new {
            self.old.0.push(show.0);
            self.old.1.push(own.to_vec());
        }
        self.new_row(show);
        self.bytes(&own);
    }

    /// Begins a row that the table does not contain, with its first field.
    pub fn new_row(&mut self, show: ShowId) {
        if self.rows.is_empty() {
            self.rows.put_slice(b"PGCOPY\n\xff\r\n\0");
            self.rows.put_i64(0);
        }
        self.rows.put_i16(self.fields);
        self.bytes(show.0.as_bytes());
    }

    pub fn bytes(&mut self, value: &[u8]) {
        self.rows.put_i32(i32::try_from(value.len()).expect("a field is short"));
        self.rows.put_slice(value);
    }

    pub fn optional(&mut self, value: Option<&[u8]>) {
        match value {
            Some(value) => self.bytes(value),
            None => self.rows.put_i32(-1),
        }
    }

    pub fn name(&mut self, value: impl Serialize) {
        self.bytes(name(value).as_bytes());
    }

    pub fn optional_name(&mut self, value: Option<impl Serialize>) {
        self.optional(value.map(name).as_ref().map(String::as_bytes));
    }

    pub fn time(&mut self, at: Timestamp) {
        self.bytes(&(at.as_microsecond() - EPOCH_MICROS).to_be_bytes());
    }

    pub async fn write(mut self, transaction: &Transaction<'_>) -> anyhow::Result<()> {
        if self.rows.is_empty() {
            return Ok(());
        }
        self.rows.put_i16(-1);
        let (shows, own) = &self.old;
        if !shows.is_empty() {
            let delete = format!(
                "DELETE FROM {} t USING unnest($1::uuid[], $2::bytea[]) AS b (show_id, own)
                  WHERE t.show_id = b.show_id AND t.own = b.own",
                self.name
            );
            let delete = transaction.prepare_cached(&delete).await?;
            transaction.execute(&delete, &[shows, own]).await?;
        }
        let copy = format!("COPY {} ({}) FROM STDIN (FORMAT binary)", self.name, self.columns);
        let copy = transaction.prepare_cached(&copy).await?;
        let mut sink = pin!(transaction.copy_in::<_, Bytes>(&copy).await?);
        sink.send(self.rows.freeze()).await?;
        sink.finish().await?;
        Ok(())
    }
}

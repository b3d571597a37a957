//! Writes many rows of one table at once.

use std::pin::pin;

use bytes::{BufMut, Bytes, BytesMut};
use common::JournalId;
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

/// The name of a table, and the columns that are written. The first is the journal's id.
pub type Table = (&'static str, &'static str);

/// The rows of one journal in one table, in the binary format of `COPY`: the number of fields for each row, the length and
/// the bytes for each field. <https://www.postgresql.org/docs/15/sql-copy.html>
pub struct Rows {
    table: Table,
    fields: i16,
    journal: JournalId,
    pub count: usize,
    data: BytesMut,
    /// The keys of rows that may exist already.
    old: Vec<[u8; 10]>,
}

/// Unix time of 2000-01-01, from which Postgres counts.
const EPOCH_MICROS: i64 = 946_684_800_000_000;

impl Rows {
    pub fn new(table: Table, journal: JournalId) -> Self {
        let fields = i16::try_from(table.1.split(',').count()).expect("few columns");
        Self { table, fields, journal, count: 0, data: BytesMut::new(), old: Vec::new() }
    }

    /// Begins a row whose key is the journal and `own`. `is_new`: the table does not contain the row yet.
    pub fn row(&mut self, own: [u8; 10], is_new: bool) -> &mut Self {
        self.old.extend((!is_new).then_some(own));
        self.new_row().bytes(own)
    }

    /// Begins a row that the table does not contain.
    pub fn new_row(&mut self) -> &mut Self {
        self.count += 1;
        self.data.put_i16(self.fields);
        self.bytes(self.journal.0)
    }

    pub fn bytes(&mut self, value: impl AsRef<[u8]>) -> &mut Self {
        self.data.put_i32(i32::try_from(value.as_ref().len()).expect("a field is short"));
        self.data.put_slice(value.as_ref());
        self
    }

    pub fn nulls(&mut self, count: usize) -> &mut Self {
        (0..count).for_each(|_| self.data.put_i32(-1));
        self
    }

    pub fn optional(&mut self, value: Option<impl AsRef<[u8]>>) -> &mut Self {
        match value {
            Some(value) => self.bytes(value),
            None => self.nulls(1),
        }
    }

    pub fn bigint(&mut self, value: i64) -> &mut Self {
        self.bytes(value.to_be_bytes())
    }

    pub fn time(&mut self, at: impl Into<Option<Timestamp>>) -> &mut Self {
        self.optional(at.into().map(|at| (at.as_microsecond() - EPOCH_MICROS).to_be_bytes()))
    }
}

/// Writes the rows that several journals have for the same table.
pub async fn write(transaction: &Transaction<'_>, all: Vec<&Rows>) -> anyhow::Result<()> {
    let Some(Rows { table: (name, columns), .. }) = all.iter().find(|rows| rows.count > 0) else {
        return Ok(());
    };
    let (mut journals, mut own): (Vec<Uuid>, Vec<&[u8]>) = Default::default();
    let mut data = BytesMut::from(&b"PGCOPY\n\xff\r\n\0"[..]);
    data.put_i64(0);
    for rows in &all {
        data.put_slice(&rows.data);
        own.extend(rows.old.iter().map(|own| &own[..]));
        journals.resize(own.len(), rows.journal.0);
    }
    data.put_i16(-1);
    if !own.is_empty() {
        let delete = format!(
            "DELETE FROM {name} t USING unnest($1::uuid[], $2::bytea[]) AS b (show_id, own)
              WHERE t.show_id = b.show_id AND t.own = b.own"
        );
        transaction.execute(&transaction.prepare_cached(&delete).await?, &[&journals, &own]).await?;
    }
    let copy = format!("COPY {name} ({columns}) FROM STDIN (FORMAT binary)");
    let copy = transaction.prepare_cached(&copy).await?;
    let mut sink = pin!(transaction.copy_in::<_, Bytes>(&copy).await?);
    sink.send(data.freeze()).await?;
    sink.finish().await?;
    Ok(())
}

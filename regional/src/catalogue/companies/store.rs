//! The table `companies`.

use common::CompanyId;
use common::proto::feed::{self, CompanySet};
use deadpool_postgres::{GenericClient, Transaction};
use tokio_postgres::Error;
use uuid::Uuid;

use crate::runtime::sql;

pub async fn name(db: &impl GenericClient, id: CompanyId) -> Result<Option<String>, Error> {
    let rows = sql::cached(db, "SELECT name FROM companies WHERE id = $1", &[&id.0]).await?;
    Ok(rows.first().map(|row| row.get(0)))
}

/// Stores the set, unless another process of the region has stored this or a later one. Leaves out a company with an
/// invalid id, which must not stop the feed.
pub async fn put(transaction: &Transaction<'_>, set: &CompanySet) -> Result<(), Error> {
    let advance = "UPDATE feed_state SET companies_version = $1 WHERE companies_version < $1";
    if transaction.execute(advance, &[&set.version]).await? == 0 {
        return Ok(());
    }
    let (ids, valid): (Vec<Uuid>, Vec<&feed::Company>) = set
        .companies
        .iter()
        .filter_map(|company| Some((company.company_id.parse::<CompanyId>().ok()?.0, company)))
        .unzip();
    let column = |field: fn(&feed::Company) -> Option<&str>| Vec::from_iter(valid.iter().map(|c| field(c)));
    let (names, legal_names) = (column(|c| Some(c.name.as_str())), column(|c| c.legal_name.as_deref()));
    let (addresses, tax_numbers) = (column(|c| c.address.as_deref()), column(|c| c.tax_number.as_deref()));
    let emails = column(|c| c.contact_email.as_deref());
    let upsert = "INSERT INTO companies AS c (id, name, legal_name, address, tax_number, contact_email)
                  SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[])
                  ON CONFLICT (id) DO UPDATE SET
                      name = excluded.name, legal_name = excluded.legal_name, address = excluded.address,
                      tax_number = excluded.tax_number, contact_email = excluded.contact_email
                  WHERE c IS DISTINCT FROM excluded";
    transaction.execute(upsert, &[&ids, &names, &legal_names, &addresses, &tax_numbers, &emails]).await?;
    Ok(())
}

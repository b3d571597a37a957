//! The present names of those who appear in audit lines. The log itself has only ids, so a name ends with its account.

use std::collections::HashMap;

use common::{CompanyId, InvitationId, MovieId, UserId};
use deadpool_postgres::GenericClient;
use uuid::Uuid;

use super::AuditLine;
use crate::runtime::db;
use crate::runtime::fault::Result;

const NAMES: &str = "
SELECT id, name FROM users WHERE id = ANY ($1) AND name <> ''
UNION ALL SELECT id, name FROM api_keys WHERE id = ANY ($1)
UNION ALL SELECT id, name FROM companies WHERE id = ANY ($1)
UNION ALL SELECT id, title FROM movies WHERE id = ANY ($1)
UNION ALL SELECT id, email FROM invitations WHERE id = ANY ($1)";

fn id_in(target: &str) -> Option<Uuid> {
    match target.split_once('_')?.0 {
        UserId::PREFIX => target.parse().ok().map(|id: UserId| id.0),
        CompanyId::PREFIX => target.parse().ok().map(|id: CompanyId| id.0),
        MovieId::PREFIX => target.parse().ok().map(|id: MovieId| id.0),
        InvitationId::PREFIX => target.parse().ok().map(|id: InvitationId| id.0),
        _ => None,
    }
}

/// Lines without a company can be about customers. They get names only for a caller who `may_read_accounts`.
pub async fn fill(db: &impl GenericClient, lines: &mut [AuditLine], may_read_accounts: bool) -> Result<()> {
    let ids = |line: &AuditLine| [line.actor.map(|actor| actor.0), id_in(&line.target)];
    let wanted: Vec<Uuid> = lines.iter().flat_map(ids).flatten().collect();
    let rows = db::rows(db, NAMES, &[&wanted]).await?;
    let names: HashMap<Uuid, String> = rows.iter().map(|row| (row.get(0), row.get(1))).collect();
    for line in lines.iter_mut().filter(|line| may_read_accounts || line.company_id.is_some()) {
        [line.actor_name, line.target_name] = ids(line).map(|id| names.get(&id?).cloned());
    }
    Ok(())
}

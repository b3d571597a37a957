//! Receives audit lines from regions over gRPC (`common/proto/audit.proto`). Delivery is at least once; each
//! line has its own id, so it is stored once. The caller must prove that it is a process of the region it
//! names. A region also sends lines about shows of other regions, since it replicates their journals.

use common::proto::audit::audit_log_server::AuditLog;
use common::proto::audit::{Line, TellReply, TellRequest};
use common::{AuditId, CinemaId, CompanyId, RegionName, UserId};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use serde_json::Value;
use tonic::{Request, Response, Status};
use uuid::Uuid;

use crate::access::alerts;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;
use crate::runtime::grpc::Server;
use crate::runtime::metrics::METRICS;

const MAX_LINES: usize = 1_000;
const MAX_NAME_BYTES: usize = 200;
const MAX_JSON_BYTES: usize = 1 << 20;

#[tonic::async_trait]
impl AuditLog for Server {
    async fn tell(&self, request: Request<TellRequest>) -> Result<Response<TellReply>, Status> {
        let TellRequest { teller: region, lines } = self.authenticate(request, |request| &request.teller)?;
        if lines.len() > MAX_LINES {
            return Err(Status::invalid_argument("too many lines in one request"));
        }
        let (mut valid, mut refused) = (Vec::with_capacity(lines.len()), Vec::new());
        for line in lines {
            let id = line.id.clone();
            match RegionLine::parse(line) {
                Some(line) => valid.push(line),
                None => {
                    tracing::error!(%region, id, "refused an invalid audit line from a region");
                    refused.push(id);
                }
            }
        }
        let new = write(&self.app, &valid).await?;
        let count = |result: &str, lines: usize| {
            METRICS.audit_lines.with_label_values(&[result]).inc_by(lines as u64);
        };
        count("new", new);
        count("known", valid.len() - new);
        count("refused", refused.len());
        Ok(Response::new(TellReply { refused }))
    }
}

/// A validated audit line of a region.
struct RegionLine {
    id: AuditId,
    at: Timestamp,
    actor: Option<UserId>,
    action: String,
    target: String,
    before: Option<Value>,
    after: Option<Value>,
    address: String,
    region: RegionName,
    /// The cinema, its company, and the names of what the line is about.
    place: Option<(CinemaId, CompanyId, Option<Value>)>,
}

impl RegionLine {
    fn parse(line: Line) -> Option<Self> {
        let optional = |text: &str| if text.is_empty() { Some(None) } else { json(text).map(Some) };
        let named =
            |text: &String| (1..=MAX_NAME_BYTES).contains(&text.len()) && !text.chars().any(char::is_control);
        let address = line.address.is_empty() || line.address.parse::<std::net::IpAddr>().is_ok();
        if !(named(&line.action) && named(&line.target) && address) {
            return None;
        }
        let actor = if line.actor.is_empty() { None } else { Some(line.actor.parse().ok()?) };
        let place = if line.cinema_id.is_empty() {
            None
        } else {
            Some((line.cinema_id.parse().ok()?, line.company_id.parse().ok()?, optional(&line.about)?))
        };
        Some(Self {
            place,
            id: line.id.parse().ok()?,
            at: Timestamp::from_microsecond(line.at_micros).ok()?,
            actor,
            before: optional(&line.before)?,
            after: optional(&line.after)?,
            action: line.action,
            target: line.target,
            address: line.address,
            region: line.region.parse().ok()?,
        })
    }
}

/// Parses JSON and replaces NUL, which Postgres cannot store. Staff write some of these texts, so rejecting the line would
/// let them act without a record.
fn json(text: &str) -> Option<Value> {
    if text.len() > MAX_JSON_BYTES {
        return None;
    }
    // After an escaped backslash, `u0000` is ordinary text.
    let parts: Vec<String> = text.split(r"\\").map(|part| part.replace(r"\u0000", " ")).collect();
    serde_json::from_str(&parts.join(r"\\")).ok()
}

/// Returns how many of the lines were new.
async fn write(app: &App, lines: &[RegionLine]) -> Result<usize> {
    let sql = "INSERT INTO audit (id, at, actor, action, target, before, after, address, region)
               SELECT * FROM unnest($1::uuid[], $2::timestamptz[], $3::uuid[], $4::text[], $5::text[],
                                          $6::jsonb[], $7::jsonb[], $8::text[], $9::text[])
               ON CONFLICT (id) DO NOTHING";
    if lines.is_empty() {
        return Ok(0);
    }
    let ids: Vec<_> = lines.iter().map(|line| line.id.0).collect();
    let at: Vec<_> = lines.iter().map(|line| line.at).collect();
    let actors: Vec<_> = lines.iter().map(|line| line.actor.map(|actor| actor.0)).collect();
    let actions: Vec<_> = lines.iter().map(|line| line.action.as_str()).collect();
    let targets: Vec<_> = lines.iter().map(|line| line.target.as_str()).collect();
    let before: Vec<_> = lines.iter().map(|line| line.before.as_ref()).collect();
    let after: Vec<_> = lines.iter().map(|line| line.after.as_ref()).collect();
    let addresses: Vec<_> = lines.iter().map(|line| line.address.as_str()).collect();
    let regions: Vec<_> = lines.iter().map(|line| line.region.as_str()).collect();
    let params: &db::Params<'_> =
        &[&ids, &at, &actors, &actions, &targets, &before, &after, &addresses, &regions];
    let mut client = app.db().await?;
    let new = db::run(&client, sql, params).await?;
    // Several regions send a line, and only one of them stores its place.
    let tx = client.transaction().await?;
    let placed = write_places(&tx, lines).await?;
    let devices: Vec<&RegionLine> =
        lines.iter().filter(|line| line.action == "device.add" && placed.contains(&line.id.0)).collect();
    for line in &devices {
        if let (Some((_, company, Some(about))), Some(device)) = (&line.place, &line.after) {
            let [name, cinema] =
                [&device["name"], &about["cinema"]].map(|text| text.as_str().unwrap_or_default());
            alerts::device_added(app, &tx, *company, line.actor, (name, cinema)).await?;
        }
    }
    tx.commit().await?;
    if !devices.is_empty() {
        app.order_mail_sender.wake();
    }
    Ok(usize::try_from(new).unwrap_or(0))
}

/// Also for known lines, whose first sender may not have had their cinema. If this fails, the region sends them again.
/// Returns the lines that had no place before.
async fn write_places(db: &impl GenericClient, lines: &[RegionLine]) -> Result<Vec<Uuid>> {
    let sql = "INSERT INTO audit_places (line_id, cinema_id, company_id, about)
               SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::jsonb[]) ORDER BY 1
               ON CONFLICT (line_id) DO NOTHING RETURNING line_id";
    let placed = || lines.iter().filter_map(|line| Some((line.id, line.place.as_ref()?)));
    let (ids, about): (Vec<_>, Vec<_>) = placed().map(|(id, (.., about))| (id.0, about.as_ref())).unzip();
    let (cinemas, companies): (Vec<_>, Vec<_>) =
        placed().map(|(_, (cinema, company, _))| (cinema.0, company.0)).unzip();
    Ok(db::rows(db, sql, &[&ids, &cinemas, &companies, &about]).await?.iter().map(|row| row.get(0)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line() -> Line {
        Line {
            id: AuditId::new().to_string(),
            at_micros: 1_800_000_000_000_000,
            actor: UserId::new().to_string(),
            action: "show.cancel".into(),
            target: "shw_x".into(),
            before: String::new(),
            after: r#"{"status":"canceled"}"#.into(),
            address: "203.0.113.9".into(),
            region: "eu".into(),
            ..Line::default()
        }
    }

    #[test]
    fn no_reason_keeps_a_line_out_of_the_log() {
        for (written, stored) in [("a\0b", "a b"), (r"a\u0000b", r"a\u0000b"), ("\\\0", "\\ ")] {
            let after = serde_json::json!({ "reason": written }).to_string();
            assert_eq!(RegionLine::parse(Line { after, ..line() }).unwrap().after.unwrap()["reason"], stored);
        }
    }

    #[test]
    fn lines_that_the_table_cannot_store_are_invalid() {
        assert!(RegionLine::parse(line()).is_some());
        assert!(RegionLine::parse(Line { actor: String::new(), address: String::new(), ..line() }).is_some());
        let long = "x".repeat(MAX_NAME_BYTES + 1);
        for bad in [
            Line { id: "aud_".into(), ..line() },
            Line { at_micros: i64::MAX, ..line() },
            Line { actor: "root".into(), ..line() },
            Line { action: String::new(), ..line() },
            Line { action: "a\0b".into(), ..line() },
            Line { target: long, ..line() },
            Line { before: "{".into(), ..line() },
            Line { address: "somewhere".into(), ..line() },
            Line { cinema_id: "rex".into(), ..line() },
            Line { region: "E U".into(), ..line() },
        ] {
            assert!(RegionLine::parse(bad.clone()).is_none(), "{bad:?}");
        }
    }
}

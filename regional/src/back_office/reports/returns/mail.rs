//! Computes one return, and hands it to `global`, which mails it.

use std::time::Duration;

use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{Refusal, ReturnFilm, ReturnRecipient, ReturnRequest};
use common::{Money, Problem};
use uuid::Uuid;

use super::schedule::{ReturnDays, ReturnFormat, ScheduleRecord};
use crate::back_office::reports::distributor::{DISTRIBUTOR, DistributorLine};
use crate::back_office::reports::output::{Format, to_csv};
use crate::back_office::reports::period::Period;
use crate::back_office::reports::scope::ReportedCinema;
use crate::back_office::reports::{catch_up, daily};
use crate::runtime::app::App;
use crate::runtime::commands::digest;
use crate::runtime::global;

const PATIENCE: Duration = Duration::from_secs(8);
/// A call of `global` carries at most 4 MiB.
const MAX_FILE_BYTES: usize = 3 << 20;

/// The lines of all distributors. A show without sales has one too: distributors expect a nil return.
pub async fn lines(
    app: &App,
    cinema: &ReportedCinema,
    days: ReturnDays,
) -> Result<Vec<DistributorLine>, Problem> {
    let period = Period { from: days.from, to: days.to, company: None, format: None };
    let cinemas = std::slice::from_ref(cinema);
    catch_up::for_report(app, cinemas, &period.span(&cinema.zone)?).await?;
    daily::items_of(app, cinemas, period, (DISTRIBUTOR, &[&true]), |day| Ok(DistributorLine::of(day))).await
}

/// The request that mails these lines. `occasion` tells a return that staff ask for from the scheduled one of the same days.
pub fn request(
    app: &App,
    (cinema, schedule): (&ReportedCinema, &ScheduleRecord),
    days: ReturnDays,
    lines: &[DistributorLine],
    occasion: &str,
) -> Result<ReturnRequest, Problem> {
    let settings = &schedule.settings;
    let format = match settings.format {
        ReturnFormat::Csv => Format::Csv,
        ReturnFormat::CsvSemicolon => Format::CsvSemicolon,
    };
    let file = to_csv(lines, format).map_err(Problem::internal)?;
    if file.len() > MAX_FILE_BYTES {
        return Err(Problem::invalid("to", "the return is too large for a mail; choose fewer days"));
    }
    let (from, to) = (days.from.to_string(), days.to.to_string());
    let recipient = |address: &String| {
        let parts = [
            schedule.id.0.as_bytes().as_slice(),
            from.as_bytes(),
            to.as_bytes(),
            address.as_bytes(),
            occasion.as_bytes(),
        ];
        ReturnRecipient { mail_id: Uuid::from_bytes(digest(&parts)).to_string(), address: address.clone() }
    };
    let recipients = settings.recipients.iter().map(recipient).collect();
    Ok(ReturnRequest {
        region: app.region().to_string(),
        recipients,
        language: settings.language.clone().unwrap_or_default(),
        cinema: cinema.name.clone(),
        distributor: settings.distributor.clone(),
        from,
        to,
        films: films(lines),
        file: String::from_utf8(file).map_err(Problem::internal)?,
        ..ReturnRequest::default()
    })
}

/// The sums of each film and currency, in the order of the lines.
fn films(lines: &[DistributorLine]) -> Vec<ReturnFilm> {
    let mut groups: Vec<Vec<&DistributorLine>> = Vec::new();
    for line in lines {
        let key = |line: &DistributorLine| (line.movie_id, line.gross.currency);
        match groups.iter_mut().find(|group| key(group[0]) == key(line)) {
            Some(group) => group.push(line),
            None => groups.push(vec![line]),
        }
    }
    let film = |group: &Vec<&DistributorLine>| {
        let (first, sum) =
            (group[0], |of: fn(&DistributorLine) -> i64| group.iter().map(|line| of(line)).sum::<i64>());
        let currency = first.gross.currency;
        let money = |amount: i64| format!("{} {currency}", Money::new(amount, currency).decimal());
        ReturnFilm {
            title: first.title.clone(),
            external_ids: first.external_ids(),
            admissions: sum(|line| line.admissions),
            gross: money(sum(|line| line.gross.amount)),
            net: money(sum(|line| line.net.amount)),
        }
    };
    groups.iter().map(film).collect()
}

/// Whether the mails are in the outbox of `global`. False: the platform sends no mail.
pub async fn send(app: &App, request: ReturnRequest) -> Result<bool, Problem> {
    if !app.config.notices {
        return Ok(false);
    }
    let unavailable = |status: tonic::Status| {
        tracing::warn!(fault = status.message(), "cannot hand a distributor's return to global");
        global::unavailable("mails cannot be requested at the moment")
    };
    let mut client = NoticesClient::new(app.global_channel());
    let reply = global::within(PATIENCE, client.send_return(request)).await.map_err(unavailable)?;
    match reply.refusal() {
        Refusal::Unspecified => Ok(true),
        Refusal::NoMail => Ok(false),
        Refusal::TooManyMessages => {
            let detail = "too many mails were requested; wait before you request another";
            Err(Problem::too_many("too-many-messages", detail, reply.retry_after_secs))
        }
        other => Err(Problem::internal(format!("global has refused a return: {other:?}"))),
    }
}

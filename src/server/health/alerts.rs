//! Decides when admins get a mail: once for each failure, however long it lasts or however often it comes and goes.
//!
//! A mail that cannot be sent stays due, so a failure of the mail server is reported when that is back.

use std::collections::BTreeMap;

use global::health::{HealthCheck, HealthStatus, HealthTopic};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

/// A failure is over when its check has passed for this long.
const CALM: SignedDuration = SignedDuration::from_hours(6);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Incident {
    pub check: HealthCheck,
    pub since: Timestamp,
    last_failed: Timestamp,
    /// One lost request, or a server's restart, is worth no mail.
    is_confirmed: bool,
    pub is_reported: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Alerts(BTreeMap<HealthTopic, Incident>);

impl Alerts {
    /// A failure counts when it is seen twice in a row, or at once if it `is_certain`.
    pub fn observe(&mut self, check: &HealthCheck, is_certain: bool, now: Timestamp) {
        let known = self.0.remove(&check.topic);
        let incident = if check.status == HealthStatus::Failed {
            let (since, is_reported) =
                known.as_ref().map_or((now, false), |known| (known.since, known.is_reported));
            let is_confirmed = is_certain || known.is_some();
            Some(Incident { check: check.clone(), since, last_failed: now, is_confirmed, is_reported })
        } else {
            known.filter(|known| known.is_confirmed && now.duration_since(known.last_failed) < CALM)
        };
        self.0.extend(incident.map(|incident| (check.topic, incident)));
    }

    pub fn due(&mut self) -> Vec<&mut Incident> {
        self.0.values_mut().filter(|incident| incident.is_confirmed && !incident.is_reported).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A character is an hour: `.` passes, `x` fails, and `!` fails while no mail can be sent. Returns the hours with a mail.
    fn mails(hours: &str) -> Vec<i64> {
        let (mut alerts, mut sent) = (Alerts::default(), Vec::new());
        for (hour, mark) in (0..).zip(hours.chars()) {
            let status = if mark == '.' { HealthStatus::Ok } else { HealthStatus::Failed };
            let check =
                HealthCheck { topic: HealthTopic::Mail, status, detail: hour.to_string(), remedy: None };
            alerts.observe(&check, false, Timestamp::from_second(hour * 3_600).unwrap());
            for incident in alerts.due().into_iter().filter(|_| mark != '!') {
                incident.is_reported = true;
                sent.push(hour);
            }
            alerts = serde_json::from_str(&serde_json::to_string(&alerts).unwrap()).unwrap();
        }
        sent
    }

    #[test]
    fn each_failure_causes_one_mail() {
        assert!(mails(".x.x.").is_empty());
        assert_eq!(mails("xxxxxxxxxxxx.xx..xx"), [1]);
        assert_eq!(mails("xx......xx"), [1, 9]);
        assert_eq!(mails("!!!!!!!!.."), [8]);
    }
}

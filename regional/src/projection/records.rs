//! Selects the commands of a journal entry that the outboxes need.

use show::{CommandRecord, Event};

use crate::audit::PositionedRecord;

/// Selects the groups of an entry that may result in audit lines and, if `notices` is set, in notices to customers.
pub fn relevant_records<'a>(
    seq: u64,
    groups: impl IntoIterator<Item = &'a CommandRecord>,
    notices: bool,
) -> impl Iterator<Item = PositionedRecord> {
    let is_audited = |group: &CommandRecord| group.by.is_some() && group.events.iter().any(Event::is_audited);
    let causes_notices =
        move |group: &CommandRecord| notices && group.events.iter().any(crate::notices::causes_notices);
    let relevant =
        groups.into_iter().enumerate().filter(move |(_, group)| is_audited(group) || causes_notices(group));
    relevant.map(move |(index, group)| PositionedRecord { seq, index, group: group.clone() })
}

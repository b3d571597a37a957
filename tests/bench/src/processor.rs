//! The processor time of a platform's processes, from Linux' `/proc`.

use std::collections::BTreeMap;

use marquee::launcher::Run;

/// The name under which this process is listed.
pub const LOAD_GENERATOR: &str = "load generator";
/// The unit of times in `/proc`: `USER_HZ`, which is 100 on all common architectures.
const TICK_MS: f64 = 10.0;

/// The processor time in milliseconds that each service has used since its start, all regions together. Empty on
/// systems without `/proc`.
pub fn used_ms(run: &Run) -> BTreeMap<String, f64> {
    let mut used = BTreeMap::new();
    let own = (LOAD_GENERATOR, std::process::id());
    for (name, pid) in run.processes.iter().map(|p| (p.name.as_str(), p.pid)).chain([own]) {
        if let Some(ticks) = ticks(pid) {
            *used.entry(name.to_owned()).or_default() += ticks as f64 * TICK_MS;
        }
    }
    used
}

/// The number of the platform's processes that still run. The time of one that has exited is lost.
pub fn running(run: &Run) -> usize {
    run.processes.iter().filter(|process| ticks(process.pid).is_some()).count()
}

/// The time of a process and all of its children, such as Postgres' backends. `None` if it does not run.
fn ticks(pid: u32) -> Option<u64> {
    let own = ticks_in(&std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?)?;
    let children = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children")).unwrap_or_default();
    Some(own + children.split_whitespace().filter_map(|child| ticks(child.parse().ok()?)).sum::<u64>())
}

/// User and system time of the process and of its children that have ended.
fn ticks_in(stat: &str) -> Option<u64> {
    // The second field is the program's name in parentheses, and can contain spaces. `utime` is field 14.
    let fields = stat.rsplit_once(')')?.1.split_whitespace();
    fields.skip(11).take(4).map(|field| field.parse::<u64>().ok()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_times_of_ended_children_are_included() {
        let stat = "7 (a (strange) name) S 1 7 7 0 -1 4194304 9 9 0 0 10 20 300 4000 20 0 1 0 99 0 0";
        assert_eq!(ticks_in(stat), Some(4330));
        assert_eq!(ticks_in("garbage"), None);
    }
}

//! The processor time and the memory of a platform's processes, from Linux' `/proc`.

use std::collections::BTreeMap;

use marquee::launcher::Run;

/// The name under which this process is listed.
const LOAD_GENERATOR: &str = "load generator";
/// The unit of times in `/proc`: `USER_HZ`, which is 100 on all common architectures.
const TICK_MS: f64 = 10.0;
/// Printed instead of the processor time if [`Meter::used_ms`] returns `None`.
pub const TIME_UNKNOWN: &str = "the processor time is unknown: a process exited, or this system has no /proc";

/// The provider and the load generator are not part of the platform.
pub fn is_platform(service: &str) -> bool {
    service != "provider" && service != LOAD_GENERATOR
}

/// Measures the processor time of the processes that were running at its start.
pub struct Meter {
    processes: Vec<Process>,
}

struct Process {
    service: String,
    pid: u32,
    ticks_at_start: u64,
}

impl Meter {
    /// Measures the platform's processes and this one.
    pub fn start(run: &Run) -> Self {
        let own = (LOAD_GENERATOR, std::process::id());
        Self::of(run.processes.iter().map(|process| (process.name.as_str(), process.pid)).chain([own]))
    }

    pub(crate) fn of<'a>(processes: impl IntoIterator<Item = (&'a str, u32)>) -> Self {
        let running = processes.into_iter().filter_map(|(service, pid)| {
            Some(Process { service: service.to_owned(), pid, ticks_at_start: ticks(pid)? })
        });
        Self { processes: running.collect() }
    }

    /// The milliseconds that each service has used since the start, all regions together. `None` on systems without
    /// `/proc`, and if a process has exited, because its time is lost.
    pub fn used_ms(&self) -> Option<BTreeMap<String, f64>> {
        let mut used = BTreeMap::new();
        for process in &self.processes {
            let ticks = ticks(process.pid)?.saturating_sub(process.ticks_at_start);
            *used.entry(process.service.clone()).or_default() += ticks as f64 * TICK_MS;
        }
        (!used.is_empty()).then_some(used)
    }

    /// The proportional set size of all processes and their children, in which a shared page counts once.
    pub fn memory_mib(&self) -> Option<f64> {
        let kib: Option<u64> = self.processes.iter().map(|process| memory_kib(process.pid)).sum();
        Some(kib? as f64 / 1024.0)
    }
}

fn memory_kib(pid: u32) -> Option<u64> {
    let rollup = std::fs::read_to_string(format!("/proc/{pid}/smaps_rollup")).ok()?;
    let own: u64 = rollup.split_whitespace().skip_while(|word| *word != "Pss:").nth(1)?.parse().ok()?;
    Some(own + children(pid).into_iter().filter_map(memory_kib).sum::<u64>())
}

/// Those that the main thread has started.
fn children(pid: u32) -> Vec<u32> {
    let children = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children")).unwrap_or_default();
    children.split_whitespace().filter_map(|child| child.parse().ok()).collect()
}

/// The time of a process and all of its children, such as Postgres' backends. `None` if it does not run.
fn ticks(pid: u32) -> Option<u64> {
    let own = ticks_in(&std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?)?;
    Some(own + children(pid).into_iter().filter_map(ticks).sum::<u64>())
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

    #[test]
    #[cfg(target_os = "linux")]
    fn the_time_is_unknown_after_a_process_has_exited() {
        let mut child = std::process::Command::new("sleep").arg("60").spawn().unwrap();
        let meter = Meter::of([("child", child.id()), ("test", std::process::id())]);
        let while_running = meter.used_ms();
        child.kill().unwrap();
        child.wait().unwrap();
        assert_eq!(while_running.unwrap().into_keys().collect::<Vec<_>>(), ["child", "test"]);
        assert_eq!(meter.used_ms(), None);
    }
}

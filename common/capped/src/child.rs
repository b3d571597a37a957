//! The child's side: it caps itself before it reads the first byte.

use std::io::{self, Read, Write};
use std::os::fd::AsFd;
use std::os::unix::net::UnixStream;

use rustix::process::{self, Resource, Rlimit};

use crate::{Job, REFUSED};

/// Returns the exit code.
pub fn run(job: &Job) -> io::Result<i32> {
    cap(Resource::Core, 0)?;
    cap(Resource::Cpu, job.cpu_secs)?;
    // macOS does not enforce this cap.
    if cfg!(target_os = "linux") {
        cap(Resource::Data, job.memory_mib << 20)?;
    }
    step_back();

    let mut socket = UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
    let mut file = Vec::new();
    socket.read_to_end(&mut file)?;
    match job.work_on(&file) {
        Ok(output) => socket.write_all(&output).map(|()| 0),
        Err(reason) => socket.write_all(reason.as_bytes()).map(|()| REFUSED),
    }
}

fn cap(resource: Resource, most: u64) -> io::Result<()> {
    // An operator's lower limit cannot be raised.
    let most = Some(process::getrlimit(resource).maximum.map_or(most, |set| set.min(most)));
    Ok(process::setrlimit(resource, Rlimit { current: most, maximum: most })?)
}

/// Lets sales have CPU and memory first, as far as the platform allows it.
fn step_back() {
    let _ = process::nice(5);
    #[cfg(target_os = "linux")]
    {
        let _ = std::fs::write("/proc/self/oom_score_adj", "1000");
        // A collector such as systemd-coredump is started whatever the limit on core files.
        let _ = process::set_dumpable_behavior(process::DumpableBehavior::NotDumpable);
    }
}

//! Unpacks an upload in a child process whose memory and CPU time the kernel caps.
//!
//! A few kilobytes can make a library allocate gigabytes, and a failed allocation aborts the process. The child is this
//! same program. It needs no privilege, file or cgroup, so it also runs under the systemd unit and in a read-only container.

mod child;
#[cfg(test)]
mod tests;
mod turns;

use std::io::{self, ErrorKind, Read, Write};
use std::net::Shutdown;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, OnceLock, PoisonError};
use std::time::Duration;

use rustix::process::Signal;

pub use self::turns::Turns;

/// Names the job of a child.
const VARIABLE: &str = "MARQUEE_CAPPED_JOB";
/// An unoptimised program reads about ten times slower.
const CPU_SECS: u64 = if cfg!(debug_assertions) { 60 } else { 15 };
/// Ends a child that gets no CPU.
const TIMEOUT: Duration = Duration::from_secs(180);
/// The exit code of a child whose output is a reason.
const REFUSED: i32 = 3;

static ARGUMENTS: OnceLock<&[&str]> = OnceLock::new();

/// Turns a file into a result, or into the reason why it is refused.
type Work = fn(&[u8]) -> Result<Vec<u8>, String>;

pub struct Job {
    name: &'static str,
    memory_mib: u64,
    cpu_secs: u64,
    work: Work,
    /// One child at a time, so that the caps of all jobs add up to less than a container's memory.
    running: Mutex<()>,
}

#[derive(Debug)]
pub enum Failure {
    /// The reason continues a sentence about the file.
    Refused(String),
    /// The file needs more memory or time than the job has.
    Exceeded,
    /// The fault is not the file's, and another attempt may succeed.
    Unavailable(io::Error),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Unavailable(error)
    }
}

/// The first call of `main`. In a child it runs the job and exits.
///
/// `arguments` make this program reach the same call again, which only a test needs. A test that does not call this runs
/// jobs in its own process, without caps.
pub fn enable(jobs: &[&Job], arguments: &'static [&'static str]) {
    if let Ok(name) = std::env::var(VARIABLE) {
        let code = jobs.iter().find(|job| job.name == name).and_then(|job| child::run(job).ok());
        std::process::exit(code.unwrap_or(1));
    }
    ARGUMENTS.get_or_init(|| arguments);
}

impl Job {
    pub const fn new(name: &'static str, memory_mib: u64, work: Work) -> Self {
        Self { name, memory_mib, cpu_secs: CPU_SECS, work, running: Mutex::new(()) }
    }

    /// Blocks until the child has ended.
    pub fn run(&self, file: &[u8]) -> Result<Vec<u8>, Failure> {
        let Some(arguments) = ARGUMENTS.get() else { return self.work_on(file).map_err(Failure::Refused) };
        let _running = self.running.lock().unwrap_or_else(PoisonError::into_inner);
        let (ours, theirs) = UnixStream::pair()?;
        let mut child = self.spawn(arguments, theirs)?;
        let output = match exchange(ours, file) {
            Err(error) if !matches!(error.kind(), ErrorKind::BrokenPipe | ErrorKind::ConnectionReset) => {
                child.kill()?;
                child.wait()?;
                return Err(error.into());
            }
            // If the child has ended early, its status says why.
            output => output,
        };
        let status = child.wait()?;
        match (status.code(), status.signal().and_then(Signal::from_named_raw)) {
            (Some(0), _) => Ok(output?),
            (Some(REFUSED), _) => Err(Failure::Refused(String::from_utf8_lossy(&output?).into_owned())),
            (_, Some(Signal::ABORT | Signal::KILL | Signal::SEGV | Signal::XCPU)) => Err(Failure::Exceeded),
            _ => Err(io::Error::other(format!("the job `{}` ended with {status}", self.name)).into()),
        }
    }

    fn work_on(&self, file: &[u8]) -> Result<Vec<u8>, String> {
        std::panic::catch_unwind(|| (self.work)(file)).unwrap_or_else(|_| Err("is damaged".into()))
    }

    fn spawn(&self, arguments: &[&str], socket: UnixStream) -> io::Result<Child> {
        // This link still opens the running program after an upgrade has replaced its file.
        let program =
            if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
        Command::new(program)
            .arg0(format!("marquee: {}", self.name))
            .args(arguments)
            // The environment may hold secrets.
            .env_clear()
            .env(VARIABLE, self.name)
            // Otherwise mimalloc maps a gigabyte before `main`, and hands it out without asking the kernel again.
            .env("MIMALLOC_ARENA_RESERVE", "0")
            .stdin(OwnedFd::from(socket))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
    }
}

/// A socket carries both directions, because pipes have no timeouts.
fn exchange(mut socket: UnixStream, file: &[u8]) -> io::Result<Vec<u8>> {
    socket.set_write_timeout(Some(TIMEOUT))?;
    socket.set_read_timeout(Some(TIMEOUT))?;
    socket.write_all(file)?;
    socket.shutdown(Shutdown::Write)?;
    let mut output = Vec::new();
    socket.read_to_end(&mut output)?;
    Ok(output)
}

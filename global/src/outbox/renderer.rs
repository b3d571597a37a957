//! The thread that draws the tickets of mails. It pauses during a [rush](super::rush), so that the mails wait for the processor,
//! and the sales do not.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{LazyLock, Mutex, MutexGuard, mpsc};
use std::time::{Duration, Instant};

use super::rush::Rush;
use crate::transport::failure::SendError;

struct Job {
    draw: Box<dyn FnOnce() + Send>,
    /// How long its mail has been in the outbox.
    waited: Duration,
}

/// It holds at most one job for each worker of the outbox.
static JOBS: LazyLock<mpsc::Sender<Job>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::channel::<Job>();
    let cores = std::thread::available_parallelism()
        .map_or(1, |cores| u32::try_from(cores.get()).unwrap_or(u32::MAX));
    std::thread::spawn(move || {
        // Other threads then interrupt a drawing sooner. Other systems would lower the whole process.
        #[cfg(target_os = "linux")]
        let _ = rustix::process::nice(10);
        for Job { draw, waited } in jobs {
            let started = Instant::now();
            let _ = catch_unwind(AssertUnwindSafe(draw));
            let pause = rush().pause(started.elapsed(), waited, cores, Instant::now());
            std::thread::sleep(pause);
        }
    });
    sender
});

fn rush() -> MutexGuard<'static, Rush> {
    static RUSH: LazyLock<Mutex<Rush>> = LazyLock::new(|| Mutex::new(Rush::new(Instant::now())));
    RUSH.lock().expect("no code panics while holding it")
}

/// Announces mails with tickets that have entered the outbox.
pub fn announce(tickets: usize) {
    rush().count(tickets, Instant::now());
}

pub async fn run<T: Send + 'static>(
    waited: Duration,
    job: impl FnOnce() -> Result<T, SendError> + Send + 'static,
) -> Result<T, SendError> {
    let (sender, result) = tokio::sync::oneshot::channel();
    let _ = JOBS.send(Job { draw: Box::new(move || drop(sender.send(job()))), waited });
    result.await.map_err(|_| SendError::Temporary("drawing the ticket panicked".into()))?
}

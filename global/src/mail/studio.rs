//! The thread that draws the tickets of mails. On Linux it has a low priority, so that during an on-sale the mails wait for the
//! processor, and the sales do not.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{LazyLock, mpsc};

use super::failure::SendError;

type Job = Box<dyn FnOnce() + Send>;

/// It holds at most one job for each worker of the outbox.
static JOBS: LazyLock<mpsc::Sender<Job>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::channel::<Job>();
    std::thread::spawn(move || {
        // A tenth of the share of another thread. Other systems would lower the whole process.
        #[cfg(target_os = "linux")]
        let _ = rustix::process::nice(10);
        for job in jobs {
            let _ = catch_unwind(AssertUnwindSafe(job));
        }
    });
    sender
});

pub async fn run<T: Send + 'static>(
    job: impl FnOnce() -> Result<T, SendError> + Send + 'static,
) -> Result<T, SendError> {
    let (sender, result) = tokio::sync::oneshot::channel();
    let _ = JOBS.send(Box::new(move || drop(sender.send(job()))));
    result.await.map_err(|_| SendError::Temporary("drawing the ticket panicked".into()))?
}

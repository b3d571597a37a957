//! Transfers packets between namespaces. One thread for each place reads its TUN device, and one more thread delivers
//! packets when they are due.

use std::io::ErrorKind;
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::time::Instant;

use tappers::Tun;

use super::Wan;
use super::queue::{Queue, destination};
use crate::places::place_at;

/// Longer than any packet: the devices' MTU is 1,500 bytes.
const LONGEST: usize = 4096;

struct Inner {
    wan: Wan,
    began: Instant,
    queue: Mutex<Queue>,
    news: Condvar,
    devices: Vec<Tun>,
}

/// Connects these devices, one for each place. The threads run until the program exits.
pub fn start(wan: Wan, devices: Vec<Tun>) -> anyhow::Result<()> {
    let (queue, news) = (Mutex::default(), Condvar::new());
    let inner = Arc::new(Inner { wan, began: Instant::now(), queue, news, devices });
    for place in 0..inner.devices.len() {
        let inner = inner.clone();
        std::thread::Builder::new().name(format!("wan-{place}")).spawn(move || inner.read_packets(place))?;
    }
    std::thread::Builder::new().name("wan".into()).spawn(move || inner.write_packets())?;
    Ok(())
}

impl Inner {
    fn lock(&self) -> MutexGuard<'_, Queue> {
        self.queue.lock().expect("no code panics while holding it")
    }

    fn read_packets(&self, from: usize) {
        let mut buffer = [0; LONGEST];
        loop {
            let length = match self.devices[from].recv(&mut buffer) {
                Ok(length) => length,
                Err(error) if error.kind() == ErrorKind::Interrupted => continue,
                Err(error) => {
                    return crate::progress::print_progress(&format!(
                        "cannot read the TUN of place {from}: {error}"
                    ));
                }
            };
            let packet = &buffer[..length];
            let Some(to) = destination(packet).and_then(place_at) else { continue };
            let chance = rand::random_range(0..1000);
            let Some(link) = self.wan.link(from, to) else { continue };
            let mut queue = self.lock();
            let first = queue.due();
            let sent = queue.send(self.began.elapsed(), &link, to, chance, packet.to_vec());
            let sooner = queue.due() != first;
            drop(queue);
            self.wan.count(sent);
            if sooner {
                self.news.notify_one();
            }
        }
    }

    fn write_packets(&self) {
        let mut queue = self.lock();
        loop {
            let now = self.began.elapsed();
            if let Some((to, packet)) = queue.receive(now) {
                drop(queue);
                // If the device accepts no more packets, the packet is lost, as in any network.
                if let Some(device) = self.devices.get(to) {
                    let _ = device.send(&packet);
                }
                queue = self.lock();
                continue;
            }
            let waited = match queue.due() {
                Some(due) => {
                    self.news.wait_timeout(queue, due.saturating_sub(now)).map(|(queue, _)| queue).ok()
                }
                None => self.news.wait(queue).ok(),
            };
            let Some(again) = waited else { return };
            queue = again;
        }
    }
}

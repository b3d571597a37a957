//! Keeps rendered pages for a few seconds, so that a rush on one page costs its API calls once.

use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use futures::FutureExt;

use super::{Key, Page};

pub const LIFETIME: Duration = Duration::from_secs(10);
/// A rendered page has a few kilobytes, or up to 50 if it lists 200 shows.
const MAX_PAGES: usize = 1000;

/// The lock is held while the page is rendered, so that concurrent requests wait for one rendering.
type Entry = tokio::sync::Mutex<Option<(Instant, Arc<Page>)>>;

pub struct Cache {
    entries: Mutex<HashMap<Key, Arc<Entry>>>,
    lifetime: Duration,
}

impl Cache {
    pub fn new(lifetime: Duration) -> Self {
        Self { entries: Mutex::default(), lifetime }
    }

    /// If the caller that renders the page goes away, the next one renders it.
    pub async fn get_or_render(&self, key: Key, render: impl Future<Output = Page>) -> Arc<Page> {
        let Ok(page) = self.get_or_try(key, render.map(Ok::<_, Infallible>)).await;
        page
    }

    /// An error is not kept, since it may concern only this caller.
    pub async fn get_or_try<E>(
        &self,
        key: Key,
        render: impl Future<Output = Result<Page, E>>,
    ) -> Result<Arc<Page>, E> {
        let Some(entry) = self.entry(key) else { return render.await.map(Arc::new) };
        let mut entry = entry.lock().await;
        match &*entry {
            Some((rendered_at, page)) if rendered_at.elapsed() < self.lifetime => Ok(page.clone()),
            _ => {
                let page = Arc::new(render.await?);
                *entry = Some((Instant::now(), page.clone()));
                Ok(page)
            }
        }
    }

    /// `None` if the cache is full.
    fn entry(&self, key: Key) -> Option<Arc<Entry>> {
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        if entries.len() >= MAX_PAGES && !entries.contains_key(&key) {
            entries.retain(|_, entry| is_in_use(entry, self.lifetime));
            if entries.len() >= MAX_PAGES {
                return None;
            }
        }
        Some(entries.entry(key).or_default().clone())
    }
}

fn is_in_use(entry: &Arc<Entry>, lifetime: Duration) -> bool {
    let is_fresh = |entry: &Option<(Instant, Arc<Page>)>| {
        entry.as_ref().is_some_and(|(rendered_at, _)| rendered_at.elapsed() < lifetime)
    };
    Arc::strong_count(entry) > 1 || entry.try_lock().is_ok_and(|entry| is_fresh(&entry))
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use http::StatusCode;

    use super::super::content::Content;
    use super::super::policy;
    use super::*;

    fn key(id: usize) -> Key {
        Key { address: "/films/{id}".into(), id: id.to_string(), ..Key::default() }
    }

    #[tokio::test]
    async fn concurrent_requests_render_a_page_once() {
        let (cache, rendered) = (Cache::new(LIFETIME), AtomicUsize::new(0));
        let render = || async {
            rendered.fetch_add(1, Ordering::Relaxed);
            tokio::task::yield_now().await;
            Page { status: StatusCode::OK, policy: policy::STRICT, content: Content::html(String::new()) }
        };
        let requests = (0..20).map(|_| cache.get_or_render(key(1), render()));
        futures::future::join_all(requests).await;
        assert_eq!(rendered.load(Ordering::Relaxed), 1);
        for id in 0..=MAX_PAGES {
            cache.get_or_render(key(id), render()).await;
        }
        assert_eq!(cache.entries.lock().unwrap().len(), MAX_PAGES, "the last page is not kept");
    }
}

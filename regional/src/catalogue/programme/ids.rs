//! The ids of the shows that a publication creates. Such an id has a time and a region like any other, but a *mark* in place
//! of the random bytes: a digest of the publication and of the show's place in it.
//!
//! So a repeated publication finds its shows wherever they are by now, in any process and after any time, and also after
//! this region's tables were rebuilt.

use std::collections::HashMap;
use std::ops::Range;

use common::{CinemaId, Problem, RegionName, ShowId};
use uuid::Uuid;

use crate::runtime::app::App;
use crate::runtime::commands::digest;

type Mark = [u8; 8];
const MARK: Range<usize> = 6..14;

/// A show's hall is booked before the show exists, and stays booked until long after it has a read model.
const MARKED: &str = "
SELECT show_id FROM hall_bookings
 WHERE hall_id IN (SELECT id FROM halls WHERE cinema_id = $1) AND substring(uuid_send(show_id) FROM 7 FOR 8) = ANY ($2)
 UNION
SELECT id FROM shows WHERE cinema_id = $1 AND substring(uuid_send(id) FROM 7 FOR 8) = ANY ($2)";

pub(super) struct NewIds {
    marks: Vec<Mark>,
    earlier: HashMap<Mark, ShowId>,
}

fn mark_of(id: Uuid) -> Mark {
    id.as_bytes()[MARK].try_into().expect("the range has the length of a mark")
}

impl NewIds {
    /// Looks for the ids that earlier attempts gave to the first `count` new shows of the publication.
    pub async fn find(app: &App, cinema: CinemaId, publication: &str, count: usize) -> Result<Self, Problem> {
        // The id of a private show is its link, so nobody may be able to derive it.
        let secret = app.config.master_key.reveal().as_bytes();
        let mark = |index: usize| {
            let bytes = digest(&[secret, publication.as_bytes(), index.to_string().as_bytes()]);
            let uuid = uuid::Builder::from_bytes(bytes).with_version(uuid::Version::SortRand);
            mark_of(uuid.with_variant(uuid::Variant::RFC4122).into_uuid())
        };
        let marks: Vec<Mark> = (0..count).map(mark).collect();
        let mut earlier = HashMap::new();
        if count > 0 {
            let wanted: Vec<&[u8]> = marks.iter().map(Mark::as_slice).collect();
            let rows = app.query(MARKED, &[&cinema.0, &wanted]).await?;
            earlier.extend(rows.iter().map(|row| row.get::<_, Uuid>(0)).map(|id| (mark_of(id), ShowId(id))));
        }
        Ok(Self { marks, earlier })
    }

    /// The id that an earlier attempt chose. That attempt may not have created the show.
    pub fn earlier(&self, index: usize) -> Option<ShowId> {
        self.earlier.get(&self.marks[index]).copied()
    }

    pub fn fresh(&self, index: usize, home: &RegionName) -> ShowId {
        let mut bytes = ShowId::new(home).0.into_bytes();
        bytes[MARK].copy_from_slice(&self.marks[index]);
        ShowId(Uuid::from_bytes(bytes))
    }

    /// Whether an attempt in another process has chosen this id since the search.
    pub fn is_of_rival(&self, show: ShowId) -> bool {
        let mark = mark_of(show.0);
        self.marks.contains(&mark) && !self.earlier.contains_key(&mark)
    }
}

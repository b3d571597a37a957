//! Merges the pages of several regions into one list, with a cursor to continue it.
//!
//! A page of the merged list rarely uses all items of a region's page, and the regions' cursors exist only for the
//! ends of their pages. So the merged cursor contains, for each region, the page to request again, and one position
//! for all regions: items that do not follow the position have been returned.
//!
//! Invariant: an item is returned only if no region can still have one that precedes it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use common::{Problem, RegionName};
use data_encoding::BASE64URL_NOPAD;
use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// An item's position in a list, read from members of the item. Lists are in descending order.
pub trait Position: Clone + Ord + Serialize + DeserializeOwned {}

/// Newest first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ByTime {
    #[serde(rename = "created_at")]
    at: Timestamp,
    id: String,
}

/// Nearest first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ByDistance {
    distance_m: Reverse<i64>,
    id: Reverse<String>,
}

/// Earliest first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ByStart {
    starts_at: Reverse<Timestamp>,
    id: Reverse<String>,
}

impl Position for ByStart {}
impl Position for ByTime {}
impl Position for ByDistance {}

pub struct Item<P> {
    pub position: P,
    raw: Box<RawValue>,
}

impl<P: Position> Item<P> {
    pub fn parse(raw: Box<RawValue>) -> serde_json::Result<Self> {
        Ok(Self { position: serde_json::from_str(raw.get())?, raw })
    }
}

/// The items of one region.
pub struct RegionItems<P> {
    pub region: RegionName,
    /// The region's cursor for the page that contains `items`. `None`: the first page.
    pub page: Option<String>,
    pub items: Vec<Item<P>>,
    /// The region's cursor for the next page.
    pub next: Option<String>,
}

/// Where a merged list continues.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cursor<P> {
    /// The last item that was returned.
    pub after: Option<P>,
    /// The page to request next, by region. `None` at the start of the list, which includes every region; later only
    /// the regions in the map are included.
    pages: Option<BTreeMap<RegionName, Option<String>>>,
    /// Regions that did not answer at some point since the start of the list.
    pub missing: Vec<RegionName>,
}

impl<P> Default for Cursor<P> {
    fn default() -> Self {
        Self { after: None, pages: None, missing: Vec::new() }
    }
}

impl<P: Position> Cursor<P> {
    /// 422 if the text is not a cursor.
    pub fn parse(text: Option<&str>) -> Result<Self, Problem> {
        let Some(text) = text else { return Ok(Self::default()) };
        serde_json::from_str(text).map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))
    }

    /// `None` at the end of the list.
    pub fn encode(&self) -> Option<String> {
        let has_more = self.pages.as_ref().is_some_and(|pages| !pages.is_empty());
        let json = || serde_json::to_string(self).expect("the cursor has only serialisable fields");
        has_more.then(|| BASE64URL_NOPAD.encode(json().as_bytes()))
    }

    pub fn is_at_start(&self) -> bool {
        self.pages.is_none()
    }

    /// Whether the next page can contain items of the region.
    pub fn includes(&self, region: &RegionName) -> bool {
        self.pages.as_ref().is_none_or(|pages| pages.contains_key(region))
    }

    pub fn page_of(&self, region: &RegionName) -> Option<String> {
        self.pages.as_ref()?.get(region)?.clone()
    }

    /// Returns at most `limit` items in order, and the cursor for the next page. A region that is missing now is left out
    /// of the rest of this list, because its earlier items could no longer be returned in order.
    pub fn merge(
        &self,
        mut regions: Vec<RegionItems<P>>,
        missing: Vec<RegionName>,
        limit: usize,
    ) -> (Vec<Box<RawValue>>, Self) {
        for region in &mut regions {
            region.items.sort_by(|a, b| a.position.cmp(&b.position));
        }
        let mut items = Vec::new();
        let mut after = self.after.clone();
        while items.len() < limit {
            // If a region's page is used up, its next page may contain items that precede those of other regions.
            if regions.iter().any(|region| region.items.is_empty() && region.next.is_some()) {
                break;
            }
            let first = regions.iter_mut().max_by(|a, b| first_position(a).cmp(&first_position(b)));
            let Some(item) = first.and_then(|region| region.items.pop()) else { break };
            // While a show changes its owner, two regions may list the same item.
            if after.as_ref() != Some(&item.position) {
                after = Some(item.position);
                items.push(item.raw);
            }
        }
        let pages = regions.into_iter().filter_map(|region| match (region.items.is_empty(), region.next) {
            (false, _) => Some((region.region, region.page)),
            (true, Some(next)) => Some((region.region, Some(next))),
            (true, None) => None,
        });
        let mut all_missing = self.missing.clone();
        all_missing.extend(missing);
        (items, Self { after, pages: Some(pages.collect()), missing: all_missing })
    }
}

/// `merge` sorts the items in ascending order, so the first one of the list is the last.
fn first_position<P>(region: &RegionItems<P>) -> Option<&P> {
    region.items.last().map(|item| &item.position)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn raw(name: &str, second: i64) -> Box<RawValue> {
        let at = Timestamp::from_second(second).unwrap();
        RawValue::from_string(format!(r#"{{"id":"{name}{second}","created_at":"{at}"}}"#)).unwrap()
    }

    /// A region's response to the cursor: the items created at `seconds`, newest first, in pages of `limit`.
    fn page(name: &str, seconds: &[i64], cursor: &Cursor<ByTime>, limit: usize) -> RegionItems<ByTime> {
        let region: RegionName = name.parse().unwrap();
        let page = cursor.page_of(&region);
        let start = page.as_ref().map_or(0, |p| p.parse().unwrap());
        let mut sorted = seconds.to_vec();
        sorted.sort_unstable_by(|a, b| b.cmp(a));
        let items = sorted.iter().skip(start).take(limit).map(|s| Item::parse(raw(name, *s)).unwrap());
        let items = items.filter(|i| cursor.after.as_ref().is_none_or(|a| i.position < *a)).collect();
        let next = (start + limit < sorted.len()).then(|| (start + limit).to_string());
        RegionItems { region, page, items, next }
    }

    #[test]
    fn every_item_is_returned_once_and_in_order() {
        let (eu, us, ap): (Vec<i64>, Vec<i64>, Vec<i64>) =
            ((0..17).map(|i| i * 3).collect(), (20..40).collect(), vec![1]);
        let mut expected: Vec<i64> = eu.iter().chain(&us).chain(&ap).copied().collect();
        expected.sort_unstable_by(|a, b| b.cmp(a));
        let expected: Vec<String> =
            expected.iter().map(|s| Timestamp::from_second(*s).unwrap().to_string()).collect();
        for limit in [1, 2, 3, 5, 50] {
            let mut cursor = Cursor::<ByTime>::default();
            let mut returned: Vec<String> = Vec::new();
            loop {
                let regions = [("eu", &eu), ("us", &us), ("ap", &ap)];
                let pages = regions
                    .iter()
                    .filter(|(name, _)| cursor.includes(&name.parse().unwrap()))
                    .map(|(name, seconds)| page(name, seconds, &cursor, limit))
                    .collect();
                let (items, next) = cursor.merge(pages, Vec::new(), limit);
                assert!(items.len() <= limit && !items.is_empty());
                returned.extend(items.iter().map(|i| {
                    let value: serde_json::Value = serde_json::from_str(i.get()).unwrap();
                    value["created_at"].as_str().unwrap().to_owned()
                }));
                let Some(text) = next.encode() else { break };
                let text = String::from_utf8(BASE64URL_NOPAD.decode(text.as_bytes()).unwrap()).unwrap();
                cursor = Cursor::parse(Some(&text)).unwrap();
            }
            let mut sorted = returned.clone();
            sorted.sort_by_key(|at| std::cmp::Reverse(at.parse::<Timestamp>().unwrap()));
            assert_eq!(returned, sorted, "limit {limit}");
            assert_eq!(returned.len(), expected.len(), "limit {limit}");
        }
    }

    #[test]
    fn the_nearest_item_of_all_regions_comes_first() {
        let region = |name: &str, distances: &[i64]| {
            let raw = |m: &i64| RawValue::from_string(format!(r#"{{"id":"{name}{m}","distance_m":{m}}}"#));
            let items =
                distances.iter().map(|m| Item::<ByDistance>::parse(raw(m).unwrap()).unwrap()).collect();
            RegionItems { region: name.parse().unwrap(), page: None, items, next: None }
        };
        let regions = vec![region("us", &[6_000, 9_000]), region("eu", &[5, 7_000])];
        let (items, next) = Cursor::default().merge(regions, Vec::new(), 3);
        let ids: Vec<&str> = items.iter().map(|item| item.get().split('"').nth(3).unwrap()).collect();
        assert_eq!(ids, ["eu5", "us6000", "eu7000"]);
        let text =
            String::from_utf8(BASE64URL_NOPAD.decode(next.encode().unwrap().as_bytes()).unwrap()).unwrap();
        assert_eq!(Cursor::parse(Some(&text)).unwrap(), next);
        assert!(Cursor::<ByTime>::parse(Some(&text)).is_err(), "the cursor belongs to another list");
    }

    #[test]
    fn an_item_that_two_regions_list_is_returned_once() {
        let start = Cursor::<ByTime>::default();
        let mut duplicate = page("eu", &[5, 6], &start, 9);
        duplicate.region = "us".parse().unwrap();
        let (items, _) = start.merge(vec![page("eu", &[5, 6, 7], &start, 9), duplicate], Vec::new(), 9);
        assert_eq!(items.len(), 3);
    }

    #[test]
    fn a_missing_region_stays_reported_and_does_not_prolong_the_list() {
        let us: RegionName = "us".parse().unwrap();
        let start = Cursor::<ByTime>::default();
        let (_, next) = start.merge(vec![page("eu", &[1, 2, 3], &start, 2)], vec![us.clone()], 2);
        assert_eq!((next.includes(&us), next.missing.as_slice()), (false, [us.clone()].as_slice()));
        let (_, end) = next.merge(vec![page("eu", &[1, 2, 3], &next, 2)], Vec::new(), 2);
        assert_eq!((end.encode(), end.missing), (None, vec![us]));
    }
}

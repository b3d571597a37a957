//! The state of a show: the result of folding its journal. Each feature's folder has the types of its part.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{RedemptionId, ReservationId, ShowId};

use crate::compact::Index;
use crate::imports::Source;
use crate::journal::Contents;
use crate::journal::snapshot::packed;
use crate::sales::payments::owe_cash;
use crate::show::admission::Interventions;
use crate::show::orders::{SeatHolds, TimeChange};
use crate::vouchers::Redemption;
use crate::waiting::WaitingList;
use crate::work::Job;
use crate::{
    Admission, Aggregate, Claim, CommandRecord, Context, Created, Event, Folded, Head, Plan, Sales, Seat,
    ShowCommand, Slot, Verdict,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShowStatus {
    Scheduled,
    Canceled,
}

#[derive(Clone, Debug)]
pub struct Show {
    pub head: Head,
    pub sales: Sales,
    pub plan: Arc<Plan>,
    pub status: ShowStatus,
    /// See [`crate::Event::ShowCanceled`].
    pub(crate) returns_kept: bool,
    /// The start, including changes by staff.
    pub starts_at: Timestamp,
    /// How much later than `starts_at` it begins.
    pub delay_min: u16,
    pub(crate) time_changes: Vec<TimeChange>,
    pub on_sale_at: Option<Timestamp>,
    /// How often people have changed the show itself. Sales and automatic corrections do not count.
    pub revision: u32,
    pub seats: Box<[Seat]>,
    pub redemptions: BTreeMap<RedemptionId, Redemption>,
    /// The applied redemptions of each reservation. Customers can create any number of others.
    pub(crate) applied_redemptions: BTreeMap<ReservationId, Vec<RedemptionId>>,
    pub waiting: WaitingList,
    /// Blocked seats, each with the reason.
    pub blocks: BTreeMap<u32, String>,
    /// The tickets that have a barcode of another system.
    pub(crate) imported: BTreeMap<[u8; 10], Source>,
    /// For the orders whose codes were replaced: how often, and when last.
    pub(crate) editions: BTreeMap<ReservationId, (u8, Timestamp)>,
    pub(crate) seat_holds: SeatHolds,
    /// All scans of tickets; `nonces` finds them by nonce.
    pub(crate) admissions: Vec<Admission>,
    pub(crate) nonces: Index<Slot>,
    pub(crate) interventions: Interventions,
}

impl Show {
    pub fn id(&self) -> ShowId {
        self.plan.facts.show
    }

    pub(crate) fn new(mut facts: Created, at: Timestamp) -> Self {
        let sales = facts.open_sales(at);
        let plan = Arc::new(Plan::new(facts));
        Self {
            head: Head::new(at),
            sales,
            seats: vec![Seat::FREE; plan.seats() as usize].into(),
            starts_at: plan.facts.starts_at,
            delay_min: 0,
            time_changes: Vec::new(),
            on_sale_at: plan.facts.on_sale_at,
            plan,
            status: ShowStatus::Scheduled,
            returns_kept: false,
            revision: 0,
            redemptions: BTreeMap::new(),
            applied_redemptions: BTreeMap::new(),
            waiting: WaitingList::default(),
            blocks: BTreeMap::new(),
            imported: BTreeMap::new(),
            editions: BTreeMap::new(),
            seat_holds: SeatHolds::default(),
            admissions: Vec::new(),
            nonces: Index::default(),
            interventions: Interventions::default(),
        }
    }

    fn indexed(mut self) -> Self {
        (0..self.admissions.len()).for_each(|at| self.index_scan(Slot::new(at)));
        self
    }
}

impl Aggregate for Show {
    type Id = ShowId;
    type Command = ShowCommand;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        let Event::Created(facts) = first else { return None };
        (!facts.opens_day()).then(|| Self::new((**facts).clone(), at))
    }

    fn id(&self) -> ShowId {
        self.plan.facts.show
    }

    fn head(&self) -> &Head {
        &self.head
    }

    fn head_mut(&mut self) -> &mut Head {
        &mut self.head
    }

    fn decide(&self, command: &ShowCommand, cx: Context) -> Verdict {
        let events = super::decide::decide(self, command, cx)?;
        Ok(owe_cash(&self.sales, command.refunder(cx.by), events, cx.version))
    }

    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Folded {
        self.revision += u32::from(record.is_revision());
        crate::sales::apply(self, seq, record)
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        crate::work::pending::of_show(self)
    }
}

impl Contents for Show {
    fn own_sales(&self) -> Option<&Sales> {
        Some(&self.sales)
    }

    fn next_offer(&self, now: Timestamp) -> Option<CommandRecord> {
        crate::waiting::next_offer(self, now)
    }

    fn claims(&self) -> Vec<Claim> {
        self.redemptions.values().map(|r| Claim::Redemption { id: r.taken_as, status: r.status }).collect()
    }

    fn empty_weight(&self) -> u64 {
        self.plan.seats().into()
    }
}

packed!(struct Show {
    head, sales, plan, status, returns_kept, starts_at, delay_min, time_changes, on_sale_at, revision, seats,
    redemptions, applied_redemptions, blocks, imported, seat_holds, admissions, interventions, waiting, editions,
} without { nonces } then indexed);
packed!(enum ShowStatus);

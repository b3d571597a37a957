//! Later decisions of the customer's bank: it rejects pending payments, and opens and closes disputes.

use domain::work::{ChargeStatus, Job, Runner};
use domain::{Dispute, DisputeStatus, Outcome};
use types::PaymentId;

use crate::event::{Event, Place, ProcessRun};
use crate::sagas::Task;
use crate::world::World;

impl World {
    pub fn plan_bank_decision(&mut self, payment: PaymentId) {
        let at = self.soon(500, 8_000);
        self.queue.push(at, Event::BankDecides(payment));
    }

    pub fn bank_decides(&mut self, payment: PaymentId) {
        let Some(charge) = self.provider.charges.get_mut(&payment) else { return };
        if charge.status == ChargeStatus::Pending {
            charge.status = ChargeStatus::Declined;
            self.counts.add("bank: payment rejected");
        }
        if charge.status != ChargeStatus::Succeeded {
            return;
        }
        let rest = charge.amount - charge.refunded;
        let (status, charged_back) = if !self.provider.disputes.contains_key(&payment) {
            self.plan_bank_decision(payment);
            (DisputeStatus::Open, 0)
        } else if self.chance.chance(400) {
            self.counts.add("bank: dispute won");
            (DisputeStatus::Won, 0)
        } else {
            self.counts.add("bank: dispute lost");
            (DisputeStatus::Lost, rest)
        };
        self.provider.disputes.insert(payment, Dispute { status, charged_back });
    }

    /// Journals the disputes that have changed, as the comparison with the provider does.
    pub fn compare_disputes(&mut self, run_id: ProcessRun, show: u8) {
        let is_reachable = self.is_open(Place::Region(run_id.at.region), Place::Provider);
        let sales = self.committed_state(run_id.at, show).and_then(|state| state.sales());
        let Some(sales) = sales.filter(|_| is_reachable) else { return };
        let changed = sales.payments.values().filter_map(|payment| {
            let dispute = *self.provider.disputes.get(&payment.id)?;
            (payment.dispute() != Some(dispute)).then_some((payment.id, dispute))
        });
        let changed: Vec<_> = changed.collect();
        for (payment, dispute) in changed {
            let runner = Runner::outcome(payment, Outcome::Disputed(dispute));
            self.spawn(run_id, Task::new(show, Job::Payment(payment), runner));
        }
    }

    /// A payment whose dispute is open, or differs in its journal.
    pub fn unsettled_dispute(&self) -> Option<PaymentId> {
        self.provider.disputes.iter().find_map(|(id, dispute)| {
            let recorded = self.acknowledged_payment(*id).and_then(|payment| payment.dispute());
            (dispute.status == DisputeStatus::Open || recorded != Some(*dispute)).then_some(*id)
        })
    }
}

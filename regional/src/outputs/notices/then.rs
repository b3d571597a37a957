//! An order as a record left it. Notices are derived from a later state, and must not depend on how soon the next step
//! follows.

use domain::{
    BreakdownLine, Cancellation, Event, Fee, FeeBasis, Line, LineKind, Receipt, Reservation, Show, WithId,
};

use crate::runtime::projection_queue::PositionedRecord;

pub(super) struct OrderThen<'a> {
    show: &'a Show,
    pub order: WithId<'a, Reservation>,
    /// Those of the record and of earlier ones.
    pub receipts: Vec<Receipt<'a>>,
    later_receipts: Vec<Receipt<'a>>,
    pub seats: Vec<Line>,
    given_up: &'a [Line],
}

impl<'a> OrderThen<'a> {
    /// `later`: the records between this one and the state.
    pub fn of(
        show: &'a Show,
        order: WithId<'a, Reservation>,
        record: &PositionedRecord,
        later: &[&PositionedRecord],
    ) -> Self {
        let mut receipts = show.receipts_of(&order);
        let of_next_entries = show.line_movements(record.seq).next().map_or(u32::MAX, |line| line.receipt);
        let issued = receipts.partition_point(|r| r.number < of_next_entries && r.at <= record.group.at);
        let later_receipts = receipts.split_off(issued);

        // Seats are given up in the order of the credit notes.
        let tickets = lines(&later_receipts).filter(|line| line.kind == LineKind::Ticket);
        let lost: usize = tickets.map(|line| usize::try_from(-line.quantity).unwrap_or(0)).sum();
        let given_up = &order.value().given_up;
        let (given_up, lost) = given_up.split_at(given_up.len().saturating_sub(lost));
        let mut seats: Vec<Line> = order.seats.iter().chain(lost).copied().collect();
        // A move of the customer issues a second ticket for a line.
        if order.tickets().count() > seats.len() + given_up.len() || show.plan.halls() > 1 {
            undo_moves(&mut seats, order, later);
        }
        seats.sort_by_key(|line| order.tickets().position(|ticket| ticket.seat == line.seat));
        Self { show, order, receipts, later_receipts, seats, given_up }
    }

    /// The seats that it held, or those that it had before its end.
    pub fn last_seats(&self) -> impl Iterator<Item = u32> {
        let lines = if self.has_ended() { self.given_up } else { &self.seats };
        lines.iter().map(|line| line.seat)
    }

    /// The seats with valid tickets.
    pub fn valid_seats(&self) -> impl Iterator<Item = u32> {
        self.seats.iter().filter(|_| !self.receipts.is_empty()).map(|line| line.seat)
    }

    pub fn has_ended(&self) -> bool {
        self.seats.is_empty()
    }

    /// What was paid for it, with the rounding of cash, and without refunds and cancellation fees. The price of a hold.
    pub fn total(&self) -> i64 {
        if self.receipts.is_empty() {
            return self.order.total_minor();
        }
        let paid = lines(&self.receipts).filter(|line| line.kind != LineKind::CancellationFee);
        paid.map(|line| line.gross).sum()
    }

    /// The fees that the record's cancellation does not refund.
    pub fn kept_fees(&self, cancellation: &Cancellation) -> i64 {
        let Some(terms) = self.order.terms().filter(|_| cancellation.keeps_fees) else { return 0 };
        let has_fees = |line: &Line| line.amount > 0;
        let canceled = self.given_up.iter().rev().take(cancellation.seats.len());
        let tickets: i64 = canceled.map(|line| i64::from(has_fees(line))).sum();
        let kept = |fee: &Fee| match fee.per {
            FeeBasis::Ticket => self.value_of(fee, tickets),
            FeeBasis::Order => self.value_of(fee, (tickets > 0 && !self.seats.iter().any(has_fees)).into()),
        };
        terms.fees.iter().filter(|fee| !fee.refundable).map(kept).sum()
    }

    /// What was left of `count` kept units of a fee. The order has the kept ones as one line, but only as they are at
    /// present. Receipts have the past, but only of all units together.
    fn value_of(&self, fee: &Fee, count: i64) -> i64 {
        let is_fee = |kind: LineKind, code: &str| kind == LineKind::Fee && code == fee.code;
        let (gross, quantity) = if lines(&self.later_receipts).any(|line| is_fee(line.kind, &line.code)) {
            let all = lines(&self.receipts).filter(|line| is_fee(line.kind, &line.code));
            all.fold((0, 0), |(gross, quantity), line| (gross + line.gross, quantity + line.quantity))
        } else {
            let mut all = self.show.lines_of(self.order.value()).into_iter();
            let kept = all.find(|line| is_fee(line.kind, line.code) && line.seat.is_none());
            kept.map_or((0, 0), |line| (line.left, line.quantity))
        };
        gross * count / quantity.max(1)
    }
}

fn lines<'a>(receipts: &'a [Receipt<'_>]) -> impl Iterator<Item = &'a BreakdownLine> {
    receipts.iter().flat_map(|receipt| &receipt.breakdown.lines)
}

fn undo_moves(seats: &mut [Line], order: WithId<'_, Reservation>, later: &[&PositionedRecord]) {
    let moves = later.iter().flat_map(|record| &record.group.events).flat_map(|event| match event {
        Event::SeatsMoved { reservation, moves, .. } if *reservation == order.id => {
            moves.iter().map(|moved| (moved.from, moved.to)).collect()
        }
        Event::Reseated { reservation, moves, .. } if *reservation == order.id => moves.clone(),
        _ => Vec::new(),
    });
    for (from, to) in moves.rev() {
        if let Some(line) = seats.iter_mut().find(|line| line.seat == to) {
            line.seat = from;
        }
    }
}

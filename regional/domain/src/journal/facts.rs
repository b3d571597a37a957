//! What other code needs to know about each kind of event and command.
//!
//! Invariant: the matches have no wildcard, so a new kind does not compile until its facts are stated. Other code asks
//! here instead of listing kinds.

use types::{PaymentId, RefundId, ReservationId, TicketId};

use crate::exchange::ExchangeCommand;
use crate::gift_book::BookEvent;
use crate::versions::{
    COMPANY_CARDS, DELAYS, MONEY, ORDERS, PAY_AT_COUNTER, PROGRAMME, RECORDS, WAITING, version_if,
};
use crate::vouchers::{VoucherCommand, VoucherEvent};
use crate::waiting::WaitingEvent;
use crate::{Command, Event, GivenBack, Handout, SalesCommand, ScanPurpose, ShowCommand};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventFacts {
    /// The lowest platform version at which the event may be written.
    pub version: u32,
    /// Whether it appears in the audit log: changes by staff to a show, to customers' orders or to money, and waived
    /// rules.
    pub is_audited: bool,
    /// Whether it changes the show's own data, such as its times and its status.
    pub touches_show: bool,
    /// The objects that it changes. A change of a refund is also one of its payment, and a change of a payment or a
    /// ticket is also one of its reservation; these need not be named.
    pub reservation: Option<Touch<ReservationId>>,
    pub payment: Option<Touch<PaymentId>>,
    pub refund: Option<Touch<RefundId>>,
    pub ticket: Option<TicketId>,
    /// What it adds to the reports, besides the refund that it starts.
    pub(crate) money: Option<MoneyMoved>,
}

/// An object that an event creates or changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Touch<Id> {
    pub id: Id,
    pub is_new: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MoneyMoved {
    Captured(PaymentId),
    RefundFailed(RefundId),
    RefundedManually {
        payment: PaymentId,
        handout: Handout,
    },
    HandoutReversed {
        payment: PaymentId,
        handout: Handout,
    },
    /// `total` includes what earlier events of the dispute charged back.
    ChargedBack {
        payment: PaymentId,
        total: i64,
    },
}

impl Event {
    pub fn facts(&self) -> EventFacts {
        use EventFacts as Facts;
        match self {
            Self::Led { .. } => Facts::NONE,
            Self::Created(created) => Facts::SHOW.audited().since(created.version()),
            Self::Delayed { .. } => Facts::SHOW.audited().since(DELAYS),
            Self::Rescheduled { .. } | Self::OnSaleChanged { .. } | Self::SeatLimitChanged { .. } => {
                Facts::SHOW.audited()
            }
            Self::ShowCanceled { returns_kept, .. } => {
                Facts::SHOW.audited().since(version_if(*returns_kept, MONEY))
            }
            // The change of the cinema or of the film has its own audit line.
            Self::FactsCorrected(correction) => Facts::SHOW.since(correction.now.version()),
            Self::DetailsChanged(_) | Self::FilmChanged(_) => Facts::SHOW.audited().since(PROGRAMME),

            Self::Blocked { .. } | Self::Unblocked { .. } => Facts::NONE.audited(),
            Self::HallChanged(_) => Facts::SHOW.audited().since(PROGRAMME),
            Self::Reseated { reservation, is_unnoticed, .. } => {
                Facts::of_reservation(*reservation).audited_if(!is_unnoticed).since(PROGRAMME)
            }
            Self::SeatsMoved { reservation, .. } | Self::ConfirmationRequested { reservation, .. } => {
                Facts::of_reservation(*reservation).audited()
            }

            Self::Reserved { reservation, seats, waived, .. } => {
                Facts { reservation: new(*reservation), ..Facts::NONE }
                    .audited_if(!waived.is_empty())
                    .since(version_if(seats.iter().any(|line| line.discount != 0), ORDERS))
            }
            Self::SeatsChanged { reservation, seats, waived, was } => Facts::of_reservation(*reservation)
                .audited_if(!waived.is_empty() || was.is_some())
                .since(version_if(seats.iter().any(|line| line.discount != 0), ORDERS)),
            Self::Lapsed { reservation }
            | Self::Extended { reservation, .. }
            | Self::Retaken { reservation } => Facts::of_reservation(*reservation),
            Self::KeptForCounter { reservation, .. } => {
                Facts::of_reservation(*reservation).audited().since(PAY_AT_COUNTER)
            }
            Self::TicketsImported { reservation, .. } => {
                Facts::of_reservation(*reservation).audited().since(crate::versions::IMPORTS)
            }
            Self::ItemsChanged { reservation, .. } => Facts::of_reservation(*reservation).since(ORDERS),
            Self::ItemsCanceled { reservation, .. } => {
                Facts::of_reservation(*reservation).audited().since(MONEY)
            }
            Self::ItemsHandedOut { reservation } => {
                Facts::of_reservation(*reservation).audited().since(ORDERS)
            }
            // The request for a confirmation in the same record has the audit line and the mail.
            Self::TicketsReissued { reservation, .. } => {
                Facts::of_reservation(*reservation).since(crate::versions::REISSUES)
            }
            Self::AccountsLinked { .. } => Facts::NONE.since(crate::versions::PERSONS),
            Self::Canceled(canceled) => {
                let refund = canceled
                    .refund
                    .as_ref()
                    .map_or(Facts::NONE, |back| Facts::of_new_refund(back.refund, back.payment));
                let facts = Facts { reservation: changed(canceled.reservation), ..refund };
                facts.audited().since(version_if(canceled.keeps_fees, ORDERS))
            }

            Self::Credited { reservation, .. } => Facts::of_reservation(*reservation).since(MONEY),
            Self::PricesChanged { from_card, .. } => {
                Facts::SHOW.audited().since(version_if(*from_card, ORDERS))
            }
            Self::TermsChanged { terms, was } => {
                let versions = terms.iter().chain(was).map(|terms| terms.version());
                Facts::SHOW.audited().since(versions.fold(ORDERS, u32::max))
            }

            Self::PaymentStarted { payment, method, book, .. } => {
                Facts { payment: new(*payment), ..Facts::NONE }
                    .audited_if(method.facts().needs_staff)
                    .since(method.facts().version.max(version_if(book.is_some(), COMPANY_CARDS)))
            }
            Self::PaymentPrepared { payment, .. }
            | Self::PaymentPending { payment }
            | Self::PaymentFailed { payment, .. } => Facts::of_payment(*payment),
            Self::PaymentCompleted { payment, .. } => {
                Facts::of_payment(*payment).moves(MoneyMoved::Captured(*payment))
            }
            Self::PartPaid { payment } => {
                Facts::of_payment(*payment).moves(MoneyMoved::Captured(*payment)).since(ORDERS)
            }
            Self::PaymentUnclaimed { payment, refund } => {
                Facts::of_new_refund(*refund, *payment).moves(MoneyMoved::Captured(*payment))
            }
            Self::PaymentDisputed { payment, dispute } => Facts::of_payment(*payment)
                .moves(MoneyMoved::ChargedBack { payment: *payment, total: dispute.charged_back }),
            // The state has neither its payment nor its refund.
            Self::StrayReturned { .. } => Facts::NONE,
            Self::MoneyReturned(GivenBack { refund, payment, .. }) => {
                Facts::of_new_refund(*refund, *payment).since(ORDERS)
            }
            Self::RefundStarted { refund, payment, keeps_seats, .. } => {
                Facts::of_new_refund(*refund, *payment).since(version_if(*keeps_seats, MONEY)).audited()
            }
            Self::RefundCompleted { refund } => Facts { refund: changed(*refund), ..Facts::NONE },
            Self::RefundFailed { refund, .. } => {
                Facts { refund: changed(*refund), ..Facts::NONE }.moves(MoneyMoved::RefundFailed(*refund))
            }
            Self::CashOwed { refund } => Facts { refund: changed(*refund), ..Facts::NONE }.since(MONEY),
            Self::HandoutReversed { payment, handout } => {
                Facts { refund: handout.refund.and_then(changed), ..Facts::of_payment(*payment) }
                    .moves(MoneyMoved::HandoutReversed { payment: *payment, handout: *handout })
                    .audited()
                    .since(MONEY)
            }
            Self::RefundedManually { payment, amount, cash, .. } => Facts::of_payment(*payment)
                .moves(MoneyMoved::RefundedManually {
                    payment: *payment,
                    handout: Handout { amount: *amount, cash: *cash, refund: None },
                })
                .since(version_if(cash.is_some(), MONEY))
                .audited(),

            Self::CheckedIn { ticket, forced, purpose, .. } => Facts { ticket: Some(*ticket), ..Facts::NONE }
                .audited_if(*forced || *purpose == ScanPurpose::Undo),

            Self::ExchangeStarted { reservation, trade_in }
                if trade_in.tax_rounding != 0
                    || !trade_in.vouchers.is_empty()
                    || trade_in.order.is_some() =>
            {
                Facts::of_reservation(*reservation).since(MONEY)
            }
            Self::ExchangeStarted { reservation, .. } | Self::Exchanged { reservation, .. } => {
                Facts::of_reservation(*reservation).since(ORDERS)
            }
            Self::ExchangeDeclined { .. } | Self::TransferReturned { .. } => Facts::NONE.since(ORDERS),

            Self::Waiting(event) => match **event {
                WaitingEvent::Paused { .. } => Facts::NONE.audited().since(WAITING),
                WaitingEvent::Joined(_)
                | WaitingEvent::Reduced { .. }
                | WaitingEvent::Left { .. }
                | WaitingEvent::Offered { .. } => Facts::NONE.since(WAITING),
            },

            // A store carries its own audit lines.
            Self::RecordsOpened { .. } | Self::Stored(_) => Facts::NONE.since(RECORDS),

            // The events that follow in the same record name the reservations and payments.
            Self::Basket(event) => Facts::NONE
                .audited_if(matches!(**event, crate::baskets::BasketEvent::ItemMarked { .. }))
                .since(crate::versions::BASKETS),
            Self::Book(event) => match **event {
                BookEvent::Issued(_) | BookEvent::CodeAdded { .. } | BookEvent::Blocked { .. } => {
                    Facts::NONE.audited().since(ORDERS)
                }
                BookEvent::Imported(_) => Facts::NONE.audited().since(crate::versions::IMPORTS),
                BookEvent::SaleReversed { .. } => Facts::NONE.audited().since(MONEY),
                BookEvent::Opened { .. }
                | BookEvent::Taken { .. }
                | BookEvent::Voided { .. }
                | BookEvent::PutBack { .. }
                | BookEvent::Redeemed { .. }
                | BookEvent::Released { .. } => Facts::NONE.since(ORDERS),
                BookEvent::Restored { .. } => Facts::NONE.since(MONEY),
            },
            Self::Voucher(event) => match **event {
                VoucherEvent::Applied { reservation, .. } => Facts::of_reservation(reservation).since(ORDERS),
                VoucherEvent::Requested { .. }
                | VoucherEvent::Dropped { .. }
                | VoucherEvent::Returned { .. } => Facts::NONE.since(ORDERS),
                VoucherEvent::Reseated { .. }
                | VoucherEvent::Carried { .. }
                | VoucherEvent::Passed { .. } => Facts::NONE.since(MONEY),
            },
        }
    }

    /// The refund that the event starts for a payment of the journal.
    pub fn started_refund(&self) -> Option<RefundId> {
        self.facts().started_refund()
    }
}

impl EventFacts {
    const NONE: Self = Self {
        version: 1,
        is_audited: false,
        touches_show: false,
        reservation: None,
        payment: None,
        refund: None,
        ticket: None,
        money: None,
    };
    const SHOW: Self = Self { touches_show: true, ..Self::NONE };

    pub(crate) fn started_refund(&self) -> Option<RefundId> {
        self.refund.filter(|refund| refund.is_new).map(|refund| refund.id)
    }

    /// The payment of which the event starts a refund.
    pub fn refunded_payment(&self) -> Option<PaymentId> {
        self.started_refund().and(self.payment).map(|payment| payment.id)
    }

    fn of_reservation(id: ReservationId) -> Self {
        Self { reservation: changed(id), ..Self::NONE }
    }

    fn of_payment(id: PaymentId) -> Self {
        Self { payment: changed(id), ..Self::NONE }
    }

    fn of_new_refund(id: RefundId, payment: PaymentId) -> Self {
        Self { refund: new(id), ..Self::of_payment(payment) }
    }

    fn since(self, version: u32) -> Self {
        Self { version, ..self }
    }

    fn audited(self) -> Self {
        self.audited_if(true)
    }

    fn audited_if(self, is_audited: bool) -> Self {
        Self { is_audited, ..self }
    }

    fn moves(self, money: MoneyMoved) -> Self {
        Self { money: Some(money), ..self }
    }
}

fn new<Id>(id: Id) -> Option<Touch<Id>> {
    Some(Touch { id, is_new: true })
}

fn changed<Id>(id: Id) -> Option<Touch<Id>> {
    Some(Touch { id, is_new: false })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandFacts {
    /// The command changes or ends an unpaid order, so a pending payment of that order is canceled to let it through.
    pub replaces_payment: bool,
    /// The direction in which the command may move cash at a till, whose rules then apply. Its events tell whether it
    /// does.
    pub cash: Option<CashFlow>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CashFlow {
    In,
    Out,
}

const PLAIN: CommandFacts = CommandFacts { replaces_payment: false, cash: None };
const REPLACES_PAYMENT: CommandFacts = CommandFacts { replaces_payment: true, ..PLAIN };

impl Command {
    pub fn facts(&self) -> CommandFacts {
        match self {
            Self::Sales(command) => command.facts(),
            Self::Show(command) => command.facts(),
            // The request of a basket checks the till once, because nothing may refuse a decided basket.
            Self::Day(_) | Self::Part(_) | Self::Book(_) | Self::Store(_) => PLAIN,
        }
    }
}

impl SalesCommand {
    pub fn facts(&self) -> CommandFacts {
        match self {
            Self::StartPayment(start) => CommandFacts {
                cash: start.method.is_at_counter().then_some(CashFlow::In),
                ..REPLACES_PAYMENT
            },
            Self::Refund(_) | Self::CancelItems(_) | Self::RefundManually(_) | Self::ReverseHandout(_) => {
                CommandFacts { cash: Some(CashFlow::Out), ..PLAIN }
            }
            Self::SettlePayment { .. }
            | Self::ReturnStray { .. }
            | Self::SettleRefund { .. }
            | Self::ExpireDue => PLAIN,
        }
    }
}

impl ShowCommand {
    pub fn facts(&self) -> CommandFacts {
        match self {
            Self::ChangeShow(_)
            | Self::Delay { .. }
            | Self::CorrectFacts(_)
            | Self::CancelShow { .. }
            | Self::RaiseDue { .. }
            | Self::CancelRest { .. } => PLAIN,

            Self::Block { .. } | Self::Unblock { .. } | Self::MoveSeats(_) | Self::ChangeHall(_) => PLAIN,

            Self::Reserve(_)
            | Self::HandOutItems { .. }
            | Self::LinkAccounts { .. }
            | Self::Release { .. }
            | Self::Reissue(_)
            | Self::RequestConfirmation { .. } => PLAIN,
            Self::ChangeSeats(_) | Self::ChangeItems { .. } | Self::KeepForCounter { .. } => REPLACES_PAYMENT,
            Self::Cancel(cancel) => {
                CommandFacts { cash: cancel.by_staff.then_some(CashFlow::Out), ..REPLACES_PAYMENT }
            }

            Self::CheckIn(_) | Self::Exit(_) | Self::UndoScan(_) | Self::ScanGroup(_) => PLAIN,

            // The cash of an exchange leaves in another show than the one where it starts, so its request checks the till.
            Self::Exchange(command) => match **command {
                ExchangeCommand::Start { .. } | ExchangeCommand::Take(..) | ExchangeCommand::PutBack(..) => {
                    PLAIN
                }
            },

            Self::Waiting(_) | Self::ImportTickets { .. } => PLAIN,
            Self::Voucher(command) => match command {
                VoucherCommand::Request { .. } => REPLACES_PAYMENT,
                VoucherCommand::Apply(_) | VoucherCommand::Drop(_) | VoucherCommand::Return(_) => PLAIN,
            },
        }
    }
}

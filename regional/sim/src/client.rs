//! Customers, staff and integrators. They reserve, change, pay, cancel, refund, check in, block and read.
//! Some requests are nonsense, some are sent twice at once, and those of unknown outcome are repeated under
//! the same key.

use std::rc::Rc;

use domain::{
    Command, CommandRequest, Key, Method, ReservationStatus, Reserve, SalesCommand, SeatSelection,
    ShowCommand,
};
use history::{Operation, Response};
use types::{PaymentId, ReservationId, TicketId, UserId};
use uuid::Uuid;

use crate::event::{Event, Inquiry, ShowAnswer};
use crate::gateway::{Call, DEADLINE, Ended};
use crate::process::wall;
use crate::world::World;

/// The maximum number of times that a client sends a request without a definite answer.
const TRIES: u32 = 4;

pub struct Client {
    pub user: UserId,
    /// The request that the client waits for, how often it was sent, and the number of its open calls.
    pending: Option<Pending>,
}

struct Pending {
    show: u8,
    request: Inquiry,
    what: &'static str,
    tries: u32,
    open: u32,
    unsettled: bool,
}

/// The account under which clients act as staff: in their own orders staff are customers.
pub const STAFF: UserId = UserId(Uuid::from_u128(0x4001));

fn needs_staff(command: &Command) -> bool {
    match command {
        Command::Show(ShowCommand::Reserve(command)) => command.by_staff,
        Command::Show(ShowCommand::ChangeSeats(command)) => command.by_staff,
        Command::Show(ShowCommand::Cancel(command)) => command.by_staff,
        Command::Sales(SalesCommand::StartPayment(command)) => command.method == Method::Cash,
        Command::Sales(
            SalesCommand::Refund(_)
            | SalesCommand::RefundManually(_)
            | SalesCommand::ReverseHandout(_)
            | SalesCommand::CancelItems(_),
        )
        | Command::Show(
            ShowCommand::CheckIn(_)
            | ShowCommand::Exit(_)
            | ShowCommand::ScanGroup(_)
            | ShowCommand::KeepForCounter { .. }
            | ShowCommand::UndoScan(_)
            | ShowCommand::HandOutItems { .. }
            | ShowCommand::MoveSeats(_)
            | ShowCommand::RequestConfirmation { .. },
        ) => true,
        _ => false,
    }
}

impl Client {
    pub fn new(no: u32) -> Self {
        Self { user: UserId(Uuid::from_u128(0x5000 + u128::from(no))), pending: None }
    }
}

/// What a customer can know of a show: everything that was acknowledged.
#[derive(Default)]
pub struct KnownState {
    pub own: Vec<ReservationId>,
    pub unpaid: Vec<ReservationId>,
    pub paid: Vec<ReservationId>,
    pub payments: Vec<PaymentId>,
    pub tickets: Vec<TicketId>,
    /// All customers' payments for which money is owed, as staff see them.
    pub owed: Vec<PaymentId>,
    /// All payments of which staff have handed out money.
    pub handed_out: Vec<PaymentId>,
}

impl World {
    fn known(&self, show: u8, user: UserId) -> KnownState {
        let mut known = KnownState::default();
        let Some(state) = self.truths[usize::from(show)].show() else { return known };
        for payment in state.sales.payments.values() {
            known.owed.extend((payment.owed() > 0).then_some(payment.id));
            known.handed_out.extend(payment.last_handout().map(|_| payment.id));
        }
        for reservation in state.sales.of_customer(Some(user)) {
            known.own.push(reservation.id);
            match reservation.status {
                ReservationStatus::Reserved => known.unpaid.push(reservation.id),
                ReservationStatus::Paid => known.paid.push(reservation.id),
                _ => {}
            }
            known.payments.extend(state.sales.payments_of(&reservation).map(|payment| payment.id));
            known.tickets.extend(reservation.tickets().map(|ticket| ticket.id));
        }
        known
    }

    /// The client continues: it repeats a request of unknown outcome, or thinks of a new one.
    pub fn client_acts(&mut self, no: u32) {
        let at = usize::try_from(no).unwrap_or(0);
        let Some(pending) = &mut self.clients[at].pending else {
            self.think(no);
            return;
        };
        if pending.open > 0 {
            return;
        }
        if !pending.unsettled || pending.tries >= TRIES {
            self.clients[at].pending = None;
            self.think(no);
            return;
        }
        self.counts.add("client: again under its key");
        self.call(no);
    }

    fn think(&mut self, no: u32) {
        if self.healed_at.is_some() {
            return;
        }
        let at = usize::try_from(no).unwrap_or(0);
        let user = self.clients[at].user;
        let Some((show, what, request)) = self.choose(no, user) else {
            let later = self.soon(self.setup.think.0, self.setup.think.1);
            self.queue.push(later, Event::Client(no));
            return;
        };
        let request = match request {
            None => Inquiry::Read,
            Some(command) => Inquiry::Command(Rc::new(self.with_key(user, command))),
        };
        self.clients[at].pending = Some(Pending { show, request, what, tries: 0, open: 0, unsettled: true });
        self.call(no);
        // A double click, possibly through another gateway.
        if self.chance.chance(40) && what != "read" {
            self.counts.add("client: twice at once");
            self.call(no);
        }
    }

    fn choose(&mut self, no: u32, user: UserId) -> Option<(u8, &'static str, Option<Command>)> {
        if self.setup.emphasis == crate::Emphasis::GiftOrders && self.chance.chance(600) {
            return self
                .choose_gift_request(user)
                .map(|(journal, what, command)| (journal, what, Some(command)));
        }
        if self.setup.has_tills() {
            return self
                .choose_beside_tills(no, user)
                .map(|(show, what, command)| (show, what, Some(command)));
        }
        if self.day.is_some() {
            // Each client visits one company.
            let journals = [0, 3, 6].map(|first| first + no as usize % 3);
            let (show, what, command) = self.choose_purchase(journals, no, user)?;
            return Some((self.names.journal(show)?, what, Some(command)));
        }
        let show = u8::try_from(self.chance.below(self.setup.shows.into())).unwrap_or(0);
        // Only the journal of records follows the shows here.
        if usize::from(show) >= self.facts.len() {
            let (what, request) = self.choose_store(show);
            return Some((show, what, request));
        }
        if self.setup.emphasis == crate::Emphasis::WaitingLists && self.chance.chance(200) {
            return Some((show, "wait", Some(self.choose_waiting(user))));
        }
        let known = self.known(show, user);
        self.choose_request(show, user, &known).map(|(what, request)| (show, what, request))
    }

    fn with_key(&mut self, user: UserId, command: Command) -> CommandRequest {
        // A store is repeated under its own id.
        if matches!(command, Command::Store(_)) {
            return CommandRequest { command, by: None, key: None, trace: None, from: None };
        }
        let (mut id, mut body) = ([0; 16], [0; 16]);
        id[..8].copy_from_slice(&self.chance.word().to_le_bytes());
        id[8..].copy_from_slice(&self.chance.word().to_le_bytes());
        body[..8].copy_from_slice(&self.chance.word().to_le_bytes());
        // Occasionally a key is reused for another request.
        let used = self.history.len() as u64;
        if self.chance.chance(8)
            && let Some(before) = self.history.get(usize::try_from(self.chance.below(used)).unwrap_or(0))
            && let Some(key) = &before.key
            && let Some(known) = self.keys.get(key)
        {
            id = *known;
        }
        self.keys.insert(history::hex(&id), id);
        let by = if needs_staff(&command) && !self.chance.chance(50) { STAFF } else { user };
        CommandRequest { command, by: Some(by), key: Some(Key { id, body }), trace: None, from: None }
    }

    /// Sends the pending request once more.
    fn call(&mut self, no: u32) {
        let at = usize::try_from(no).unwrap_or(0);
        let now = self.now;
        let gateway = u8::try_from(self.chance.below(self.setup.regions.into())).unwrap_or(0);
        let Some(pending) = &mut self.clients[at].pending else { return };
        pending.tries += 1;
        pending.open += 1;
        let (show, request, what) = (pending.show, pending.request.clone(), pending.what);
        let key = match &request {
            Inquiry::Command(request) => request.key.as_ref().map(|key| history::hex(&key.id)),
            Inquiry::Read => None,
        };
        let operation = self.history.len();
        self.history.push(Operation {
            client: no,
            show: self.names.journals[usize::from(show)],
            key,
            what: what.to_owned(),
            start: now,
            end: now,
            outcome: Response::Unknown,
        });
        let id = self.id();
        self.trace.log(now, || format!("client {no}: {what} of show {show} by gateway {gateway}, call {id}"));
        self.calls.insert(id, Call::new(no, operation, gateway, show, request, now));
        let first = self.soon(0, 5);
        self.queue.push(first, Event::Again(id));
        self.queue.push(now + DEADLINE, Event::CallLost(id));
    }

    /// A call ended. The client may never receive the result.
    pub fn client_receives(&mut self, call: &Call, ended: Ended) {
        let now = self.now;
        let is_lost = self.chance.chance(10);
        let response = match (is_lost, ended) {
            (true, _) => {
                self.counts.add("client: answer lost");
                Response::Unknown
            }
            (_, Ended::Unknown) => Response::Unknown,
            (_, Ended::NotDone) => Response::NotDone,
            (_, Ended::Answered(show_answer)) => match show_answer {
                ShowAnswer::Done { epoch, seq, index, repeated, .. } => {
                    Response::Ok { epoch, seq, index, repeated }
                }
                ShowAnswer::Already => Response::Already,
                ShowAnswer::Refused { refusal } => {
                    Response::Refused { code: crate::counts::first_word(&refusal) }
                }
                ShowAnswer::Read { epoch, seq, stamped } => Response::Read { epoch, seq, stamped },
                ShowAnswer::NotOwner { .. } | ShowAnswer::Unavailable => Response::NotDone,
                ShowAnswer::Unknown => Response::Unknown,
            },
        };
        self.counts.add(match &response {
            Response::Ok { repeated: false, .. } => "client: done",
            Response::Ok { repeated: true, .. } => "client: done before",
            Response::Already => "client: already so",
            Response::Refused { .. } => "client: refused",
            Response::NotDone => "client: not done",
            Response::Unknown => "client: unknown",
            Response::Read { stamped: true, .. } => "client: read, stamped",
            Response::Read { stamped: false, .. } => "client: read",
        });
        let is_answer = !matches!(response, Response::NotDone | Response::Unknown);
        if is_answer && self.healed_at.is_some() {
            self.served_at[usize::from(call.show)].get_or_insert(now);
        }
        self.trace.log(now, || format!("client {}: received {response:?}", call.client));
        if let Some(operation) = self.history.get_mut(call.operation) {
            operation.end = now;
            operation.outcome = response;
        }
        let Some(client) = self.clients.get_mut(usize::try_from(call.client).unwrap_or(0)) else { return };
        if let Some(pending) = &mut client.pending {
            pending.open = pending.open.saturating_sub(1);
            pending.unsettled &= !is_answer;
        }
        let later = self.soon(self.setup.think.0, self.setup.think.1);
        self.queue.push(later, Event::Client(call.client));
    }

    /// After everything healed: sends a command to each show, until it answers.
    pub fn probe(&mut self) {
        let Some(healed) = self.healed_at else { return };
        for show in 0..self.setup.shows {
            if self.served_at[usize::from(show)].is_some() {
                continue;
            }
            let gateway = u8::try_from(self.chance.below(self.setup.regions.into())).unwrap_or(0);
            let user = UserId(Uuid::from_u128(0x4000));
            let command = ShowCommand::Reserve(Reserve {
                id: ReservationId::new(
                    self.names.journals[usize::from(show)],
                    wall(self.now, 0),
                    self.chance32(),
                ),
                reference: "P".into(),
                customer: Some(user),
                contact: None,
                details: None,
                selection: SeatSelection::Best { count: 1, kind: None, category: None },
                origin: None,
                by_staff: true,
                items: Vec::new(),
                or_for_guest: None,
            })
            .into();
            let request = Inquiry::Command(Rc::new(self.with_key(user, command)));
            let key = match &request {
                Inquiry::Command(request) => request.key.as_ref().map(|key| history::hex(&key.id)),
                Inquiry::Read => None,
            };
            let operation = self.history.len();
            self.history.push(Operation {
                client: u32::MAX,
                show: self.names.journals[usize::from(show)],
                key,
                what: "probe".into(),
                start: self.now,
                end: self.now,
                outcome: Response::Unknown,
            });
            let id = self.id();
            let now = self.now;
            self.calls.insert(id, Call::new(u32::MAX, operation, gateway, show, request, now));
            self.queue.push(now, Event::Again(id));
            self.queue.push(now + DEADLINE, Event::CallLost(id));
        }
        if self.now < healed + 60_000 {
            self.queue.push(self.now + 1_000, Event::Probe);
        }
    }
}

//! Marquee's design: the leaders of shows, the journal and the projector as in a regional process, without HTTP.

use std::sync::Arc;

use common::tls::Tls;
use common::{CinemaId, HallId, MovieId, PaymentId, RegionName, ReservationId, ShowId, UserId, clock};
use domain::{
    Command, CommandRecord, CommandRequest, Created, Event, Key, Method, Origin, PlanRow, PlanSeat,
    PriceLine, Reserve, Rules, SalesCommand, SeatSelection, SeatType, ShowCommand, StartPayment,
};
use engine::leaders::{CommandResult, LeaderError, Leaders};
use engine::session::Session;
use engine::{Deps, Engine};
use jiff::SignedDuration;
use raft::client::{JournalRecord, RegistryClient, RegistryView};
use regional::outputs::projection::{Projector, ReadModels};
use regional::runtime::metrics::Metrics;
use regional::runtime::projection_queue::ProjectionQueue;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::{Booking, Design, Outcome, SEATS_A_BOOKING};

/// The number of seats in a row.
const ROW: u32 = 50;

pub struct Marquee {
    region: RegionName,
    view: RegistryView,
    leaders: Leaders,
    queue: ProjectionQueue,
    pool: deadpool_postgres::Pool,
    shows: Vec<ShowId>,
    /// The names of a show's seats, by number.
    names: Vec<String>,
    customers: Vec<UserId>,
    stop: CancellationToken,
}

impl Marquee {
    /// Creates `shows` shows of `seats` seats in the (migrated) database and leads them.
    pub async fn start(url: &str, shows: u32, seats: u32) -> anyhow::Result<Self> {
        let pool = migrations::pool(url, 8)?;
        let region: RegionName = "bench".parse()?;
        let stop = CancellationToken::new();
        // The owners of shows are set below, so no registry is needed.
        let registry = RegistryClient::new(&["http://127.0.0.1:1".to_owned()], &Tls::plain())?;
        let view = registry.watch(stop.clone());
        let queue = ProjectionQueue::default();
        let engine = Engine::start(Deps {
            region: region.clone(),
            regions: vec![region.clone()],
            pool: pool.clone(),
            guard: Default::default(),
            registry,
            view: view.clone(),
            endpoints: Arc::new(|_| Vec::new()),
            tls: Tls::plain(),
            // Higher than the session of any process that led shows in this database before.
            session: Session::fixed(clock::now().as_microsecond().unsigned_abs()),
            caught_up: Default::default(),
            projection: Arc::new(ReadModels { pool: pool.clone(), queue: queue.clone() }),
            metrics: engine::metrics::Metrics::new(&prometheus::Registry::new())?,
            stop: stop.clone(),
        });
        let leaders = engine.leaders.clone();
        let projector = Projector {
            store: engine.store.clone(),
            pool: pool.clone(),
            leaders: leaders.clone(),
            queue: queue.clone(),
            journals_behind: Metrics::new(&prometheus::Registry::new())?.projection_behind,
        };
        tokio::spawn(projector.run(stop.clone()));
        let (shows_led, names) = (Vec::with_capacity(shows as usize), Vec::new());
        let customers = (0..10_000).map(|_| UserId::new()).collect();
        let mut all = Self { region, view, leaders, queue, pool, shows: shows_led, names, customers, stop };
        all.add_led_shows(shows, seats).await?;
        Ok(all)
    }

    /// Creates more shows and leads them.
    pub async fn add_led_shows(&mut self, shows: u32, seats: u32) -> anyhow::Result<()> {
        let name = |seat: u32| format!("{}{}", row_name(seat / ROW), seat % ROW + 1);
        self.names.extend((u32::try_from(self.names.len())?..seats).map(name));
        for _ in 0..shows {
            let facts = facts(&self.region, seats);
            let id = facts.show;
            self.owns(id);
            let events = vec![Event::Created(Box::new(facts))];
            self.leaders.create(id, CommandRecord::new(clock::now(), events)).await?;
            self.shows.push(id);
        }
        self.queue.caught_up().await;
        Ok(())
    }

    /// Closes the pooled connections that nobody uses, which frees their buffers.
    pub fn close_idle_connections(&self) {
        drop(self.pool.retain(|_, _| false));
    }

    /// The number of shows that it leads.
    pub fn shows(&self) -> u32 {
        u32::try_from(self.shows.len()).expect("made one by one")
    }

    /// Adds shows that this process owns, but that no request needs.
    pub fn add_idle_shows(&self, shows: u32) {
        (0..shows).for_each(|_| self.owns(ShowId::new(&self.region)));
    }

    /// Sells two seats to a customer: reserves them, takes the payment and issues the tickets. Each command has an
    /// idempotency key.
    pub async fn sell(&self, booking: Booking) -> anyhow::Result<()> {
        let show = self.shows[booking.show as usize];
        let now = clock::now();
        let (id, payment) = (ReservationId::new(show, now, rand::random()), rand::random());
        let reserve = ShowCommand::Reserve(Reserve {
            id,
            reference: "K7QM2XPD".into(),
            customer: Some(UserId(Uuid::from_u128(rand::random()))),
            // A customer's address is stored with the account, not with the show.
            contact: None,
            details: None,
            selection: self.selection(booking),
            origin: Some(Origin(rand::random())),
            by_staff: false,
            items: Vec::new(),
            or_for_guest: None,
        });
        let pay = SalesCommand::StartPayment(StartPayment {
            id: PaymentId::new(show, now, payment),
            reservation: id,
            method: Method::Cash,
            token: None,
            limit: None,
            chance: payment,
        });
        for command in [Command::from(reserve), pay.into()] {
            let key = Some(Key { id: rand::random(), body: rand::random() });
            let by = Some(self.customers[0]);
            let (_, answer) = self
                .leaders
                .dispatch(show.into(), CommandRequest { command, by, key, trace: None, from: None })
                .await?;
            anyhow::ensure!(matches!(answer, CommandResult::Done { .. }), "{answer:?}");
        }
        Ok(())
    }

    fn selection(&self, booking: Booking) -> SeatSelection {
        let seats = booking.seat..booking.seat + SEATS_A_BOOKING;
        SeatSelection::Seats(seats.map(|seat| (self.names[seat as usize].clone(), None)).collect())
    }

    /// Records that this process owns a show which it did not create.
    pub(super) fn owns(&self, show: ShowId) {
        self.view.note(owned(show, &self.region));
    }

    pub(super) fn leaders(&self) -> &Leaders {
        &self.leaders
    }
}

fn owned(id: ShowId, region: &RegionName) -> JournalRecord {
    let (home, owner, replicas) = (region.clone(), region.clone(), vec![region.clone()]);
    JournalRecord { id: id.into(), home, owner, epoch: 1, replicas, prior: Vec::new() }
}

impl Drop for Marquee {
    fn drop(&mut self) {
        self.stop.cancel();
        self.leaders.stop_leading();
    }
}

fn row_name(row: u32) -> String {
    let letter = |n: u32| char::from(b'A' + (n % 26) as u8);
    if row < 26 { letter(row).to_string() } else { format!("{}{}", letter(row / 26 - 1), letter(row)) }
}

pub(super) fn facts(region: &RegionName, seats: u32) -> Created {
    let seat = |n: u16| PlanSeat { x: Some(n.into()), ..PlanSeat::new(n + 1, SeatType::Standard) };
    let row = |row: u32| PlanRow {
        y: Some(row as f32),
        ..PlanRow::new(row_name(row), (0..ROW.min(seats - row * ROW) as u16).map(seat).collect())
    };
    let (currency, starts_at) =
        ("EUR".parse().expect("a currency"), clock::now() + SignedDuration::from_hours(48));
    Created {
        cinema_name: "Bench".into(),
        address: "1 Bench Street".into(),
        hall: HallId::new(region),
        hall_name: "1".into(),
        layout_version: 1,
        movie: MovieId::new(),
        title: "A film".into(),
        runtime_min: 100,
        time_zone: "Europe/Berlin".into(),
        rows: (0..seats.div_ceil(ROW)).map(row).collect(),
        prices: vec![PriceLine { seat_type: SeatType::Standard, category: "adult".into(), amount: 1_000 }],
        // A few customers hold whole halls without paying.
        rules: Rules {
            max_seats_per_customer: Some(seats),
            refund_tiers: Vec::new(),
            hold_secs: 3_600,
            ..Rules::default()
        },
        ..Created::blank(ShowId::new(region), region.clone(), CinemaId::new(region), currency, starts_at)
    }
}

#[tonic::async_trait]
impl Design for Marquee {
    async fn settled(&self) {
        while self.queue.is_behind() {
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    }

    async fn book(&self, booking: Booking) -> anyhow::Result<Outcome> {
        let show = self.shows[booking.show as usize];
        let customer = self.customers[rand::random_range(0..self.customers.len())];
        let command = ShowCommand::Reserve(Reserve {
            id: ReservationId::new(show, clock::now(), rand::random()),
            reference: "BENCH".into(),
            customer: Some(customer),
            contact: None,
            details: None,
            selection: self.selection(booking),
            origin: None,
            by_staff: false,
            items: Vec::new(),
            or_for_guest: None,
        });
        let request = CommandRequest { command, by: Some(customer), key: None, trace: None, from: None };
        match self.leaders.execute(show, request).await {
            Ok((_, CommandResult::Done { .. })) => Ok(Outcome::Booked),
            Ok((_, CommandResult::Refused { .. } | CommandResult::Already)) => Ok(Outcome::Taken),
            Err(LeaderError::Busy) => Ok(Outcome::Busy),
            Err(error) => Err(error.into()),
        }
    }
}

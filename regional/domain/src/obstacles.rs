//! The causes of `wrong-state`. Each has a stable `reason` for programs, and a `detail` for people.
//!
//! Causes that a caller treats alike share a reason. `docs/reference/reasons.md` lists them all.

macro_rules! obstacles {
    ($($name:ident: $reason:literal, $detail:literal;)*) => {
        /// What in the present state prevents a command.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Obstacle {
            $(#[doc = $detail] $name,)*
        }

        impl Obstacle {
            pub const ALL: &[Self] = &[$(Self::$name),*];

            pub fn reason(self) -> &'static str {
                match self {
                    $(Self::$name => $reason,)*
                }
            }

            pub fn detail(self) -> &'static str {
                match self {
                    $(Self::$name => $detail,)*
                }
            }
        }
    };
}

obstacles! {
    NoReEntry: "no-re-entry", "the show does not allow visitors to enter again";
    NotInside: "not-inside", "the visitor is not inside";
    NotScanned: "not-scanned", "the ticket was not scanned";
    TicketUsed: "ticket-used", "a ticket of it was used";
    NoValidTicket: "no-valid-ticket", "a seat has no valid ticket";
    Paid: "paid", "the reservation is paid";
    NotPaid: "not-paid", "the reservation is not paid";
    Canceled: "canceled", "the reservation is canceled";
    Refunded: "refunded", "the reservation is refunded";
    NoConfirmationYet: "not-paid", "the reservation is not paid; there is no confirmation yet";
    NoTicketsToMove: "not-paid", "the reservation is not paid; change its seats instead";
    NoAddress: "no-address", "the reservation has no address";
    ImportedGetNoMail: "imported", "another system sold these tickets, so they get no mail";
    Imported: "imported", "another system sold these tickets; only their seats can be changed";
    ChangedTooOften: "changed-too-often", "the seats were changed too often; ask the cinema";
    NotExchangeable: "not-exchangeable", "the tickets cannot be exchanged";
    OtherCinema: "other-cinema", "the show belongs to another cinema or has another currency";
    OtherPrice: "other-price", "a new seat has another price; exchange the ticket instead";
    FreeSeating: "free-seating", "the show has free seating";
    NoItems: "no-items", "the reservation has no food or drink";
    TooFewItems: "too-few-items", "the order does not have that many of an item";
    HandedOut: "handed-out", "food and drink were handed out already";
    HandedOutNeedRefund: "handed-out", "food and drink were handed out already; refund them instead";
    ItemsOnly: "items-only", "this is not possible for food and drink without a ticket";
    Disputed: "disputed", "the payment is disputed";
    PaymentFailed: "payment-failed", "the payment failed; nothing was charged";
    NoBalance: "no-balance", "the means of payment has no balance";
    VoucherWithoutEffect: "voucher-without-effect", "the voucher makes no further seat cheaper";
    NothingOwed: "nothing-owed", "no money is owed for this payment";
    MoneyOwed: "money-owed", "money is owed for this payment; return that first";
    NothingHandedOut: "nothing-handed-out", "nothing of this payment was handed out";
    NeedsManager: "needs-manager", "only a manager can reverse a refund that was not paid from a drawer";
    VoidsFreeTickets: "voids-free-tickets", "the refund would void free tickets; refund manually";
    BoughtNothing: "bought-nothing", "the payment has bought no tickets";
    TillIsSelling: "till-is-selling", "a till is selling seats; try again in a moment";
    Overpaid: "overpaid", "more than its total is paid for the reservation";
    ExchangeInBasket: "exchange-in-basket", "the difference of an exchange is paid by itself";
    OtherCurrency: "other-currency", "the business day began in another currency";
    NotInBasket: "not-in-basket", "the basket does not hold the reservation";
    PriceChanged: "price-changed", "the price has just changed";
    ShowFarAway: "show-far-away", "the show is more than six hours away; change its start instead";
    ShowBeginsSoon: "show-begins-soon", "the show begins soon; only staff can change seats now";
    ShowBegun: "show-begun", "the show has begun";
    ShowOver: "show-over", "the show is over";
    SeatsAvailable: "seats-available", "enough seats are free; reserve them instead of waiting";
    NoSuchSeats: "no-such-seats", "the show does not sell that many such seats online";
    WaitingListPaused: "waiting-list-paused", "the cinema has paused the waiting list";
    WaitingListFull: "waiting-list-full", "the waiting list is full";
    HoldsSeats: "holds-seats", "you have unpaid seats of this show; pay for them or release them first";
    AlreadyWaiting: "already-waiting", "your email address is on this waiting list already";
    TooManyUnpaid: "too-many-unpaid", "you, or others at your network address, have reserved or wait for too many shows of this cinema";
    CorrectedTooOften: "corrected-too-often", "the address of this order was corrected too often";
    JoinedTooOften: "joined-too-often", "you, or others at your network address, have joined this waiting list too often";
    ShowCanceled: "show-canceled", "the show is canceled";
    ShowNotCanceled: "show-not-canceled", "the show is not canceled";
    NoDraftAfterSales: "show-has-sales", "a show with sales cannot become a draft; make it private instead";
    NoOtherFilmAfterSales: "show-has-sales", "the film of a show with sales cannot be replaced; cancel the show instead";
    HallChangedTooOften: "hall-changed-too-often", "the show has changed its hall too often";
    GiftCardsNotSold: "gift-cards-not-sold", "the cinema sells no gift cards online";
    TooManyGiftCards: "too-many-gift-cards", "too many gift cards were ordered today";
    GiftCardNeedsCard: "gift-card-needs-card", "a gift card is paid through the payment provider";
    GiftCardNotReversed: "gift-card-not-reversed", "reverse the sale of the gift card, which refunds it";
    ReservationExists: "id-taken", "there is such a reservation already";
    PaymentExists: "id-taken", "there is such a payment already";
    NotAShow: "wrong-journal", "this id does not belong to a show";
    NotABook: "wrong-journal", "a show is no book";
    NoBaskets: "wrong-journal", "a show decides no basket";
    NoRecords: "wrong-journal", "a show holds no records";
    RecordsTooLarge: "records-too-large", "the change exceeds a limit of records";
    NothingAdmits: "no-valid-ticket", "the reservation has no ticket that admits";
    ShowInOtherCurrency: "other-currency", "the show is sold in another currency";
    TakenBack: "taken-back", "a line was taken back already, or its gift card was used";
    BasketNotSold: "basket-not-sold", "the basket is not sold";
    VoucherNotApplied: "voucher-not-applied", "the voucher is not applied; redeem it with a new key";
}

//! Selects the means of payment of a method. A new method needs an implementation of [`Means`] and an arm here.

use show::Method;

use crate::payments::Means;
use crate::{exchanges, gift_codes, payments, shifts};

pub fn of(method: Method) -> &'static dyn Means {
    match method {
        Method::Card | Method::Online => &payments::Card,
        Method::Cash | Method::Terminal => &shifts::Cash,
        Method::GiftCard => &gift_codes::GiftCard,
        Method::Exchange => &exchanges::OldTickets,
    }
}

//! Selects the means of payment of a method. A new method needs an implementation of [`Means`] and an arm here.

use domain::Method;

use crate::box_office::shifts;
use crate::sales::payments::Means;
use crate::sales::{exchanges, gift_codes, payments};

pub fn of(method: Method) -> &'static dyn Means {
    match method {
        Method::Card | Method::Online => &payments::Card,
        Method::Cash | Method::Terminal => &shifts::Cash,
        Method::GiftCard => &gift_codes::GiftCard,
        Method::Exchange => &exchanges::OldTickets,
    }
}

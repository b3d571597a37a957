//! Tax in integers. Rates are in parts per million, because rates such as 8.875% need more than basis points.
//!
//! Invariant: the tax [`included`] in a net amount plus its [`added`] tax is that tax again. So the tax of a receipt
//! follows from gross amounts alone, whether prices include tax or not.

/// A rate of 100%.
pub(super) const WHOLE_PPM: u32 = 1_000_000;

/// The tax on a net amount.
pub(super) fn added(net: i64, ppm: u32) -> i64 {
    share(net, ppm.into(), WHOLE_PPM.into())
}

/// The tax within a gross amount.
pub(super) fn included(gross: i64, ppm: u32) -> i64 {
    share(gross, ppm.into(), i64::from(WHOLE_PPM) + i64::from(ppm))
}

/// `amount * part / whole`, with halves rounded away from zero.
pub(super) fn share(amount: i64, part: i64, whole: i64) -> i64 {
    let (product, whole) = (i128::from(amount) * i128::from(part), i128::from(whole.max(1)));
    i64::try_from((product + product.signum() * (whole / 2)) / whole).unwrap_or(i64::MAX)
}

/// Saturates, because a damaged journal may contain any amount.
pub(super) fn sum(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}

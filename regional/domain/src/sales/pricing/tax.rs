//! Tax in integers. Rates are in parts per million, because rates such as 8.875% need more than basis points.
//!
//! Invariant: the tax [`included`] in a net amount plus its [`added`] tax is that tax again. So the tax of a receipt
//! follows from gross amounts alone, whether prices include tax or not.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A rate of 100%.
pub(crate) const WHOLE_PPM: u32 = 1_000_000;
/// The number of taxes on one line.
pub(crate) const MAX_TAXES: usize = 4;

/// One of the taxes that make up a rate. Each is calculated on the net amount, and rounded by itself.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tax {
    /// Its name on receipts.
    #[schema(min_length = 1, max_length = 32, example = "GST")]
    pub label: String,
    /// In parts per million.
    #[schema(maximum = 1000000, example = 50000)]
    pub tax_ppm: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, try_from = "StatedRate")]
pub struct TaxRate {
    /// In parts per million. With `taxes`, their sum.
    #[schema(maximum = 1000000, example = 190000)]
    pub tax_ppm: u32,
    /// The taxes that make up the rate, if there are several or it has a name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 4)]
    pub taxes: Vec<Tax>,
}

/// A [`TaxRate`] in a request, which need not add up its taxes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StatedRate {
    tax_ppm: Option<u32>,
    #[serde(default)]
    taxes: Vec<Tax>,
}

impl TryFrom<StatedRate> for TaxRate {
    type Error = &'static str;

    fn try_from(StatedRate { tax_ppm, taxes }: StatedRate) -> Result<Self, Self::Error> {
        let sum = taxes.iter().map(|tax| tax.tax_ppm).reduce(u32::saturating_add);
        // Capped, so that an error names the taxes and not a field that the request lacks.
        let tax_ppm = tax_ppm.or(sum.map(|sum| sum.min(WHOLE_PPM))).ok_or("missing field `tax_ppm`")?;
        Ok(Self { tax_ppm, taxes })
    }
}

/// The amount of one [`Tax`], in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxPart {
    pub label: String,
    pub tax_ppm: u32,
    pub tax: i64,
}

/// How a line is taxed under its terms. Lines with equal rates are rounded together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate<'a> {
    /// The sum of the parts, if there are any.
    pub ppm: u32,
    pub parts: &'a [Tax],
    /// Whether the parts are added to prices. False without parts, where it makes no difference.
    is_added: bool,
}

impl<'a> Rate<'a> {
    pub(crate) fn new(ppm: u32, parts: &'a [Tax], prices_exclude_tax: bool) -> Self {
        Self { ppm, parts, is_added: prices_exclude_tax && !parts.is_empty() }
    }

    /// The tax on a net amount.
    pub fn added(self, net: i64) -> i64 {
        if self.parts.is_empty() {
            added(net, self.ppm)
        } else {
            sum(self.parts.iter().map(|part| added(net, part.tax_ppm)))
        }
    }

    /// The tax within a gross amount.
    pub fn included(self, gross: i64) -> i64 {
        if self.parts.is_empty() { included(gross, self.ppm) } else { sum(self.split(gross)) }
    }

    /// The amount of each part within a gross amount.
    pub fn split(self, gross: i64) -> Vec<i64> {
        let whole = i64::from(WHOLE_PPM) + i64::from(self.ppm);
        // The roundings of the other parts are in the gross amount too, so a share of it can miss what was added.
        let net = self.is_added.then(|| self.net_of(gross)).flatten();
        let amount = |part: &Tax| match net {
            Some(net) => added(net, part.tax_ppm),
            None => share(gross, part.tax_ppm.into(), whole),
        };
        self.parts.iter().map(amount).collect()
    }

    /// The net amount to which the taxes add exactly this much. Not every gross amount has one.
    fn net_of(self, gross: i64) -> Option<i64> {
        // Each rounding moves the gross amount by at most half a unit.
        let (near, reach) = (gross.saturating_sub(included(gross, self.ppm)), MAX_TAXES as i64);
        (near.saturating_sub(reach)..=near.saturating_add(reach))
            .find(|net| net.saturating_add(self.added(*net)) == gross)
    }
}

/// The tax on a net amount.
pub(crate) fn added(net: i64, ppm: u32) -> i64 {
    share(net, ppm.into(), WHOLE_PPM.into())
}

/// The tax within a gross amount.
pub(crate) fn included(gross: i64, ppm: u32) -> i64 {
    share(gross, ppm.into(), i64::from(WHOLE_PPM) + i64::from(ppm))
}

/// `amount * part / whole`, with halves rounded away from zero.
pub(crate) fn share(amount: i64, part: i64, whole: i64) -> i64 {
    let (product, whole) = (i128::from(amount) * i128::from(part), i128::from(whole.max(1)));
    i64::try_from((product + product.signum() * (whole / 2)) / whole).unwrap_or(i64::MAX)
}

/// Saturates, because a damaged journal may contain any amount.
pub(crate) fn sum(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}

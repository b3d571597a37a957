//! Reads whole numbers and amounts of money as people and spreadsheets write them.

use types::text::fold;
use types::{Currency, Money};

/// `12`, `12.0`, `12,00`, `1.2E+01`. `text` is folded.
pub fn whole(text: &str) -> Option<i64> {
    if text.contains('e') {
        let number: f64 = text.replace(',', ".").parse().ok()?;
        return (number.fract() == 0.0 && number.abs() < 1e15).then_some(number as i64);
    }
    let (whole, rest) = text.split_once(['.', ',']).unwrap_or((text, ""));
    // `1.000` may be a thousand.
    whole.parse().ok().filter(|_| rest.len() != 3 && rest.bytes().all(|b| b == b'0'))
}

/// The digits and marks of an amount, and what stands around them.
pub struct Written {
    pub digits: String,
    pub is_negative: bool,
    unit: String,
}

impl Written {
    pub fn new(text: &str) -> Option<Self> {
        let text = fold(text).replace('−', "-");
        // `25,-` is 25.
        let text = [",--", ",-", ".--", ".-"].iter().fold(text, |text, zero| text.replacen(zero, "", 1));
        let mut start = text.find(|c: char| c.is_ascii_digit())?;
        let end = text.rfind(|c: char| c.is_ascii_digit())? + 1;
        // `.50`, but not `Fr.50`.
        if text[..start].strip_suffix(['.', ',']).is_some_and(|rest| !rest.ends_with(char::is_alphabetic)) {
            start -= 1;
        }
        let around = format!("{}{}", &text[..start], &text[end..]);
        let mut digits: String = text[start..end].chars().filter(|c| !matches!(c, ' ' | '\'')).collect();
        if digits.contains('e') {
            let number: f64 = digits.replace(',', ".").parse().ok()?;
            digits = format!("{:.4}", Some(number).filter(|number| *number < 1e15)?);
        }
        let unit = around.chars().filter(|c| !matches!(c, '-' | '+' | '(' | ')' | ' ' | '.')).collect();
        let is_plain =
            digits.len() <= 30 && digits.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | ','));
        is_plain.then(|| Self { digits, is_negative: around.contains(['-', '(']), unit })
    }

    /// The number with this decimal mark, as its whole part and its decimals.
    pub fn parts(&self, mark: char) -> Option<(String, &str)> {
        let (whole, decimals) = self.digits.split_once(mark).unwrap_or((&self.digits, ""));
        let groups: Vec<&str> = whole.split(['.', ',']).collect();
        let is_grouped = match groups.as_slice() {
            // India has groups of two before the last.
            [first, middle @ .., last] => {
                (1..=3).contains(&first.len())
                    && !first.starts_with('0')
                    && last.len() == 3
                    && middle.iter().all(|group| (2..=3).contains(&group.len()))
            }
            _ => true,
        };
        (is_grouped && !decimals.contains(['.', ','])).then(|| (groups.concat(), decimals))
    }

    /// The decimal marks with which it is a number. Two only if they give different values, as for `1.234`.
    pub fn marks(&self) -> Vec<char> {
        if !self.digits.contains(['.', ',']) {
            return vec!['.'];
        }
        ['.', ','].into_iter().filter(|mark| self.parts(*mark).is_some()).collect()
    }

    /// For a column of cents. `25.00` or `25 €` contradicts its name.
    pub fn as_minor(&self, mark: char) -> Option<i64> {
        let (whole, decimals) = self.parts(mark)?;
        let minor: i64 =
            whole.parse().ok().filter(|_| matches!(decimals, "" | "0" | "0000") && self.unit.is_empty())?;
        Some(if self.is_negative { -minor } else { minor })
    }

    /// In minor units, or what is wrong with it.
    pub fn minor(&self, mark: char, currency: Currency) -> Result<i64, String> {
        if !is_unit_of(&self.unit, currency) {
            return Err(format!("is not an amount in {currency}"));
        }
        let (whole, decimals) = self.parts(mark).ok_or("is not an amount")?;
        let places = Money::new(0, currency).decimal().split_once('.').map_or(0, |(_, zeros)| zeros.len());
        let decimals = decimals.trim_end_matches('0');
        if decimals.len() > places {
            return Err(format!("has more decimals than {currency}"));
        }
        let minor: i64 = format!("0{whole}{decimals:0<places$}").parse().map_err(|_| "is too large")?;
        Ok(if self.is_negative { -minor } else { minor })
    }
}

/// Signs and names of currencies, folded, each with its codes.
const UNITS: &str = "€ EUR; euro EUR; euros EUR; £ GBP EGP; ¥ JPY CNY; 円 JPY; 元 CNY TWD; ₩ KRW; ₹ INR; rs INR PKR LKR NPR; \
    $ USD CAD AUD NZD MXN SGD HKD ARS CLP COP TWD UYU; us$ USD; c$ CAD; a$ AUD; s$ SGD; hk$ HKD; nz$ NZD; r$ BRL; \
    fr CHF; sfr CHF; kr SEK NOK DKK ISK; zl PLN; kc CZK; ft HUF; lei RON; ₺ TRY; tl TRY; ₴ UAH; ₽ RUB; ₪ ILS; ฿ THB; \
    ₱ PHP; ₫ VND; rp IDR; rm MYR; r ZAR";

/// The currency in a column's name, folded: `Balance (USD)`, `Wert [in €]`.
pub fn currency_in(name: &str) -> Option<String> {
    let mut words = name.split_once(['(', '['])?.1.split([' ', ')', ']']).take(3);
    let is_sign = |word: &str| UNITS.split("; ").any(|entry| entry.split(' ').next() == Some(word));
    words.find(|word| word.parse::<Currency>().is_ok() || is_sign(&fold(word))).map(fold)
}

pub fn is_unit_of(unit: &str, currency: Currency) -> bool {
    let is_sign = |entry: &str| {
        let mut words = entry.split(' ');
        words.next() == Some(unit) && words.any(|code| code == currency.as_str())
    };
    unit.is_empty() || unit.eq_ignore_ascii_case(currency.as_str()) || UNITS.split("; ").any(is_sign)
}

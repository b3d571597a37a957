//! The test's own books of the day, and what each closing and report must therefore state. Amounts are in cents.

use serde_json::{Value, json};

use crate::client::{Client, list};
use crate::counter_away::succeed;
use crate::fixtures::in_hours;

/// Every price includes its tax without a remainder.
#[derive(Clone, Copy, PartialEq)]
pub struct Article {
    pub code: &'static str,
    pub price: i64,
    pub tax_percent: i32,
}

pub const ADULT: Article = Article { code: "adult", price: 1284, tax_percent: 7 };
pub const CHILD: Article = Article { code: "child", price: 749, tax_percent: 7 };
pub const POPCORN: Article = Article { code: "popcorn", price: 428, tax_percent: 7 };
pub const COLA: Article = Article { code: "cola", price: 357, tax_percent: 19 };

/// What money was for. The shows come first.
#[derive(Clone, Copy, PartialEq)]
pub enum For {
    Running,
    Evening,
    Canceled,
    Food,
    NewCard,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Sale,
    Refund,
    /// Of money that was owed.
    Handout,
}

struct Entry {
    cashier: String,
    kind: Kind,
    purpose: For,
    method: &'static str,
    /// Negative if it goes back.
    amount: i64,
}

#[derive(Default)]
pub struct Tally {
    /// With their quantity, which is negative if they are taken back.
    pub goods: Vec<(For, Article, i64)>,
    money: Vec<Entry>,
}

/// A report, the fields that select rows, and the sums of these rows.
type Expected = (&'static str, Value, Value);

impl Tally {
    pub fn book(&mut self, cashier: &str, kind: Kind, entries: &[(For, &'static str, i64)]) {
        self.money.extend(entries.iter().map(|&(purpose, method, amount)| Entry {
            cashier: cashier.into(),
            kind,
            purpose,
            method,
            amount,
        }));
    }

    fn money(&self, wanted: impl Fn(&Entry) -> bool) -> i64 {
        self.money.iter().filter(|entry| wanted(entry)).map(|entry| entry.amount).sum()
    }

    /// Quantity, gross and tax.
    fn sold(&self, wanted: impl Fn(For, Article) -> bool) -> (i64, i64, i64) {
        let lines = self.goods.iter().filter(|(purpose, article, _)| wanted(*purpose, *article));
        lines.fold((0, 0, 0), |(count, gross, tax), (_, article, quantity)| {
            let (amount, rate) = (article.price * quantity, i64::from(article.tax_percent));
            (count + quantity, gross + amount, tax + amount * rate / (100 + rate))
        })
    }

    pub fn closing(&self, cashier: &str, float: i64, put_in: i64, taken_out: i64) -> Value {
        let own = |wanted: &dyn Fn(&Entry) -> bool| {
            self.money(|e| e.cashier == cashier && e.method != "gift_card" && wanted(e))
        };
        let of = |method: &str, kind| own(&|e| e.method == method && e.kind == kind);
        json!({
            "expected": float + own(&|e| e.method == "cash") + put_in - taken_out, "difference": 0,
            "put_in": put_in, "taken_out": taken_out,
            "cash_sales": of("cash", Kind::Sale), "cash_refunds": -of("cash", Kind::Refund),
            "owed_cash_handed_out": -of("cash", Kind::Handout),
            "terminal_sales": of("terminal", Kind::Sale),
            "terminal_refunds": -of("terminal", Kind::Refund) - of("terminal", Kind::Handout),
            "terminal_expected": own(&|e| e.method == "terminal"), "terminal_difference": 0,
            "sales_without_tickets": own(&|e| e.purpose == For::Food),
            "gift_card_sales": own(&|e| e.purpose == For::NewCard),
        })
    }

    fn of_shows(&self, shows: &[String]) -> Vec<Expected> {
        let mut all = Vec::new();
        for purpose in [For::Running, For::Evening, For::Canceled, For::Food] {
            let rows = shows
                .get(purpose as usize)
                .map_or(json!({"without_tickets": true}), |id| json!({"show_id": id}));
            let (tickets, gross, tax) = self.sold(|of, _| of == purpose && of != For::Food);
            let [cash, terminal] = ["cash", "terminal"]
                .map(|method| self.money(|e| (e.purpose, e.method, e.kind) == (purpose, method, Kind::Sale)));
            let refunded = -self.money(|e| e.purpose == purpose && e.kind != Kind::Sale);
            let takings = json!({"tickets": tickets, "cash": cash, "terminal": terminal, "card": 0, "online": 0,
                "refunded": refunded, "total": cash + terminal - refunded});
            all.push(("takings?", rows.clone(), takings.clone()));
            all.push(("reports/bookings?", rows.clone(), takings));
            all.push(("reports/occupancy?", rows.clone(), json!({"sold": tickets, "gross": gross})));
            all.push((
                "reports/distributor?",
                rows,
                json!({"admissions": tickets, "gross": gross, "tax": tax}),
            ));
        }
        all
    }

    fn of_sales(&self) -> Vec<Expected> {
        let (tickets, of_tickets, _) = self.sold(|purpose, _| purpose != For::Food);
        let ((count, gross, tax), received) =
            (self.sold(|_, _| true), self.money(|e| e.purpose != For::NewCard));
        let whole = json!({"tickets": tickets, "portions": count - tickets, "gross": received, "tax": tax, "net": received - tax});
        let mut all = vec![
            ("reports/sales?by=day&", json!({}), whole.clone()),
            ("reports/sales?by=film&", json!({}), whole.clone()),
            ("reports/sales?by=channel&", json!({"channel": "counter"}), whole),
            ("reports/sales?by=category&", json!({"kind": "rounding"}), json!({"gross": received - gross})),
            (
                "reports/movements?",
                json!({}),
                json!({"amount": self.money(|_| true), "rounding": received - gross}),
            ),
            ("reports/distributor?", json!({}), json!({"gross": of_tickets})),
            ("reports/unassigned-cash?", json!({}), json!({"amount": 0})),
            ("reports/shifts?", json!({}), json!({"late": 0})),
        ];
        let sums = |(_, gross, tax)| json!({"gross": gross, "tax": tax});
        for article in [ADULT, CHILD, POPCORN, COLA] {
            all.push((
                "reports/sales?by=category&",
                json!({"code": article.code}),
                sums(self.sold(|_, sold| sold == article)),
            ));
        }
        for rate in [7, 19] {
            all.push((
                "reports/sales?by=tax_rate&",
                json!({"tax_percent": f64::from(rate)}),
                sums(self.sold(|_, sold| sold.tax_percent == rate)),
            ));
        }
        all
    }

    fn of_method(&self, method: &str) -> Expected {
        let [paid, refunded, handed_out] = [Kind::Sale, Kind::Refund, Kind::Handout]
            .map(|kind| self.money(|e| (e.method, e.kind) == (method, kind) && e.purpose != For::NewCard));
        let cards = self.money(|e| (e.method, e.purpose) == (method, For::NewCard));
        let sums = json!({"paid": paid, "refunded": -refunded, "refunded_manually": -handed_out,
            "total": paid + refunded + handed_out, "gift_cards_sold": cards});
        ("reports/methods?", json!({"method": method}), sums)
    }

    /// The figures of the cinema's reports that differ from these books. `closings` are by cashier.
    pub async fn compare(
        &self,
        manager: &Client,
        cinema: &str,
        shows: &[String],
        closings: &[(String, Value)],
    ) -> Vec<String> {
        let mut expected = [self.of_shows(shows), self.of_sales()].concat();
        expected.extend(["cash", "terminal", "gift_card"].map(|method| self.of_method(method)));
        expected.extend(
            closings
                .iter()
                .map(|(cashier, sums)| ("reports/shifts?", json!({"cashier": cashier}), sums.clone())),
        );
        expected.sort_by_key(|(report, ..)| *report);
        let by_report: Vec<&[Expected]> = expected.chunk_by(|one, next| one.0 == next.0).collect();
        let ([from, to], mut wrong) = ([-48, 48].map(in_hours), Vec::new());
        for checks in by_report {
            let path = format!("{cinema}/{}from={}&to={}", checks[0].0, &from[..10], &to[..10]);
            let all = list(&succeed(manager.get(&path)).await.json(), "items");
            for (report, selection, sums) in checks {
                let mut rows = all.clone();
                rows.retain(|row| {
                    selection.as_object().unwrap().iter().all(|(field, value)| row[field] == *value)
                });
                wrong.extend(
                    differences(&rows, sums).iter().map(|why| format!("{report} {selection}: {why}")),
                );
            }
        }
        wrong
    }
}

/// The fields whose numbers or amounts in `rows` do not add up to those in `sums`.
pub fn differences(rows: &[Value], sums: &Value) -> Vec<String> {
    let differs = |(field, expected): (&String, &Value)| {
        let sum: Option<i64> =
            rows.iter().map(|row| row[field].get("amount").unwrap_or(&row[field]).as_i64()).sum();
        (sum != expected.as_i64()).then(|| format!("{field} is {sum:?}, not {expected}"))
    };
    sums.as_object().unwrap().iter().filter_map(differs).collect()
}

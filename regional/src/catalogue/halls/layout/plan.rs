//! A layout as a show's journal stores it.

use domain::{PlanRow, PlanSeat, anonymous_rows};

use super::{Layout, LayoutRow, LayoutSeat};

impl Layout {
    pub fn plan(&self, free_seating: bool) -> Vec<PlanRow> {
        let rows: Vec<PlanRow> = self.rows.iter().map(plan_row).collect();
        if free_seating { anonymous_rows(&rows) } else { rows }
    }
}

fn plan_row(row: &LayoutRow) -> PlanRow {
    let y = row.seats.first().map(|seat| seat.spot().y);
    let seat = |seat: &LayoutSeat| PlanSeat {
        number: seat.number.clone(),
        kind: seat.kind,
        x: Some(seat.spot().x),
        y: Some(seat.spot().y).filter(|own| Some(*own) != y),
    };
    PlanRow {
        row: row.row.clone(),
        separator: row.separator.clone(),
        y,
        seats: row.seats.iter().map(seat).collect(),
    }
}

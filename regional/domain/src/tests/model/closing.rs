//! The end of every story: the cinema cancels the show, and returns all money.

use super::super::*;

/// Each round needs the state after the one before.
pub const ROUNDS: [fn(&mut Stage) -> Vec<Command>; 4] =
    [cancel_all, refund_the_rest, reverse_rounded_handouts, settle_refunds];

pub fn by_manager(command: Command) -> CommandRequest {
    let by = Some(UserId(uuid::Uuid::from_u128(99)));
    CommandRequest { command, by, key: None, trace: None, from: None }
}

/// The cinema wins all disputes, and pending payments fail.
fn cancel_all(stage: &mut Stage) -> Vec<Command> {
    let outcome = |payment: WithId<'_, Payment>| match payment.dispute() {
        Some(_) => {
            Some((payment.id, Outcome::Disputed(Dispute { status: DisputeStatus::Won, charged_back: 0 })))
        }
        None => {
            payment.is_open().then(|| (payment.id, Outcome::Failed { reason: "no".into(), declined: false }))
        }
    };
    let outcomes: Vec<_> = stage.state.sales.payments.values().filter_map(outcome).collect();
    let settle = |(payment, outcome)| {
        SalesCommand::SettlePayment { payment, outcome, chance: 0, refund: stage.refund_id() }.into()
    };
    let mut commands: Vec<Command> = outcomes.into_iter().map(settle).collect();
    commands.push(ShowCommand::CancelShow { reason: "x".into() }.into());
    commands.push(ShowCommand::CancelRest { limit: usize::MAX, chance: stage.chance() }.into());
    commands
}

/// Food that was handed out, and the fees of ended orders if the show was canceled at version 2.
fn refund_the_rest(stage: &mut Stage) -> Vec<Command> {
    let paid =
        stage.state.sales.payments.values().filter(|p| !p.is_open() && p.status != PaymentStatus::Failed);
    let kept: Vec<PaymentId> = paid.filter(|p| p.remainder() > 0).map(|p| p.id).collect();
    let refund = |payment| {
        let (id, lines) = (stage.refund_id(), NamedLines::default());
        SalesCommand::Refund(NewRefund { id, payment, amount: None, reason: "x".into(), lines }).into()
    };
    kept.into_iter().map(refund).collect()
}

/// Coins that were handed out for the debt of a card differ from it for good, unless they come back.
fn reverse_rounded_handouts(stage: &mut Stage) -> Vec<Command> {
    let events = || stage.journal.iter().flatten().flat_map(|record| &record.events);
    let mut commands = Vec::new();
    for paid in stage
        .state
        .sales
        .payments
        .values()
        .filter(|paid| paid.method != Method::Cash && paid.last_handout().is_some())
    {
        let (mut handouts, payment) = (Vec::new(), paid.id);
        for event in events().filter(|event| event.facts().payment.is_some_and(|touch| touch.id == payment)) {
            match event {
                Event::RefundedManually { amount, cash, .. } => {
                    handouts.push(cash.is_some_and(|cash| cash != *amount))
                }
                Event::HandoutReversed { .. } => handouts.truncate(handouts.len() - 1),
                _ => {}
            }
        }
        let since_the_first = handouts.into_iter().skip_while(|is_rounded| !is_rounded);
        commands.extend(
            since_the_first
                .map(|_| SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager: true }).into()),
        );
    }
    commands
}

fn settle_refunds(stage: &mut Stage) -> Vec<Command> {
    let open = stage.state.sales.refunds.values().filter(|refund| refund.is_open());
    let owed = stage.state.sales.payments.values().filter(|payment| payment.owed() > 0);
    let manual = |payment| ManualRefund { payment, amount: None, reason: "x".into(), in_cash: false };
    open.map(|refund| SalesCommand::SettleRefund { refund: refund.id, failed: None }.into())
        .chain(owed.map(|payment| SalesCommand::RefundManually(manual(payment.id)).into()))
        .collect()
}

//! The second factor of staff: codes from an authenticator app, and recovery codes.
//!
//! Invariants: while an account has a factor, each of its sessions has shown a code; a trigger on `sessions` holds earlier
//! releases to that too. A code is checked and spent under the lock of the factor's row, so it works once, and concurrent
//! guesses all count. Guesses count for the account, from whichever network; only a caller who has proved the password
//! gets this far, so a stranger cannot cause a pause. Locks are taken in the order feed, account, factor.

mod codes;
pub mod own;
pub mod reset;
mod store;

use common::{Problem, SessionId, UserId};
use deadpool_postgres::Transaction;
use http::StatusCode;

pub use store::{SEAL_CONTEXT_PREFIX, delete};

use self::codes::Entered;
use self::store::Factor;
use super::attempts::count;
use super::store::Account;
use super::{User, key_rights};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed};

const WRONG_CODE: &str = "the code is wrong, or was used before";

/// Returns the transaction if it may create `session`: the account has no factor, or `otp` is right. Call it after the
/// password was checked, with the account locked.
pub async fn admit<'a>(
    app: &App,
    tx: Transaction<'a>,
    client: &Client,
    user: UserId,
    session: SessionId,
    otp: Option<&str>,
) -> Result<Transaction<'a>> {
    let Some(factor) = store::lock_enabled(&tx, user).await? else { return Ok(tx) };

    // Some clients send every parameter, if only empty.
    let Some(otp) = otp.filter(|otp| !otp.is_empty()) else {
        count("code_required");
        let detail = "this account has a second factor; send its code as `otp`";
        return Err(Problem::new(StatusCode::UNAUTHORIZED, "second-factor-required", detail).into());
    };
    let wrong = Problem::new(StatusCode::UNAUTHORIZED, "invalid-second-factor", WRONG_CODE);
    spend(app, tx, client, &factor, session, otp, wrong).await.inspect_err(|_| count("code_refused"))
}

/// Returns the transaction if `otp` is right, and spends the code in it. Otherwise commits it with the count of the
/// failure, so it must have no other changes yet, and fails with `wrong`.
async fn spend<'a>(
    app: &App,
    tx: Transaction<'a>,
    client: &Client,
    factor: &Factor,
    session: SessionId,
    otp: &str,
    wrong: Problem,
) -> Result<Transaction<'a>> {
    let user = factor.user;
    let code = match Entered::parse(otp) {
        Entered::FromApp(code) => code,
        // Also during a pause, so that whoever has stolen the password cannot keep the owner out.
        Entered::Recovery(code) => {
            if !store::spend_recovery_code(&tx, &app.sealing, user, &code).await? {
                return Err(wrong.into());
            }
            store::succeed(&tx, user, session, factor.last_step).await?;
            audit::write(&tx, client.audit_entry(Some(user), "user.second_factor_recover", user)).await?;
            return Ok(tx);
        }
    };
    let left = codes::pause(factor.failures).saturating_sub(factor.since_failure);
    if !left.is_zero() {
        let detail = "too many wrong codes; wait, or use a recovery code";
        let secs = u32::try_from(left.as_millis().div_ceil(1000)).unwrap_or(u32::MAX);
        return Err(Problem::too_many("too-many-attempts", detail, secs).into());
    }
    let (secret, now_secs) = (factor.secret(&app.sealing)?, common::clock::now().as_second());
    if let Some(step) = codes::accepted_step(&secret, code, now_secs, factor.last_step) {
        store::succeed(&tx, user, session, step).await?;
        return Ok(tx);
    }
    store::fail(&tx, user).await?;
    if factor.failures + 1 == codes::FREE_FAILURES {
        audit::write(&tx, client.audit_entry(None, "user.second_factor_pause", user)).await?;
    }
    tx.commit().await?;
    Err(wrong.into())
}

fn no_factor() -> Problem {
    Problem::conflict("no-second-factor", "the account has no second factor")
}

/// After the factor was turned on or removed: revokes the access tokens if a company's requirement makes them carry other
/// roles from now on. `tx` holds the feed's lock. Returns the feed's position.
async fn revoke_if_required(app: &App, tx: &Transaction<'_>, account: &Account) -> Result<i64> {
    if account.is_second_factor_required {
        key_rights::revoke_tokens(app, tx, &[account.user.id]).await
    } else {
        feed::head(tx).await
    }
}

/// Commits a change of the factor of `owner`, with its audit line and a mail to the owner.
async fn commit_change(
    app: &App,
    tx: Transaction<'_>,
    client: &Client,
    actor: UserId,
    action: &'static str,
    owner: &User,
) -> Result<()> {
    audit::write(&tx, client.audit_entry(Some(actor), action, owner.id)).await?;
    // An address that is not verified may belong to a stranger.
    if let Some(address) = owner.email.as_ref().filter(|_| owner.email_verified) {
        outbox::enqueue(&tx, Kind::SecondFactorChanged, Some(owner.id), address).await?;
    }
    tx.commit().await?;
    app.mail_sender.wake();
    Ok(())
}

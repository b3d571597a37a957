//! Callers that time out while a show is without a leader: the attempt to lead it continues, and no second
//! one competes with it.

use super::*;

const LOCK_HEAD: &str = "SELECT 1 FROM show_head WHERE show_id = $1 FOR UPDATE";
const ENTRIES: &str = "SELECT count(*) FROM show_journal WHERE show_id = $1";

/// A show that exists and has no leader.
async fn unled() -> (TestPostgres, Engine, ShowId) {
    let (server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    engine.leaders.stop_leading();
    wait_until("the show's task has ended", async || engine.metrics.journals_active.get() == 0).await;
    (server, engine, id)
}

async fn entries(engine: &Engine, id: ShowId) -> i64 {
    engine.pool.get().await.unwrap().query_one(ENTRIES, &[&id.0]).await.unwrap().get(0)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_caller_that_times_out_does_not_cancel_the_attempt() {
    let (_server, engine, id) = unled().await;
    let mut client = engine.pool.get().await.unwrap();
    let lock = client.transaction().await.unwrap();
    lock.execute(LOCK_HEAD, &[&id.0]).await.unwrap();
    let request = tokio::time::timeout(Duration::from_millis(200), engine.leaders.get(id)).await;
    assert!(request.is_err(), "the lock on the head delays every attempt");
    lock.rollback().await.unwrap();
    wait_until("the show is led", async || engine.leaders.get_if_led(id).is_some()).await;
    assert_eq!(entries(&engine, id).await, 2, "one entry that creates the show, and one that leads it");
}

#[tokio::test(flavor = "multi_thread")]
async fn callers_of_a_failed_attempt_and_later_ones_get_the_same_leadership() {
    let (_server, engine, id) = unled().await;
    let mut client = engine.pool.get().await.unwrap();
    let lock = client.transaction().await.unwrap();
    lock.execute(LOCK_HEAD, &[&id.0]).await.unwrap();
    let call = || {
        let engine = engine.clone();
        tokio::spawn(async move { engine.leaders.get(id).await })
    };
    let (first, second) = (call(), call());
    let failed = [first.await.unwrap(), second.await.unwrap()];
    for outcome in failed {
        let error = outcome.err().expect("the head is locked for longer than an attempt takes");
        assert!(matches!(error, LeaderError::Unavailable(_)), "{error}");
    }
    let later = [call(), call()];
    tokio::time::sleep(Duration::from_millis(100)).await;
    lock.rollback().await.unwrap();
    for call in later {
        call.await.unwrap().unwrap();
    }
    assert_eq!(entries(&engine, id).await, 2, "one attempt alone wrote an entry");
}

/// A store that needs 150 ms for a write, and callers that arrive every 150 ms and wait two seconds at most.
/// Two and a half seconds without the store must not keep the show from being led afterwards.
#[tokio::test(flavor = "multi_thread")]
async fn impatient_callers_do_not_keep_a_show_without_a_leader() {
    let (_server, engine, id) = unled().await;
    let mut client = engine.pool.get().await.unwrap();
    let slow_store = "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS
                      $$ BEGIN PERFORM pg_sleep(0.15); RETURN NEW; END $$;
                      CREATE TRIGGER slow BEFORE UPDATE ON show_head FOR EACH ROW EXECUTE FUNCTION slow()";
    client.batch_execute(slow_store).await.unwrap();
    let lock = client.transaction().await.unwrap();
    lock.execute(LOCK_HEAD, &[&id.0]).await.unwrap();
    let callers = tokio::spawn({
        let engine = engine.clone();
        async move {
            loop {
                let engine = engine.clone();
                let reserve =
                    async move { engine.leaders.execute(id, reserve_seat(id, "A1", None)).await.map(|_| ()) };
                tokio::spawn(tokio::time::timeout(Duration::from_secs(2), reserve));
                tokio::time::sleep(Duration::from_millis(150)).await;
            }
        }
    });
    tokio::time::sleep(Duration::from_millis(2_500)).await;
    lock.rollback().await.unwrap();
    wait_until("a caller is served", async || {
        let request = engine.leaders.execute(id, reserve_seat(id, "A2", None));
        matches!(tokio::time::timeout(Duration::from_secs(2), request).await, Ok(Ok(_)))
    })
    .await;
    callers.abort();
    // Created, led by at most two attempts (the first may time out), and one entry for each of two seats.
    let entries = entries(&engine, id).await;
    assert!(entries <= 5, "{entries} entries: attempts competed");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_show_whose_task_panics_is_led_again() {
    let (_server, engine, id) = unled().await;
    // After a decision the task works on a copy of the state. A task that has only just started reads the lock, and
    // would panic before it receives the command.
    let (handle, _) = engine.leaders.execute(id, reserve_seat(id, "Z99", None)).await.unwrap();
    let state = handle.link.committed.state.clone();
    let poison = std::thread::spawn(move || {
        let _lock = state.write().unwrap();
        panic!("poisons the lock, so that the show's task panics at its next commit");
    });
    poison.join().unwrap_err();
    let interrupted = engine.leaders.execute(id, reserve_seat(id, "A1", None)).await;
    assert!(matches!(interrupted, Err(LeaderError::OutcomeUnknown)));
    let (_, next) = engine.leaders.execute(id, reserve_seat(id, "A2", None)).await.unwrap();
    assert!(matches!(next, CommandResult::Done { .. }), "{next:?}");
}

//! Leaders write no event of a later platform version than the one in force.

use ::domain::{ChangeShow, ShowCommand};

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn a_new_feature_is_refused_until_the_upgrade_is_finished() {
    let (_server, url) = database(false).await;
    let engine = Engine::start(Deps { view: RegistryView::default(), ..deps(&url, 1) });
    let id = show(&engine).await;
    let (_, sale) = engine.leaders.execute(id, reserve_seat(id, "A1", None)).await.unwrap();
    assert!(matches!(sale, CommandResult::Done { .. }), "{sale:?}");

    let command =
        ShowCommand::ChangeShow(ChangeShow { prices_from_card: Some(true), ..ChangeShow::default() });
    let request = CommandRequest { command, ..reserve_seat(id, "A2", Some([7; 16])) };
    let (_, early) = engine.leaders.execute(id, request.clone()).await.unwrap();
    assert!(
        matches!(early, CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. }),
        "{early:?}"
    );

    engine.view.note_version(common::version::NEWEST);
    let (_, repeated) = engine.leaders.execute(id, request).await.unwrap();
    assert!(matches!(repeated, CommandResult::Done { .. }), "{repeated:?}");
}

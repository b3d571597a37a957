//! What managers and owners read of the audit log.

use common::proto::audit::audit_log_client::AuditLogClient;
use common::proto::audit::{Line, TellRequest};
use common::{AuditId, CinemaId};
use serde_json::{Value, json};

use crate::companies::{announce, channel, column, grant, new_company};
use crate::support::start;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn staff_read_only_the_lines_of_their_own_cinemas_and_teams() {
    let (_postgres, s) = start().await;
    let (root, ann) = (s.token("root").await, s.sign_up("ann").await);
    announce(&s, 3, &[]).await;
    let (north, south) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let [rex, lux, roxy] = ["eu", "us", "eu"].map(|home| CinemaId::new(&home.parse().unwrap()).to_string());
    let line = |target: &str, cinema: &str, company: &str| Line {
        id: AuditId::new().to_string(),
        at_micros: common::clock::now().as_microsecond(),
        actor: ann.clone(),
        action: "show.cancel".into(),
        target: target.into(),
        address: "203.0.113.9".into(),
        region: "eu".into(),
        cinema_id: cinema.into(),
        company_id: company.into(),
        about: json!({"cinema": target}).to_string(),
        ..Line::default()
    };
    let lines = vec![line("rex", &rex, &north), line("lux", &lux, &north), line("roxy", &roxy, &south)];
    // The first sender of a line need not know its cinema.
    let unplaced = vec![Line { cinema_id: String::new(), ..lines[0].clone() }, line("nowhere", "", "")];
    for lines in [unplaced, lines] {
        AuditLogClient::new(channel(&s)).tell(TellRequest { teller: "eu".into(), lines }).await.unwrap();
    }

    let with = async |roles: Value| {
        s.put(&format!("/v1/users/{ann}/roles"), &root, roles).await.expect(200);
        s.token("ann").await
    };
    let in_cinema = |company: &str| json!({"role": "manager", "company_id": company, "cinema_id": rex});
    for (roles, expected) in [
        (json!([in_cinema(&north)]), vec!["rex"]),
        (json!([in_cinema(&south)]), vec![]),
        (json!([grant("manager", &north), grant("employee", &south)]), vec!["lux", "rex"]),
        (json!([{"role": "manager", "region": "eu"}, in_cinema(&north)]), vec!["roxy", "rex"]),
    ] {
        let (token, mut targets, mut cursor) = (with(roles).await, Vec::new(), Some(String::new()));
        while let Some(after) = cursor {
            let page = s.get(&format!("/v1/audit?limit=1{after}"), &token).await;
            cursor = page.body["next_cursor"].as_str().map(|next| format!("&cursor={next}"));
            targets.extend(column(page, "target"));
        }
        assert_eq!(targets, expected);
    }
    s.get("/v1/audit", &with(json!([grant("employee", &north)])).await).await.problem(403, "forbidden");

    let owner = with(json!([grant("owner", &north), grant("employee", &south)])).await;
    let all = s.get("/v1/audit?names=true", &owner).await.expect(200).body;
    assert!(!all.to_string().contains(&south) && !all.to_string().contains("203.0.113.9"), "{all}");
    let newest = &all["items"][0];
    assert_eq!([&newest["action"], &newest["target_name"]], ["team.roles", "Some Body"]);
    let of = async |query: &str| s.get(&format!("/v1/audit?{query}"), &owner).await;
    assert!(column(of("kinds=user,policy,session").await, "id").is_empty());
    assert!(column(of(&format!("cinema_id={roxy}")).await, "id").is_empty());
    assert!(column(of("to=2020-01-01T00:00:00Z").await, "id").is_empty());
    let found = of(&format!("cinema_id={lux}&names=true")).await.expect(200).body["items"][0].take();
    assert_eq!([&found["about"]["cinema"], &found["actor_name"]], ["lux", "Some Body"]);
    assert_eq!(column(s.get("/v1/audit?kinds=show", &root).await, "address"), ["203.0.113.9"; 4]);
}

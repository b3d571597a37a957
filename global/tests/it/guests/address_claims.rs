//! An address that an account has not verified yields to the holder of the mailbox.

use serde_json::{Value, json};

use super::{Stage, stage};
use crate::support::PASSWORD;

impl Stage {
    async fn add_factor(&self, name: &str) {
        let sql = format!(
            "INSERT INTO second_factors (user_id, sealed, session_id, enabled)
             SELECT id, '', id, true FROM users WHERE username = '{name}'"
        );
        self.sql(&sql).await;
    }

    async fn reset(&self, email: &str) {
        self.service.post("/v1/auth/password/forgot", "", json!({ "email": email })).await.expect(202);
        let body = json!({"token": self.mailed_token(email, "reset").await, "password": PASSWORD});
        self.service.post("/v1/auth/password/reset", "", body.clone()).await.expect(204);
        self.service.post("/v1/auth/password/reset", "", body).await.problem(422, "invalid-mail-token");
    }

    async fn account(&self, login: &str) -> Value {
        self.service.get("/v1/me", &self.service.token(login).await).await.expect(200).body
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_proof_of_the_mailbox_takes_the_address_and_nothing_else() {
    let stage = stage().await;
    let (s, root) = (&stage.service, stage.service.token("root").await);
    for (name, has_verified) in [("reset", true), ("disabled", false), ("invitation", false), ("link", true)]
    {
        let (own, wanted) = (format!("{name}@marquee.example"), format!("{name}@elsewhere.example"));
        let id = s.sign_up(name).await;
        let path = format!("/v1/users/{id}");
        if has_verified {
            stage.verify(&own).await;
        }
        let cashier = json!({"role": "employee", "region": "eu"});
        s.put(&format!("{path}/roles"), &root, json!([cashier])).await.expect(200);
        for email in ["between@elsewhere.example", &wanted.to_uppercase(), &wanted] {
            s.patch("/v1/me", &s.token(name).await, json!({ "email": email })).await.expect(200);
        }
        stage.add_factor(name).await;
        if name == "disabled" {
            s.post(&format!("{path}/disable"), &root, json!({})).await.expect(200);
        }
        match name {
            "invitation" => {
                let token = stage.invite(&wanted).await.1;
                let body = json!({"token": token, "username": "kim", "name": "Kim", "password": PASSWORD});
                s.post("/v1/auth/invitations/sign-up", "", body).await.expect(201);
            }
            "link" => {
                let (call, body) = ("/v1/auth/guest/password", json!({ "password": PASSWORD }));
                s.post(call, &stage.guest(&wanted).await.0, body.clone()).await.problem(409, "email-taken");
                s.post(call, &stage.proven_guest(&wanted).await, body).await.expect(200);
            }
            _ => stage.reset(&wanted).await,
        }
        let holder = stage.account(&wanted).await;
        assert!(holder["id"] != id && !holder["roles"].as_array().unwrap().contains(&cashier), "{holder}");
        let left = s.get(&path, &root).await.body;
        let email = if has_verified { own } else { format!("{id}@no-address.invalid") };
        assert_eq!(
            json!([left["email"], left["email_verified"], left["second_factor"], left["roles"]]),
            json!([email, has_verified, true, [cashier]])
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reset_opens_the_account_itself_unless_its_factor_guards_something() {
    let stage = stage().await;
    let s = &stage.service;
    let (moved, left) = (s.sign_up("moved").await, s.sign_up("left").await);
    s.patch("/v1/me", &s.token("moved").await, json!({"email": "moved@new.example"})).await.expect(200);
    stage.add_factor("left").await;
    for (email, id) in [("moved@new.example", moved), ("left@marquee.example", left)] {
        stage.reset(email).await;
        assert_eq!(stage.account(email).await["id"], id);
    }

    s.sign_up("ann").await;
    for (name, verifies) in [("ann", true), ("root", false)] {
        let email = format!("{name}@new.example");
        s.patch("/v1/me", &s.token(name).await, json!({ "email": email })).await.expect(200);
        if verifies {
            stage.verify(&email).await;
        }
        stage.add_factor(name).await;
        stage.reset(&email).await;
        s.sign_in(&email).await.problem(401, "second-factor-required");
    }
}

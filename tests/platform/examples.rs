//! Sends every request example of the OpenAPI document to the platform, in an order in which each can succeed. Only
//! values that the platform issues are replaced: ids, tickets, and the tokens and codes of messages.
//!
//! A new operation with a body fails this journey until a step sends its example.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use common::webhook_signature::SigningSecret;
use ring::hmac;
use serde_json::{Value, json};

use crate::client::{Client, Request, text, unique_key};
use crate::fixtures;
use crate::world::{Person, World, step, wait_until};

const REGION: &str = "eu";
const DEADLINE: Duration = Duration::from_secs(30);

pub async fn walk(world: Arc<World>) {
    let mut examples = Examples::of(&crate::contract::document(&world).await);
    let admin = world.staff("admin", None).await;
    let show = create_show(&mut examples, &admin).await;
    sell(&mut examples, &world, &admin, &show).await;
    use_till(&mut examples, &world, &admin, &show).await;
    use_account(&mut examples, &world).await;
    use_second_factor(&mut examples, &world).await;
    manage_team(&mut examples, &world, &admin).await;
    buy_as_guest(&mut examples, &world, &show).await;
    administer(&mut examples, &world, &admin, &show).await;
    assert!(examples.unsent.is_empty(), "no step sends the examples of {:?}", examples.unsent);
    step("sent every request example");
}

struct Examples {
    /// Method, path and description of each operation.
    operations: Vec<(String, String, Value)>,
    unsent: BTreeSet<String>,
}

impl Examples {
    fn of(document: &Value) -> Self {
        let (mut operations, mut unsent) = (Vec::new(), BTreeSet::new());
        for (path, item) in document["paths"].as_object().unwrap() {
            for (method, operation) in item.as_object().unwrap() {
                if operation.get("requestBody").is_some() || !query(operation).is_empty() {
                    unsent.insert(text(operation, "operationId"));
                    operations.push((method.to_uppercase(), path.clone(), operation.clone()));
                }
            }
        }
        Self { operations, unsent }
    }

    fn operation(&self, name: &str) -> &(String, String, Value) {
        let found = self.operations.iter().find(|(.., operation)| operation["operationId"] == name);
        found.unwrap_or_else(|| panic!("{name} has no example"))
    }

    fn json(&self, name: &str) -> &Value {
        &self.operation(name).2["requestBody"]["content"]["application/json"]["example"]
    }

    /// One request for each content type. `id` has the path's parameters, with `/` between them;
    /// `issued` replaces members of the example.
    fn requests(&mut self, client: &Client, name: &str, id: &str, issued: &[(&str, &str)]) -> Vec<Request> {
        self.unsent.remove(name);
        let (method, path, operation) = self.operation(name);
        let mut ids = id.split('/').cycle();
        let path: Vec<&str> = path
            .split('/')
            .map(|part| if part.starts_with('{') { ids.next().unwrap() } else { part })
            .collect();
        let target = format!("{}?{}", path.join("/"), query(operation));
        let request =
            || client.request(method.parse().unwrap(), target.trim_end_matches('?')).key(&unique_key());
        let Some(content) = operation["requestBody"]["content"].as_object() else { return vec![request()] };
        let with_body = |(kind, media): (&String, &Value)| {
            let mut example = media["example"].clone();
            for (member, value) in issued {
                *example.get_mut(member).unwrap_or_else(|| panic!("{name} has no {member}")) =
                    (*value).into();
            }
            match kind.as_str() {
                "application/json" => request().json(example),
                "application/x-www-form-urlencoded" => {
                    let fields = example.as_object().unwrap().iter();
                    request()
                        .form(&fields.map(|(k, v)| (k.as_str(), v.as_str().unwrap())).collect::<Vec<_>>())
                }
                _ => request().raw(kind, example.as_str().unwrap()),
            }
        };
        content.iter().map(with_body).collect()
    }

    /// Sends an example, which must succeed. Returns the body of the response, if it has one.
    async fn send(&mut self, client: &Client, name: &str, id: &str, issued: &[(&str, &str)]) -> Value {
        let mut body = Value::Null;
        for request in self.requests(client, name, id, issued) {
            let response = request.await;
            assert!(response.status.is_success(), "the example of {name}: {response}");
            body = serde_json::from_slice(&response.body).unwrap_or_default();
        }
        body
    }
}

/// The query string of the parameters that have an example.
fn query(operation: &Value) -> String {
    let parameters = operation["parameters"].as_array().into_iter().flatten();
    let examples = parameters.filter(|parameter| parameter["in"] == "query").filter_map(|parameter| {
        let example = parameter.get("example").or(parameter["schema"].get("example"))?;
        Some(format!("{}={}", text(parameter, "name"), example.to_string().trim_matches('"')))
    });
    examples.collect::<Vec<_>>().join("&")
}

async fn create_show(examples: &mut Examples, admin: &Client) -> String {
    for import in examples.requests(admin, "import_movies", "", &[]) {
        let report = import.await.ok(200);
        assert_eq!((&report["created"], &report["rejected"]), (&json!(1), &json!(0)), "{report}");
    }
    let movie = text(&examples.send(admin, "create_movie", "", &[]).await, "id");
    examples.send(admin, "update_movie", &movie, &[]).await;
    examples.send(admin, "set_poster", &movie, &[]).await;
    let cinema = text(&examples.send(admin, "create_cinema", "", &[]).await, "id");
    examples.send(admin, "update_cinema", &cinema, &[]).await;
    examples.send(admin, "replace_price_card", &cinema, &[]).await;
    for name in ["import_programme", "import_gift_cards", "import_tickets"] {
        for import in examples.requests(admin, name, &cinema, &[]) {
            let report = import.await.ok(200);
            assert_eq!((&report["total"], &report["missing"]), (&json!(1), &json!([])), "{name}: {report}");
        }
    }
    let hall = text(&examples.send(admin, "create_hall", &cinema, &[]).await, "id");
    let ids = [("hall_id", hall.as_str()), ("movie_id", movie.as_str())];
    let show = text(&examples.send(admin, "create_show", "", &ids).await, "id");
    let mut programme = examples.json("publish_programme").clone();
    for (member, id) in ids {
        programme["create"][0][member] = id.into();
    }
    admin.post_once(&format!("/v1/cinemas/{cinema}/programme"), programme).await.ok(200);
    examples.unsent.remove("publish_programme");
    // The show keeps the layout with which it was created.
    examples.send(admin, "replace_hall_layout", &hall, &[]).await;
    examples.send(admin, "update_hall", &hall, &[]).await;
    for name in ["change_show", "block_seats", "unblock_seats"] {
        examples.send(admin, name, &show, &[]).await;
    }
    // Another show, because later examples need the seats of this one.
    let mut other = examples.json("create_show").clone();
    let later = text(&other, "starts_at").replace("-12-18T", "-12-27T");
    (other["hall_id"], other["movie_id"], other["starts_at"]) = (json!(hall), json!(movie), json!(later));
    let other = text(&admin.post_once("/v1/shows", other).await.ok(201), "id");
    examples.send(admin, "change_hall", &other, &[("hall_id", &hall)]).await;
    for name in [
        "list_movies",
        "list_cinemas",
        "list_shows",
        "get_takings",
        "programme_feed",
        "programme_calendar",
        "list_events",
    ] {
        examples.send(admin, name, &cinema, &[]).await;
    }
    keep_books(examples, admin, &cinema).await;
    show
}

async fn keep_books(examples: &mut Examples, admin: &Client, cinema: &str) {
    let shift = text(&examples.send(admin, "open_shift", cinema, &[]).await, "id");
    examples.send(admin, "correct_shift", &shift, &[]).await;
    examples.send(admin, "move_cash", &shift, &[]).await;
    examples.send(admin, "close_shift", &shift, &[]).await;
    for report in
        ["sales", "distributor", "methods", "movements", "shifts", "unassigned_cash", "used_cancellations"]
    {
        examples.send(admin, &format!("report_{report}"), cinema, &[]).await;
    }
    let schedule = text(&examples.send(admin, "create_return_schedule", cinema, &[]).await, "id");
    for name in ["replace_return_schedule", "send_return"] {
        examples.send(admin, name, &format!("{cinema}/{schedule}"), &[]).await;
    }
    for name in ["report_occupancy", "report_bookings", "set_till", "list_payouts", "list_payout_lines"] {
        examples.send(admin, name, cinema, &[]).await;
    }
}

async fn sell(examples: &mut Examples, world: &World, admin: &Client, show: &str) {
    let customer = world.customer(REGION).await.client;
    let unpaid = text(&examples.send(&customer, "create_reservation", show, &[]).await, "id");
    examples.send(&customer, "change_reservation", &unpaid, &[]).await;
    let cinema = text(&admin.get(&format!("/v1/shows/{show}")).await.ok(200), "cinema_id");
    examples.send(&customer, "order_gift_card", &cinema, &[]).await;
    examples.send(admin, "issue_gift_card", &cinema, &[]).await;
    let code = text(&examples.send(admin, "issue_voucher", &cinema, &[]).await, "code");
    examples.send(&customer, "look_up_gift_code", "", &[("cinema_id", &cinema), ("code", &code)]).await;
    examples.send(&customer, "redeem_voucher", &unpaid, &[("code", &code)]).await;
    examples.send(&customer, "change_items", &unpaid, &[]).await;
    examples.send(&customer, "cancel_reservation", &unpaid, &[]).await;

    let for_guest = json!({"seats": [{"seat": "A1"}], "guest": true});
    let sold =
        text(&admin.post_once(&format!("/v1/shows/{show}/reservations"), for_guest).await.ok(201), "id");
    let payment = text(&examples.send(admin, "create_payment", &sold, &[]).await, "id");
    examples.send(admin, "send_confirmation", &sold, &[]).await;
    examples.send(admin, "search_reservations", "", &[]).await;
    let tickets = fixtures::ticket_tokens(admin, &fixtures::reservation_now(admin, &sold).await).await;
    examples.send(admin, "create_check_in", show, &[("ticket", &tickets["A1"])]).await;
    examples.send(admin, "move_seats", &sold, &[]).await;
    examples.send(admin, "create_refund", &payment, &[]).await;

    let (paid, _) = fixtures::buy(&customer, show, &["C2"]).await;
    examples.send(admin, "exchange_tickets", &text(&paid, "id"), &[]).await;

    // A manual refund needs money that the provider did not refund.
    let held = fixtures::reserve(&customer, show, &["C1"]).await;
    let payment = text(&fixtures::pay(&customer, &held, "tok_refund_refused").await.ok(201), "id");
    examples.send(admin, "create_refund", &payment, &[]).await;
    wait_until("the refund to fail", DEADLINE, async || {
        let refunds = customer.get(&format!("/v1/payments/{payment}/refunds")).await.ok(200);
        (refunds["items"][0]["status"] == "failed").then_some(())
    })
    .await;
    examples.send(admin, "create_manual_refund", &payment, &[]).await;
}

async fn use_till(examples: &mut Examples, world: &World, admin: &Client, show: &str) {
    let (anonymous, show) = (world.gateway(REGION), admin.get(&format!("/v1/shows/{show}")).await.ok(200));
    let cinema = text(&show, "cinema_id");
    let cashier = world.new_staff(REGION, json!([{"role": "employee", "region": REGION}])).await;
    examples.send(&cashier.client, "set_pin", &cinema, &[]).await;
    let code = text(&examples.send(admin, "add_device", &cinema, &[]).await, "code");
    let secret = text(&examples.send(&anonymous, "enrol_device", "", &[("code", &code)]).await, "secret");
    let secret = ("secret", secret.as_str());
    examples.send(&anonymous, "list_device_cashiers", &cinema, &[secret]).await;
    let session =
        examples.send(&anonymous, "sign_in_at_device", &cinema, &[secret, ("cashier", &cashier.id)]).await;
    let till = signed_in(&anonymous, &session);

    let basket = text(&examples.send(&till, "quote_basket", &cinema, &[]).await, "basket_id");
    examples.send(&till, "sell_basket", &format!("{cinema}/{basket}"), &[]).await;
    let popcorn = json!({"items": [{"code": "popcorn", "quantity": 1}], "payment": {"cash": 1000}});
    let basket = fixtures::sell_basket(&till, &cinema, popcorn).await;
    examples.send(&till, "refund_basket", &format!("{cinema}/{basket}"), &[]).await;
    for name in ["list_baskets", "mark_item", "look_up_ticket"] {
        examples.send(&till, name, &format!("{cinema}/popcorn"), &[]).await;
    }

    // Only a show that begins soon admits at the cinema's door, and can be delayed.
    let hall = fixtures::new_hall(admin, &cinema, 1, 4).await;
    let soon = fixtures::show_body(&hall, &text(&show, "movie_id"), &fixtures::in_hours(1));
    let soon = text(&admin.post_once("/v1/shows", soon).await.ok(201), "id");
    let tickets = fixtures::ticket_tokens(admin, &fixtures::buy(admin, &soon, &["A1"]).await.0).await;
    examples.send(&till, "create_check_in_at_cinema", &cinema, &[("ticket", &tickets["A1"])]).await;
    examples.send(&till, "delay_show", &soon, &[]).await;
    // Later journeys must not choose this show.
    examples.send(admin, "cancel_show", &soon, &[]).await;
    examples
        .send(
            &anonymous,
            "sign_out_at_device",
            &cinema,
            &[secret, ("session_id", &text(&session, "session_id"))],
        )
        .await;
}

async fn use_account(examples: &mut Examples, world: &World) {
    let anonymous = world.gateway(REGION);
    // This platform has its admin, so the example can succeed only in `tests/server`.
    for request in examples.requests(&anonymous, "create_first_admin", "", &[]) {
        request.await.problem(422, "invalid-setup-token");
    }
    examples.send(&anonymous, "sign_up", "", &[]).await;
    let token = mailed_token(world, "verify").await;
    examples.send(&anonymous, "verify_email", "", &[("token", &token)]).await;
    let user = signed_in(&anonymous, &examples.send(&anonymous, "create_token", "", &[]).await);
    wait_for_seats(examples, world, &user).await;
    examples.send(&user, "update_me", "", &[]).await;
    let code = from_messages(world, "sms", |message| {
        let message = text(&serde_json::from_str(message).ok()?, "text");
        message.split(|c: char| !c.is_ascii_digit()).find(|word| word.len() == 6).map(str::to_owned)
    })
    .await;
    examples.send(&user, "verify_phone", "", &[("code", &code)]).await;
    examples.send(&user, "change_password", "", &[]).await;
    examples.send(&anonymous, "forgot_password", "", &[]).await;
    let token = mailed_token(world, "reset").await;
    examples.send(&anonymous, "reset_password", "", &[("token", &token)]).await;
    let user = signed_in(&anonymous, &examples.send(&anonymous, "create_token", "", &[]).await);
    examples.send(&user, "delete_me", "", &[]).await;
}

/// `user` has a confirmed address.
async fn wait_for_seats(examples: &mut Examples, world: &World, user: &Client) {
    let (admin, show) = (world.staff("admin", None).await, fixtures::new_show(world, REGION, 1, 2).await.id);
    fixtures::buy(&admin, &show, &["A1"]).await;
    examples.send(user, "join_waiting_list", &show, &[]).await;
    examples.send(&admin, "change_waiting_list", &show, &[]).await;
    // Later journeys must not choose this show.
    examples.send(&admin, "cancel_show", &show, &[]).await;
}

/// With accounts of its own, since other journeys sign in without a code.
async fn use_second_factor(examples: &mut Examples, world: &World) {
    let person = world.new_staff(REGION, json!([{"role": "admin"}])).await;
    let (client, password) = (&person.client, ("current_password", person.password.as_str()));
    let mut codes = set_up_second_factor(examples, &person).await;
    for name in ["renew_recovery_codes", "disable_second_factor"] {
        let code = codes["recovery_codes"][0].as_str().unwrap().to_owned();
        codes = examples.send(client, name, "", &[password, ("otp", &code)]).await;
    }
    let colleague = world.new_staff(REGION, json!([{"role": "operator"}])).await;
    set_up_second_factor(examples, &colleague).await;
    examples.send(client, "reset_second_factor", &colleague.id, &[password]).await;
}

async fn manage_team(examples: &mut Examples, world: &World, admin: &Client) {
    let company = text(&examples.send(admin, "create_company", "", &[]).await, "id");
    let grant = json!({"role": "owner", "company_id": company});
    let owner = crate::roles::new_member(world, admin, REGION, grant).await;
    examples.send(&owner.client, "update_company", &company, &[]).await;
    examples.send(&owner.client, "replace_shop", &company, &[]).await;
    let endpoint =
        examples.send(&owner.client, "create_webhook_endpoint", "", &[("company_id", &company)]).await;
    for name in ["rotate_webhook_secret", "update_webhook_endpoint"] {
        examples.send(&owner.client, name, &text(&endpoint, "id"), &[]).await;
    }
    let mut person = world.customer(REGION).await;
    let anonymous = world.gateway(REGION);
    examples.send(&owner.client, "create_invitation", &company, &[]).await;
    let token = token_mailed_to(world, "kim@example.org", "invitation").await;
    examples.send(&anonymous, "read_invitation", "", &[("token", &token)]).await;
    let kim = examples.send(&anonymous, "sign_up_by_invitation", "", &[("token", &token)]).await;
    let password = [("current_password", owner.password.as_str())];
    let open =
        examples.send(&owner.client, "create_invitation", &company, &[("email", "lee@example.org")]).await;
    for (name, object) in [("remove_team_member", kim), ("resend_invitation", open)] {
        examples.send(&owner.client, name, &format!("{company}/{}", text(&object, "id")), &password).await;
    }
    let email = text(&person.client.get("/v1/me").await.ok(200), "email");
    examples.send(&owner.client, "create_invitation", &company, &[("email", &email)]).await;
    let token = token_mailed_to(world, &email, "invitation").await;
    examples.send(&person.client, "accept_invitation", "", &[("token", &token)]).await;
    let ids = format!("{company}/{}", person.id);
    examples.send(&owner.client, "set_team_roles", &ids, &[]).await;
    person.client = world.sign_in(REGION, &person.username, &person.password).await;
    set_up_second_factor(examples, &person).await;
    examples.send(&owner.client, "reset_team_second_factor", &ids, &password).await;
    let member = world.sign_in(REGION, &person.username, &person.password).await;
    examples.send(&member, "leave_team", &company, &[("current_password", &person.password)]).await;
}

/// Returns the response with the recovery codes.
async fn set_up_second_factor(examples: &mut Examples, person: &Person) -> Value {
    let password = [("current_password", person.password.as_str())];
    let begun = examples.send(&person.client, "begin_second_factor", "", &password).await;
    let secret = data_encoding::BASE32_NOPAD.decode(text(&begun, "secret").as_bytes()).unwrap();
    let step = common::clock::now().as_second() / 30;
    let mac = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &secret), &step.to_be_bytes());
    let part = &mac.as_ref()[usize::from(mac.as_ref()[19] & 0xf)..][..4];
    let code = format!("{:06}", (u32::from_be_bytes(part.try_into().unwrap()) & 0x7fff_ffff) % 1_000_000);
    examples.send(&person.client, "confirm_second_factor", "", &[("otp", &code)]).await
}

async fn buy_as_guest(examples: &mut Examples, world: &World, show: &str) {
    let anonymous = world.gateway(REGION);
    let guest = signed_in(&anonymous, &examples.send(&anonymous, "open_guest_session", "", &[]).await);
    fixtures::buy(&guest, show, &["D1"]).await;
    let token = mailed_token(world, "tickets").await;
    examples.send(&anonymous, "send_guest_links", "", &[]).await;
    let tokens = examples.send(&anonymous, "open_guest_session_by_mail", "", &[("token", &token)]).await;
    examples.send(&signed_in(&anonymous, &tokens), "set_guest_password", "", &[]).await;
}

async fn administer(examples: &mut Examples, world: &World, admin: &Client, show: &str) {
    examples.send(admin, "set_user_roles", &world.customer(REGION).await.id, &[]).await;
    // It needs a recent sign-in.
    examples.send(&world.staff("admin", None).await, "create_api_key", "", &[]).await;
    let recent = world.staff("admin", None).await;
    for name in ["export_person", "erase_person"] {
        examples.send(&recent, name, "", &[]).await;
    }
    for name in ["remove_policy", "add_policy", "cancel_show", "move_show"] {
        examples.send(admin, name, show, &[]).await;
    }
    // The body is valid, but the only region of this platform is up. The journey `given-up` gives a region up.
    examples.requests(admin, "give_up_region", REGION, &[]).remove(0).await.problem(409, "region-not-down");
    // The journey `upgrade` adds and removes regions that run.
    examples.requests(admin, "add_region", "sa", &[]).remove(0).await.problem(409, "region-unreachable");
    assert_eq!(examples.requests(admin, "remove_region", REGION, &[]).remove(0).await.code(), 409);

    let secret = SigningSecret::text(world.secret("provider-webhook-secret").as_bytes());
    let (name, now) = ("receive_payment_webhook", common::clock::now().as_second());
    let signature =
        SigningSecret::parse(&secret).unwrap().sign("1", now, examples.json(name).to_string().as_bytes());
    let webhook = examples.requests(&world.gateway(REGION), name, "test", &[]).remove(0);
    let webhook = webhook.header("webhook-id", "1").header("webhook-timestamp", &now.to_string());
    let response = webhook.header("webhook-signature", &signature).await;
    assert_eq!(response.code(), 204, "{response}");
}

fn signed_in(anonymous: &Client, tokens: &Value) -> Client {
    anonymous.with_token(&text(tokens, "access_token"))
}

/// The token in the link to this page, from a mail to the address of the examples.
async fn mailed_token(world: &World, page: &str) -> String {
    token_mailed_to(world, "ann@example.org", page).await
}

async fn token_mailed_to(world: &World, address: &str, page: &str) -> String {
    from_messages(world, "mail", |mail| {
        let mail = mail.replace("\r\n", "\n").replace("=\n", "").replace("=3D", "=");
        let link = mail.lines().find(|line| line.contains(&format!("/account/{page}")))?;
        let token = link.split_once("token=")?.1;
        mail.contains(&format!("To: {address}\n")).then(|| token.to_owned())
    })
    .await
}

/// Waits until `find` returns a value for a file in this folder of sent messages.
async fn from_messages(world: &World, folder: &str, find: impl Fn(&str) -> Option<String>) -> String {
    wait_until(&format!("a message in {folder}"), DEADLINE, async || {
        let mut files = std::fs::read_dir(world.data.join(folder)).into_iter().flatten().flatten();
        files.find_map(|file| find(&std::fs::read_to_string(file.path()).ok()?))
    })
    .await
}

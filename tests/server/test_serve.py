"""`marquee init` and `marquee serve`."""

import http.client
import json
import os
import signal
import socket

from installation import ADMIN, HTTP, InstallationTest, free_port, long_test, until


class Serve(InstallationTest):
    def test_an_installation_sells_survives_a_kill_and_finishes_its_upgrade(self):
        token = self.init().split("/setup#")[1].split()[0]
        ops = f"127.0.0.1:{free_port()}"
        self.add_setting(f'raft.initial_version = 2\nops_listen = "{ops}"')
        server = self.serve()
        assert "finished the upgrade" in server.log.read_text()
        assert "already running" in self.marquee("serve", status=1)
        with HTTP.open(f"http://{ops}/metrics") as metrics:
            assert b'marquee_http_requests_in_flight{service="regional"}' in metrics.read()

        path = "/v1/auth/first-admin"
        assert self.api.post(path, {**ADMIN, "token": "wrong"}, 422)["code"] == "invalid-setup-token"
        assert self.api.post(path, {**ADMIN, "token": token, "password": "short"}, 422)["code"] == "invalid-request"
        self.api.post(path, {**ADMIN, "token": token})
        second = {**ADMIN, "token": token, "username": "bob", "email": "bob@example.org"}
        assert self.api.post(path, second, 422)["code"] == "invalid-setup-token"
        admin = self.api.as_admin()
        assert [user["username"] for user in admin.get("/v1/users")["items"]] == ["ann"]

        show = admin.new_show()
        card = {"method": "card", "token": "tok_ok", "return_url": self.api.url}
        assert admin.post(f"{admin.reserve(show)}/payments", card, 503)["code"] == "payment-unavailable"
        self.api.post("/v1/webhooks/payments/test", {}, 404)
        for port in json.loads((self.data / "run/ports.json").read_text()).values():
            with self.assertRaises((OSError, http.client.HTTPException)) as refused:
                HTTP.open(f"http://127.0.0.1:{port}/openapi.json", timeout=30)
            assert not hasattr(refused.exception, "status"), "an internal port responds without a certificate"

        sold, ticket = admin.sell(show)
        server.kill()
        server.wait()
        server = self.serve()
        assert admin.ticket(sold) == ticket
        admin.sell(show)
        assert not (self.data / "keys/setup").exists()
        assert "not compared:" not in self.marquee("verify", "--data", self.data)
        self.stop(server)
        assert not (self.data / "postgres/postmaster.pid").exists()

    def test_mistakes_are_named_and_nothing_is_overwritten(self):
        for flags, message in [
            (["--smtp-url", "mail.example"], "`mail.smtp_url` must be a URL"),
            (["--smtp-url", "smtps://box:pa#ss@mail.example"], "write # as %23"),
            (["--smtp-url", "smtps://box@cinema.example:2024#x@mail.example"], "write # as %23"),
            (["--smtp-url", "smtps://box:2024/x@mail.example"], "/ as %2F"),
            (["--stripe-key", "pk_live_1"], "`stripe`: `secret_key` must be"),
            (["--postgres-url", "db.example"], "`postgres_url` must have the form"),
        ]:
            assert message in self.init(*flags, status=1)
            assert not list(self.folder.iterdir())
        assert "marquee init" in self.marquee("serve", "--config", self.file, status=1)
        self.init()
        before = self.file.read_text(), (self.data / "keys/master").read_text()
        assert "exists already" in self.init(status=1)
        assert "is not empty" in self.init(file=self.folder / "second.toml", status=1)
        assert (self.file.read_text(), (self.data / "keys/master").read_text()) == before
        with socket.create_server(("127.0.0.1", self.port)):
            assert "another program uses this port" in self.marquee("serve", status=1)
        self.add_setting('regional.payments = { provider_url = "http://127.0.0.1:1", api_key = "a", webhook_secret = "b" }')
        assert "test provider" in self.marquee("serve", status=1)

    def test_a_service_ignores_the_variables_of_commands_and_names_a_wrong_one(self):
        errors = self.marquee("raft", status=1, MARQUEE_PASSWORD="a", MARQUEE_POSTGRES_URL="b")
        assert "`data_dir` is required" in errors
        assert "not a known setting" not in errors
        errors = self.marquee("raft", status=1, MARQUEE_LOG_FORMAT="xml")
        assert "must be one of: json, text (from MARQUEE_LOG_FORMAT in the environment)" in errors

    @long_test
    def test_ones_own_postgres_gets_both_databases_behind_a_proxy(self):
        flags = ["--postgres-url", f"{self.other_postgres()}-own", "--listen", f"127.0.0.1:{self.port}", "--behind-proxy"]
        self.init(*flags, url="https://tickets.example")
        server = self.serve()
        admin = self.first_admin()
        admin.sell(admin.new_show())
        assert not (self.data / "postgres").exists()
        self.stop(server)
        self.file.write_text(self.file.read_text().replace('"main"', '"other"'))
        assert 'set region = "main"' in self.marquee("serve", status=1)

    @long_test
    def test_it_ends_with_its_postgres_and_returns_at_other_internal_ports(self):
        self.data = self.folder / ("a long name, too long for a socket " * 3).strip()
        self.init("--data", self.data)
        server = self.serve()
        admin = self.first_admin()
        show = admin.new_show()
        os.kill(int((self.data / "postgres/postmaster.pid").read_text().split()[0]), signal.SIGQUIT)
        assert until(server.poll) == 1
        assert "Postgres has ended" in server.log.read_text()
        (self.data / "run/ports.json").unlink()
        self.serve()
        admin.sell(show)

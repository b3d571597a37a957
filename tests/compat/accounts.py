"""What a release's client does with accounts, rights and films."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

from client import Client
from running import Request

PASSWORD = "a seat in row F"
STAFF = {"manager": "manager", "cashier": "employee", "operator": "operator", "usher": "usher"}
# Callers whose token is an API key with that role.
KEY_ROLES = ("reader", "newsletter")
CUSTOMERS = ("ann", "bob")
ADMIN_PASSWORD = "only-for-this-sample-account-admin"
POSTER = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=="


def rule(role: str, resource: str, action: str, region: str = "*") -> dict[str, str]:
    return {"role": role, "region": region, "resource": resource, "action": action}


class Accounts:
    def __init__(self, client: Client, version: int) -> None:
        self.client, self.version = client, version
        self.ids: dict[str, str] = {}
        # What was handed out before the sample was packed, for use afterwards.
        self.secrets: dict[str, Any] = {}

    def create(self) -> None:
        client = self.client
        client.tokens["admin"] = self.sign_in("admin", ADMIN_PASSWORD)["access_token"]
        client.write("admin", "POST", "/v1/policies", rule("usher", "check_in", "create", "eu"), 201)
        client.write("admin", "POST", "/v1/policies", rule("manager", "show", "block"), 201)
        client.write("admin", "DELETE", "/v1/policies", rule("employee", "show", "block"), 204)
        for name in (*STAFF, *CUSTOMERS, "locked", "gone", "forgetful"):
            self.ids[name] = self.sign_up(name)
        for name, role in STAFF.items():
            grant = {"role": role} if role == "operator" else {"role": role, "region": "eu"}
            client.write("admin", "PUT", f"/v1/users/{self.ids[name]}/roles", [grant])
        for name in self.ids:
            tokens = self.sign_in(name)
            client.tokens[name], self.secrets[name] = tokens["access_token"], tokens["refresh_token"]
        client.write("", "POST", "/v1/auth/email/verify", {"token": client.mailed_token("ann@", "verify")}, 204)
        self.secrets["verify"] = client.mailed_token("bob@", "verify")
        client.write("ann", "PATCH", "/v1/me", {"name": "Änn Пример", "phone": "+4930123456", "region": "eu"} | self.proof())
        client.write("", "POST", "/v1/auth/password/forgot", {"email": "forgetful@example.org"}, 202)
        self.secrets["reset"] = client.mailed_token("forgetful@", "reset")
        client.write("admin", "POST", f"/v1/users/{self.ids['locked']}/disable")
        client.tokens["signed-out"] = self.sign_in("bob")["access_token"]
        client.write("signed-out", "POST", "/v1/auth/logout", None, 204)
        if self.version >= 2:
            for name in ("kiosk", "revoked"):
                key = client.post("admin", "/v1/auth/api-keys", {"name": name, "roles": [{"role": "partner", "region": "eu"}]})
                self.secrets[name], client.tokens[name] = key, self.use_key(key)["access_token"]
            client.write("admin", "DELETE", f"/v1/auth/api-keys/{key['id']}", None, 204)
            guest = {"email": "guest@example.org", "name": "Gus Guest"}
            client.tokens["guest"] = client.write("", "POST", "/v1/auth/guest", guest)["access_token"]

    def finish(self) -> None:
        """After these people have bought tickets."""
        self.client.write("gone", "DELETE", "/v1/me", self.proof() or None, 204)
        if self.version >= 2:
            self.secrets["tickets"] = self.client.mailed_token("guest@", "tickets")

    def read(self) -> None:
        client = self.client
        # An API key as a bearer token gets new claims each time, and its use would change the list of keys.
        for name in (name for name in client.tokens if name not in KEY_ROLES):
            client.get(name, "/v1/auth/verify", 401 if name in ("locked", "gone", "signed-out", "revoked") else 200)
        for path in ("/v1/me", "/v1/auth/sessions", "/v1/reservations", "/v1/payments"):
            client.get("ann", path)
        for path in ("/v1/users", "/v1/users?q=ANN", "/v1/policies?role=usher", "/v1/policies?role=employee&resource=show"):
            client.get("admin", path)
        client.get("admin", "/v1/policies?limit=100", may_grow=True)
        for path in ("/.well-known/jwks.json", "/v1/tickets/keys", "/v1/regions"):
            client.get("", path)
        if self.version >= 2:
            client.get("admin", "/v1/auth/api-keys")

    def use_old_secrets(self) -> None:
        client, secrets = self.client, self.secrets
        self.token({"grant_type": "refresh_token", "refresh_token": secrets["ann"]})
        self.sign_in("bob")
        client.write("", "POST", "/v1/auth/email/verify", {"token": secrets["verify"]}, 204)
        client.write("", "POST", "/v1/auth/password/reset", {"token": secrets["reset"], "password": "seven green lamps"}, 204)
        self.sign_in("forgetful", "seven green lamps")
        if self.version >= 2:
            self.use_key(secrets["kiosk"])
            opened = client.write("", "POST", "/v1/auth/guest/open", {"token": secrets["tickets"]})
            client.get(opened["access_token"], "/v1/me")

    def change(self) -> None:
        client = self.client
        user = self.sign_up("newcomer")
        client.write("admin", "PUT", f"/v1/users/{user}/roles", [{"role": "employee", "region": "eu"}])
        token = self.sign_in("newcomer")["access_token"]
        client.write(token, "PATCH", "/v1/me", {"name": "Nina", "phone": "+4930654321"} | self.proof())
        client.write(token, "PUT", "/v1/auth/password", {"current_password": PASSWORD, "new_password": "a quiet evening"}, 204)
        client.write("admin", "POST", f"/v1/users/{self.ids['locked']}/enable")
        client.write("admin", "POST", "/v1/policies", rule("usher", "ticket", "read"), 201)
        client.write("admin", "DELETE", "/v1/policies", rule("usher", "ticket", "read"), 204)
        client.get("ann", "/v1/users", 403)
        if self.version >= 2:
            admin = self.sign_in("admin", ADMIN_PASSWORD)["access_token"]
            self.use_key(client.post(admin, "/v1/auth/api-keys", {"name": "export", "roles": [{"role": "operator"}]}))

    def add_film(self, title: str) -> str:
        client = self.client
        film = {"title": title, "runtime_min": 112, "release_date": "2026-03-15", "genre": "Драма", "director": "Iris Öz"}
        film |= {"distributor": "Nordlicht", "cast": ["Ann Example", "李明"], "synopsis": "A projectionist stays."}
        movie: str = client.post("admin", "/v1/movies", film)["id"]
        client.write("admin", "PATCH", f"/v1/movies/{movie}", {"rating": "PG-13"})
        rows = f"title,release_date,runtime_min\n{title} Returns,2026-04-01,95\n"
        client.send(Request("POST", "/v1/movies/import", "admin", {"content-type": "text/csv"}, rows), 200)
        deleted = client.post("admin", "/v1/movies", {"title": f"{title} (draft)"})["id"]
        client.write("admin", "DELETE", f"/v1/movies/{deleted}", None, 204)
        client.get_when("", f"/v1/movies/{movie}", lambda seen: seen["rating"] == "PG-13")
        if self.version >= 2:
            client.write("admin", "PUT", f"/v1/movies/{movie}/poster", {"image": POSTER})
        return movie

    def sign_up(self, name: str) -> str:
        account = {"email": f"{name}@example.org", "username": name, "name": name.title(), "password": PASSWORD}
        language = {"language": "de"} if self.version >= 2 and name == "ann" else {}
        return str(self.client.write("", "POST", "/v1/auth/signup", account | language, 201)["id"])

    def sign_in(self, name: str, password: str = PASSWORD) -> Any:
        return self.client.write("", "POST", "/v1/auth/token", {"grant_type": "password", "username": name, "password": password})

    def use_key(self, key: Any) -> Any:
        return self.token({"grant_type": "client_credentials", "client_id": key["id"], "client_secret": key["key"]})

    def token(self, form: dict[str, str]) -> Any:
        headers = {"content-type": "application/x-www-form-urlencoded"}
        return self.client.send(Request("POST", "/v1/auth/token", "", headers, urlencode(form)), 200)

    def proof(self) -> dict[str, str]:
        return {"current_password": PASSWORD} if self.version >= 2 else {}

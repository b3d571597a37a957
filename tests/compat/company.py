"""What a release's client does with a company: its team, second factors, API keys, shop and consents."""

from __future__ import annotations

import base64
import hmac
import time
from typing import Any

from accounts import KEY_ROLES, PASSWORD, POSTER, Accounts

OWNER_GRANT = {"grant_type": "password", "username": "owner", "password": PASSWORD}


def one_time_code(secret: str, unix_time: float) -> str:
    """The code that an authenticator app shows (RFC 6238)."""
    digest = hmac.digest(base64.b32decode(secret), int(unix_time // 30).to_bytes(8, "big"), "sha1")
    number = int.from_bytes(digest[digest[-1] % 16 :][:4], "big") % 2**31
    return f"{number % 10**6:06}"


class Company:
    def __init__(self, accounts: Accounts) -> None:
        self.accounts, self.client = accounts, accounts.client
        client = self.client
        details = {"name": "Nordlicht", "legal_name": "Nordlicht Kinos GmbH", "tax_number": "DE987654321"}
        self.id: str = client.post("admin", "/v1/companies", details)["id"]
        self.path = f"/v1/companies/{self.id}"
        self.invite("admin", "owner", {"role": "owner"})
        self.join("owner", client.mailed_token("owner@", ""))
        client.tokens["owner"] = accounts.sign_in("owner")["access_token"]
        self.otp_secret = client.write("owner", "POST", "/v1/me/second-factor", accounts.proof())["secret"]
        code = {"otp": one_time_code(self.otp_secret, time.time())}
        self.recovery_codes = client.write("owner", "POST", "/v1/me/second-factor/confirm", code)["recovery_codes"]
        client.tokens["owner"] = self.recover(0)["access_token"]
        for role in KEY_ROLES:
            client.tokens[role] = self.add_key(role)
        shop = {"name": "Nordlicht", "colour": "#0b6e4f", "logo": POSTER, "imprint": "Straße 1", "reply_to": "shop@example.org"}
        client.write("owner", "PUT", f"{self.path}/shop", shop)
        for name in ("ann", "bob"):
            client.write(name, "PUT", f"/v1/me/consents/{self.id}", None, 204)
        client.write("bob", "DELETE", f"/v1/me/consents/{self.id}", None, 204)

    def leave_invitation_open(self, cinema: str) -> None:
        self.invite("owner", "invited", {"role": "employee", "cinema_id": cinema})
        self.invitation = self.client.mailed_token("invited@", "")

    def read(self) -> None:
        client = self.client
        for path in ("", "/team", "/invitations", "/shop"):
            client.get("owner", self.path + path)
        for path in ("/v1/companies", "/v1/me/teams", "/v1/me/second-factor", "/v1/brands", f"/v1/brands/{self.id}"):
            client.get("owner", path)
        client.get("bob", "/v1/me/consents")
        client.get("newsletter", f"{self.path}/consents")
        client.get("reader", f"{self.path}/consents", 403)
        client.write("", "POST", "/v1/auth/invitations/read", {"token": self.invitation})

    def resume(self) -> None:
        client = self.client
        self.recover(0, 401)
        self.recover(1)
        member = self.join("invited", self.invitation)
        client.write("owner", "PUT", f"{self.path}/team/{member}", {"roles": [{"role": "manager"}]})
        client.write("owner", "DELETE", f"{self.path}/team/{member}", None, 204)
        client.write("owner", "PATCH", self.path, {"address": "Straße 3, Berlin"})
        client.write("ann", "DELETE", f"/v1/me/consents/{self.id}", None, 204)
        client.get(self.add_key("newsletter"), f"{self.path}/consents")
        client.post("admin", "/v1/companies", {"name": "Südlicht", "requires_second_factor": True})

    def invite(self, caller: str, name: str, role: dict[str, str]) -> None:
        self.client.post(caller, f"{self.path}/invitations", {"email": f"{name}@example.org", "roles": [role]})

    def join(self, name: str, token: str) -> str:
        account = {"token": token, "username": name, "name": name.title(), "password": PASSWORD}
        return str(self.client.write("", "POST", "/v1/auth/invitations/sign-up", account, 201)["id"])

    def recover(self, code: int, status: int = 200) -> Any:
        return self.client.write("", "POST", "/v1/auth/token", OWNER_GRANT | {"otp": self.recovery_codes[code]}, status)

    def add_key(self, role: str) -> str:
        key: dict[str, Any] = {"name": role, "roles": [{"role": role, "company_id": self.id}]}
        return str(self.client.post("owner", "/v1/auth/api-keys", key | self.accounts.proof())["key"])

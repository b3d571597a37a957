"""A webhook receiver on a free port of loopback."""

from __future__ import annotations

import base64
import hmac
import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


@dataclass(frozen=True)
class Delivery:
    headers: dict[str, str]
    body: bytes

    def is_signed_with(self, secret: str) -> bool:
        signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + self.body
        digest = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256")
        return f"v1,{base64.b64encode(digest).decode()}" in self.headers["webhook-signature"].split()


@dataclass
class Receiver:
    url: str = ""
    # The status of its responses.
    status: int = 204
    accepted: list[Delivery] = field(default_factory=list)

    def events(self, secrets: list[str]) -> dict[str, Any]:
        """The accepted events that were signed with all of these secrets, by their ids."""
        signed = [each for each in self.accepted if all(map(each.is_signed_with, secrets))]
        return {each.headers["webhook-id"]: json.loads(each.body) for each in signed}


@contextmanager
def receiving() -> Iterator[Receiver]:
    receiver = Receiver()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            status, body = receiver.status, self.rfile.read(int(self.headers["content-length"]))
            if status < 300:
                receiver.accepted.append(Delivery({name.lower(): value for name, value in self.headers.items()}, body))
            self.send_response_only(status)
            self.end_headers()

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        # Eight deliveries arrive at once, which is more than the default backlog.
        server.socket.listen(64)
        receiver.url = f"http://127.0.0.1:{server.server_port}/hooks"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield receiver
        finally:
            server.shutdown()

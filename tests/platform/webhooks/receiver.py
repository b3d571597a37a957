"""Receives webhooks on loopback and verifies each with `standardwebhooks`. Prints its address, and ends with its input.

`PUT /NAME` sets an endpoint's secret, `POST /NAME` is a delivery, and `GET /NAME` lists the calls. An endpoint fails every
third call, and `/hanging` never responds.
"""

import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from standardwebhooks import Webhook, WebhookVerificationError

verifiers: dict[str, Webhook] = {}
calls: dict[str, list[dict[str, object]]] = {}
lock = threading.Lock()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_PUT(self) -> None:
        verifiers[self.path], calls[self.path] = Webhook(json.loads(self.body())), []
        self.respond(200)

    def do_GET(self) -> None:
        with lock:
            listed = json.dumps(calls[self.path])
        self.respond(200, listed.encode())

    def do_POST(self) -> None:
        body, error = self.body(), None
        try:
            verifiers[self.path].verify(body, dict(self.headers))
        except WebhookVerificationError as refusal:
            error = str(refusal)
        with lock:
            is_accepted = len(calls[self.path]) % 3 != 2
            calls[self.path].append(
                {"id": self.headers["webhook-id"], "body": body.decode(), "error": error, "is_accepted": is_accepted}
            )
        if self.path != "/hanging":
            self.respond(200 if is_accepted else 500)

    def body(self) -> bytes:
        length = int(self.headers["content-length"])
        body = self.rfile.read(length)
        if len(body) < length:
            raise ConnectionAbortedError
        return body

    def respond(self, status: int, body: bytes = b"") -> None:
        self.send_response_only(status)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, request, client_address) -> None:
        # The test kills the sender.
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)


server = Server(("127.0.0.1", 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(f"http://127.0.0.1:{server.server_port}", flush=True)
sys.stdin.read()

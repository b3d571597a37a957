"""Servers on loopback that stand for an installation's mail and payment providers."""

import email
import email.policy
import http.server
import os
import socketserver
import subprocess
import threading
import time
from pathlib import Path

from installation import Api

LOCAL_STRIPE = Path(__file__).parents[2] / "regional/src/sales/payments/tests/stripe_server.py"


class Smtp(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                text = b"".join(iter(self.rfile.readline, b".\r\n"))
                self.server.mails.append(email.message_from_bytes(text, policy=email.policy.default))
            is_refused = self.server.refuses and line.startswith(b"MAIL")
            self.wfile.write(b"550 5.7.1 not your address\r\n" if is_refused else b"250 ok\r\n")


class EmptyStripe(http.server.BaseHTTPRequestHandler):
    """While it refuses the key, its clock is also an hour ahead."""

    def do_HEAD(self):
        self.send_response_only(401 if self.server.refuses else 200)
        self.send_header("Date", self.date_time_string(time.time() + 3630 * self.server.refuses))
        self.end_headers()

    def do_GET(self):
        self.do_HEAD()
        self.wfile.write(b'{"data": [], "has_more": false}')


def listen(test, handler):
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
    server.socket.listen(64)
    server.daemon_threads, server.refuses, server.mails = True, False, []
    server.address = f"127.0.0.1:{server.server_address[1]}"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    test.addCleanup(server.server_close)
    test.addCleanup(server.shutdown)
    return server


def local_stripe(test):
    if "E2E_PYTHON" not in os.environ:
        test.skipTest("needs the tools of `make test`")
    command, variables = [os.environ["E2E_PYTHON"], LOCAL_STRIPE], os.environ | {"CLOCK_OFFSET_SECS": "0"}
    process = test.enterContext(subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    return Api(f"http://127.0.0.1:{int(process.stdout.readline())}")

"""An installation in a temporary folder, with the processes and API calls that its tests need."""

import datetime
import json
import os
import pwd
import random
import shutil
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.error
import urllib.request
import uuid
from pathlib import Path

PROGRAM = os.environ["E2E_PROGRAM"]
ADMIN = {"name": "Ann", "email": "ann@example.org", "username": "ann", "password": "a seat in row F"}
NOBODY = pwd.getpwnam("nobody") if os.geteuid() == 0 else None
PATIENCE_SECS = 120
# Below those that the kernel assigns, and each only once.
PORTS = iter(random.sample(range(21000, 22000), 1000))
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

long_test = unittest.skipUnless(os.environ.get("TEST_LONG"), "runs with TEST_LONG=1")


def free_port():
    for port in PORTS:
        try:
            with socket.create_server(("127.0.0.1", port)):
                return port
        except OSError:
            continue
    raise AssertionError("no port is free")


def until(condition):
    """The first true result. Failures count as "not yet"."""
    deadline = time.monotonic() + PATIENCE_SECS
    while True:
        try:
            result = condition()
            assert result, "the condition never held"
        except (AssertionError, OSError):
            if time.monotonic() > deadline:
                raise
            time.sleep(0.1)
        else:
            return result


class Api:
    def __init__(self, url, token=""):
        self.url, self.token = url, token

    def call(self, method, path, body=None, status=200):
        headers = {"content-type": "application/json", "idempotency-key": str(uuid.uuid4())}
        if self.token:
            headers["authorization"] = f"Bearer {self.token}"
        if isinstance(body, bytes):
            headers["content-type"] = "application/octet-stream"
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        try:
            response = HTTP.open(urllib.request.Request(self.url + path, data, headers, method=method), timeout=30)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            text = response.read()
        assert response.status == status, (method, path, response.status, text)
        return json.loads(text or "null")

    def get(self, path):
        return self.call("GET", path)

    def post(self, path, body, status=201):
        return self.call("POST", path, body, status)

    def as_admin(self):
        grant = {"grant_type": "password", "username": ADMIN["username"], "password": ADMIN["password"]}
        return Api(self.url, self.post("/v1/auth/token", grant, 200)["access_token"])

    def new_show(self):
        film = self.post("/v1/movies", {"title": "A film", "release_date": "2026-01-01", "runtime_min": 100})["id"]
        place = {"latitude": 48.8, "longitude": 2.3, "time_zone": "Europe/Paris", "currency": "EUR"}
        cinema = self.post("/v1/cinemas", {"name": "Rex", "address": "1 Main Street", **place})["id"]
        seats = [{"number": n + 1, "type": "standard", "x": n, "y": 0} for n in range(40)]
        hall = self.post(f"/v1/cinemas/{cinema}/halls", {"name": "One", "rows": [{"row": "A", "seats": seats}]})["id"]
        until(lambda: self.get(f"/v1/movies/{film}"))
        start = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=2)).isoformat(timespec="seconds")
        prices = [{"seat_type": "standard", "category": "adult", "amount": 1000}]
        return self.post("/v1/shows", {"hall_id": hall, "movie_id": film, "starts_at": start, "prices": prices})["id"]

    def reserve(self, show):
        order = {"best": {"count": 1}, "guest": True}
        return "/v1/reservations/" + self.post(f"/v1/shows/{show}/reservations", order)["id"]

    def sell(self, show):
        """The path of a paid reservation, and its ticket."""
        path = self.reserve(show)
        self.post(f"{path}/payments", {"method": "cash"})
        return path, self.ticket(path)

    def ticket(self, path):
        return self.get(path)["tickets"][0]["id"]


class InstallationTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="marquee-server-"))
        self.folder.chmod(0o755)
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.file, self.data = self.folder / "marquee.toml", self.folder / "marquee-data"
        self.port = free_port()
        self.api = Api(f"http://127.0.0.1:{self.port}")

    def marquee(self, *arguments, status=0, **variables):
        ran = subprocess.run(
            [PROGRAM, *arguments],
            cwd=self.folder,
            env=os.environ | variables,
            capture_output=True,
            text=True,
            timeout=PATIENCE_SECS,
            check=False,
        )
        assert ran.returncode == status, ran
        return ran.stdout + ran.stderr

    def init(self, *flags, url=None, file=None, status=0):
        user = ["--user", "nobody"] if NOBODY else []
        return self.marquee("init", "--url", url or self.api.url, "--config", file or self.file, *user, *flags, status=status)

    def add_setting(self, line):
        self.file.write_text(f"{self.file.read_text()}{line}\n")

    def start(self, *command, ready="", **variables):
        """Returns the process when its log, the file `log`, has the text `ready`."""
        log = self.folder / f"{uuid.uuid4()}.log"
        with log.open("w") as output:
            process = subprocess.Popen(command, cwd=self.folder, env=os.environ | variables, stdout=output, stderr=output)
        process.log = log
        self.addCleanup(lambda: print(command, log.read_text()[-3000:]))
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        until(lambda: ready in log.read_text() or process.poll() is not None)
        assert process.poll() is None, log.read_text()
        return process

    def serve(self):
        return self.start(PROGRAM, "serve", ready="Marquee is ready")

    def stop(self, *processes):
        for process in processes:
            process.terminate()
        assert [process.wait(PATIENCE_SECS) for process in processes] == [0] * len(processes)

    def first_admin(self):
        self.api.post("/v1/auth/first-admin", {"token": (self.data / "keys/setup").read_text(), **ADMIN})
        return self.api.as_admin()

    def other_postgres(self):
        """Starts a server with the empty databases `marquee` and `marquee_regional`, and returns the URL of the first."""
        file = self.folder / "other/marquee.toml"
        self.init(file=file)
        self.start(PROGRAM, "serve", "--only-postgres", "--config", file, ready="Postgres is ready")
        return f"postgres://marquee@{str(file.parent / 'marquee-data/run').replace('/', '%2F')}/marquee"

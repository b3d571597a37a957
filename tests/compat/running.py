"""Runs a platform, and sends requests to it."""

from __future__ import annotations

import base64
import csv
import http.client
import io
import json
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

from stored import REGION

T = TypeVar("T")

START_SECS = 300
WAIT_SECS = 60
# The headers that clients act on.
KEPT_HEADERS = ("content-type", "etag", "idempotent-replayed", "location")


@dataclass
class Request:
    method: str
    path: str
    # The name of the caller whose token it carries.
    caller: str = ""
    headers: dict[str, str] = field(default_factory=dict)
    # Sent as JSON, unless the headers name another type.
    body: Any = None


@dataclass
class Response:
    status: int
    headers: dict[str, str]
    # JSON and CSV are parsed, and anything else is in base64.
    body: Any


@dataclass(frozen=True)
class Platform:
    program: Path
    data: Path
    environment: dict[str, str]
    # The content of `run.json`; for `marquee serve`, only `gateways`.
    run: Any

    def send(self, request: Request, token: str = "") -> Response:
        """Repeats the request while the platform asks for that."""

        def attempt() -> Response | None:
            response = self.send_once(request, token)
            is_in_flight = response.status == 409 and response.body["code"] == "idempotency-key-in-flight"
            return None if response.status in (429, 503) or is_in_flight else response

        return wait_until(f"a final response to {request.method} {request.path}", attempt)

    def send_once(self, request: Request, token: str) -> Response:
        headers, body = dict(request.headers), request.body
        if token:
            headers["authorization"] = f"Bearer {token}"
        if body is not None and "content-type" not in headers:
            headers["content-type"], body = "application/json", json.dumps(body)
        connection = http.client.HTTPConnection(self.run["gateways"][REGION].removeprefix("http://"), timeout=WAIT_SECS)
        try:
            connection.request(request.method, request.path, None if body is None else body.encode(), headers)
            response = connection.getresponse()
            content = response.read()
        finally:
            connection.close()
        kept = {name: response.headers[name] for name in KEPT_HEADERS if name in response.headers}
        return Response(response.status, kept, parsed(kept.get("content-type", ""), content))

    def now(self) -> float:
        return time.time() + int(self.environment.get("MARQUEE_CLOCK_OFFSET_SECS", 0))

    def command(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([str(self.program), *arguments], env=self.environment, capture_output=True, encoding="utf-8")


def parsed(content_type: str, content: bytes) -> Any:
    if not content:
        return None
    if "json" in content_type:
        return json.loads(content)
    if content_type.startswith("text/csv"):
        return list(csv.DictReader(io.StringIO(content.decode("utf-8-sig"))))
    return base64.b64encode(content).decode()


@contextmanager
def up(program: Path, data: Path, *flags: str, clock_offset_secs: int = 0) -> Iterator[Platform]:
    command = [str(program), "up", "--regions", REGION, "--no-limits", *flags]
    environment = environment_for(data, clock_offset_secs)
    with started(command, environment, data / "up.log", "Marquee is up" if "--empty" in flags else "The demo is complete"):
        yield Platform(program, data, environment, json.loads((data / "run.json").read_text()))


def environment_for(data: Path, clock_offset_secs: int) -> dict[str, str]:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("MARQUEE_CLOCK_")}
    environment["MARQUEE_DATA"] = str(data)
    if clock_offset_secs:
        environment["MARQUEE_CLOCK_OFFSET_SECS"] = str(clock_offset_secs)
    return environment


@contextmanager
def started(command: list[str], environment: dict[str, str], log: Path, ready: str) -> Iterator[None]:
    """Runs the command in the folder of its log, and waits until the log has the text `ready`."""
    with log.open("wb") as out:
        process = subprocess.Popen(command, cwd=log.parent, env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=out)
    try:
        wait_until("the platform", lambda: ready.encode() in log.read_bytes() or process.poll() is not None, START_SECS)
        if process.poll() is not None:
            raise RuntimeError(f"`marquee {command[1]}` failed:\n{log.read_text(encoding='utf-8')}")
        yield
    finally:
        process.terminate()
        process.wait()


def wait_until(what: str, look: Callable[[], T | None], secs: float = WAIT_SECS) -> T:
    deadline = time.monotonic() + secs
    while not (seen := look()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {secs} s for {what}")
        time.sleep(0.1)
    return seen

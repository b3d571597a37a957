"""An installation of `marquee init` in a folder: runs it, packs it into a sample, and brings it back from one."""

from __future__ import annotations

import gzip
import random
import re
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import stored
from compare import PORT
from running import START_SECS, Platform, environment_for, started

# The first that has `marquee serve`.
FIRST_RELEASE = 3
SETTINGS, DATA, BACKUP = "marquee.toml", "marquee-data", "backup.tar.age"
DATABASES = {"marquee": "postgres-global.sql", "marquee_regional": f"postgres-{stored.REGION}.sql"}
# Postgres is dumped instead, mails are output, and each start writes `run` anew, with absolute paths.
NOT_PACKED = re.compile(r"(postgres|mail)/.*|run/(?!ports\.json).*")
# The end of what `initdb` writes into `postgresql.conf`.
LAST_DEFAULT_LINE = "# Add settings for extensions here\n"
OWNER_FLAGS = ["--user", stored.postgres_user()] if stored.IS_ROOT else []
# Tokens and holds outlast a slow replay, and nothing leaves the machine.
OWN_SETTINGS = f"""mail.folder = "{DATA}/mail"
global.access_token_secs = 3600
global.webhooks = {{ allowed_networks = ["127.0.0.1"], only_allowed_networks = true }}
regional.hold_secs = 3600
"""
# Below the ports of the launcher and those that the kernel assigns, so that neither takes one before the gateway listens.
PUBLIC_PORTS = range(3000, 5000)


@dataclass
class Installation:
    program: Path
    folder: Path
    clock_offset_secs: int = 0

    def __post_init__(self) -> None:
        self.file, self.data = self.folder / SETTINGS, self.folder / DATA
        self.folder.chmod(0o711)

    def init(self) -> None:
        self.marquee("init", "--url", f"http://127.0.0.1:{free_port()}", "--region", stored.REGION, *OWNER_FLAGS)
        self.file.write_text(self.portable_settings() + OWN_SETTINGS)

    def portable_settings(self) -> str:
        return self.file.read_text().replace(str(self.data), DATA)

    @contextmanager
    def serve(self) -> Iterator[Platform]:
        port, environment = free_port(), environment_for(self.data, self.clock_offset_secs)
        self.file.write_text(PORT.sub(f":{port}", self.file.read_text()))
        with started([str(self.program), "serve"], environment, self.folder / "serve.log", "Marquee is ready"):
            yield Platform(self.program, self.data, environment, {"gateways": {stored.REGION: f"http://127.0.0.1:{port}"}})

    def back_up(self, sample: Path) -> None:
        stored.write(sample / "backup.key", self.marquee("backup", "--print-key").encode())
        self.marquee("backup", "--out", BACKUP)
        shutil.copyfile(self.folder / BACKUP, sample / BACKUP)

    def restore(self, sample: Path) -> None:
        self.clock_offset_secs = stored.clock_offset_secs(sample)
        self.marquee("restore", str(sample / BACKUP), "--key", str(sample / "backup.key"), *OWNER_FLAGS)

    def pack(self, sample: Path) -> dict[str, Any]:
        """Returns the position of Postgres, which `unpack` needs."""
        stored.write(sample / SETTINGS, self.file.read_bytes())
        for file in self.data.rglob("*"):
            name = str(file.relative_to(self.data))
            if file.suffix == ".redb":
                stored.write(sample / "data" / f"{name}.gz", gzip.compress(file.read_bytes(), mtime=0))
            elif file.is_file() and not NOT_PACKED.fullmatch(name):
                stored.write(sample / "data" / name, file.read_bytes())
        cluster = self.data / "postgres"
        stored.write(sample / "postgresql.conf", (cluster / "postgresql.conf").read_text().split(LAST_DEFAULT_LINE)[1].encode())
        with stored.running_postgres(cluster, "") as client:
            for database, name in DATABASES.items():
                stored.write(sample / name, stored.dump(database, client))
            return {"postgres": stored.position(client)}

    def unpack(self, sample: Path) -> None:
        shutil.copyfile(sample / SETTINGS, self.file)
        for file in filter(Path.is_file, (sample / "data").rglob("*")):
            name, content = str(file.relative_to(sample / "data")), file.read_bytes()
            stored.write(self.data / name.removesuffix(".gz"), gzip.decompress(content) if file.suffix == ".gz" else content)
        # Git keeps neither owners nor modes.
        for path in (self.file, self.data, *self.data.rglob("*")):
            path.chmod(0o700 if path.is_dir() else 0o600)
            stored.give_to(stored.postgres_user(), path)
        cluster = self.data / "postgres"
        stored.initdb(cluster, "--auth-local=trust", "--auth-host=reject", "--data-checksums")
        with (cluster / "postgresql.conf").open("a") as settings:
            settings.write((sample / "postgresql.conf").read_text())
        with stored.running_postgres(cluster, "") as client:
            for database, name in DATABASES.items():
                stored.load(sample / name, database, client)
        stored.continue_from(stored.facts(sample)["postgres"], cluster)
        self.clock_offset_secs = stored.clock_offset_secs(sample)

    def marquee(self, *arguments: str) -> str:
        done = subprocess.run(
            [str(self.program), *arguments, "--config", str(self.file)],
            cwd=self.folder,
            env=environment_for(self.data, self.clock_offset_secs),
            capture_output=True,
            encoding="utf-8",
            timeout=START_SECS,
        )
        if done.returncode:
            raise RuntimeError(f"`marquee {arguments[0]}` failed:\n{done.stdout}{done.stderr}")
        return done.stdout


def free_port() -> int:
    for port in random.sample(PUBLIC_PORTS, 100):
        try:
            with socket.create_server(("127.0.0.1", port)):
                return port
        except OSError:
            continue
    raise RuntimeError("no port is free")

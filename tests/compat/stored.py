"""Packs the data folder of a stopped `marquee up` into a sample, and unpacks it again.

By hand: `python3 tests/compat/stored.py VERSION FOLDER` prints the command that starts a platform on that release's data.
"""

from __future__ import annotations

import gzip
import json
import os
import pwd
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

RELEASES = Path(__file__).resolve().parent / "releases"
REGION = "eu"
DATABASES = ("postgres-global", f"postgres-{REGION}")
# The launcher's files.
TEXTS = ("platform.json", "ports.json", "secrets.json")
# Stands for the data folder in configuration files.
DATA_PLACEHOLDER = "/var/lib/marquee"
# Lines of a dump that only some versions of Postgres understand, and comments.
DUMP_NOISE = re.compile(r"^(\\(un)?restrict .*|SET \w+_timeout = 0;|--( .*)?|)\n", re.MULTILINE)
IS_ROOT = os.geteuid() == 0


def pack(data: Path, sample: Path) -> dict[str, Any]:
    """Returns the position of each database, which `unpack` needs."""
    servers = (data / "servers").resolve()
    secrets = json.loads((data / "secrets.json").read_text())
    for name in TEXTS:
        write(sample / "data" / name, (data / name).read_bytes().rstrip() + b"\n")
    for file in servers.glob("*/**/*.redb"):
        write(sample / "data/servers" / f"{file.relative_to(servers)}.gz", gzip.compress(file.read_bytes(), mtime=0))
    for file in servers.glob("*/config.toml"):
        write(sample / "config" / f"{file.parent.name}.toml", file.read_text().replace(str(servers), DATA_PLACEHOLDER).encode())
    positions = {}
    for name in DATABASES:
        with running_postgres(servers / name / "data", secrets[name]) as client:
            write(sample / "data" / f"{name}.sql", dump("marquee", client))
            positions[name] = position(client)
    return positions


def dump(database: str, client: dict[str, str]) -> bytes:
    return DUMP_NOISE.sub("", postgres("pg_dump", "--no-owner", "--no-privileges", database, variables=client)).encode()


def position(client: dict[str, str]) -> dict[str, str]:
    query = "SELECT system_identifier, pg_walfile_name(pg_current_wal_lsn()) FROM pg_control_system()"
    system, log_file = postgres("psql", "-XAtc", query, "marquee", variables=client).strip().split("|")
    return {"system": system, "log_file": log_file}


def unpack(sample: Path, data: Path) -> None:
    """Fills the empty folder `data` with what the release left there."""
    servers = data / "servers"
    servers.mkdir()
    for folder in (data, servers):
        folder.chmod(0o711)
    for name in TEXTS:
        shutil.copy(sample / "data" / name, data)
    packed = sample / "data/servers"
    for file in packed.rglob("*.gz"):
        write(servers / file.relative_to(packed).with_suffix(""), gzip.decompress(file.read_bytes()))
    for path in servers.rglob("*"):
        give_to("nobody", path)
    secrets = json.loads((data / "secrets.json").read_text())
    for name, dumped in facts(sample)["databases"].items():
        restore(sample / "data" / f"{name}.sql", servers / name, secrets[name])
        continue_from(dumped, servers / name / "data")


def facts(sample: Path) -> Any:
    return json.loads((sample / "sample.json").read_text())


def clock_offset_secs(sample: Path) -> int:
    """The offset with which the clock reads the time at which the sample was packed."""
    return int(facts(sample)["packed_at"] - time.time()) + 1


def restore(file: Path, folder: Path, password: str) -> None:
    write(folder / "password", password.encode())
    give_to(postgres_user(), folder)
    give_to(postgres_user(), folder / "password")
    initdb(folder / "data", "--auth=scram-sha-256", f"--pwfile={folder / 'password'}")
    (folder / "password").unlink()
    with running_postgres(folder / "data", password) as client:
        load(file, "marquee", client)


def initdb(cluster: Path, *options: str) -> None:
    postgres("initdb", "-D", str(cluster), "-U", "marquee", "--encoding=UTF8", "--no-sync", f"--locale={locale()}", *options)


def load(file: Path, database: str, client: dict[str, str]) -> None:
    script = f"CREATE DATABASE {database};\n\\connect {database}\n{file.read_text(encoding='utf-8')}"
    postgres("psql", "-Xq", "--set=ON_ERROR_STOP=1", "postgres", variables=client, stdin=script)


def continue_from(position: dict[str, str], cluster: Path) -> None:
    """Gives the server the identity of the dumped one, and a later position in its log.

    The registry knows both, and would take any other server for a restored backup. An upgrade keeps its servers.
    """
    with (cluster / "global/pg_control").open("r+b") as control:
        control.write(int(position["system"]).to_bytes(8, sys.byteorder))
    # This also repairs the checksum of that file.
    postgres("pg_resetwal", "--force", "-l", f"{int(position['log_file'], 16) + 1:024X}", str(cluster))


@contextmanager
def running_postgres(cluster: Path, password: str) -> Iterator[dict[str, str]]:
    """Runs a server without a TCP port, and yields the environment of its clients."""
    # The path of a socket must be short.
    with tempfile.TemporaryDirectory(dir="/tmp") as sockets:
        give_to(postgres_user(), Path(sockets))
        settings = f"-c listen_addresses= -c unix_socket_directories={sockets} -c fsync=off -c timezone=UTC"
        postgres("pg_ctl", "start", "-D", str(cluster), "-t", "300", "-l", f"{sockets}/log", "-o", settings)
        try:
            yield {"PGHOST": sockets, "PGUSER": "marquee", "PGPASSWORD": password, "PGCLIENTENCODING": "UTF8"}
        finally:
            postgres("pg_ctl", "stop", "-D", str(cluster), "-t", "300")


def postgres(tool: str, *arguments: str, variables: dict[str, str] | None = None, stdin: str = "") -> str:
    user = pwd.getpwnam(postgres_user()) if IS_ROOT else None
    done = subprocess.run(
        [str(postgres_folder() / tool), *arguments],
        input=stdin,
        capture_output=True,
        encoding="utf-8",
        cwd="/",
        env={"PATH": os.environ["PATH"], "LC_ALL": "C", **(variables or {})},
        user=user.pw_uid if user else None,
        group=user.pw_gid if user else None,
    )
    if done.returncode:
        raise RuntimeError(f"{tool} failed:\n{done.stderr}")
    return done.stdout


def postgres_folder() -> Path:
    """The launcher's choice; see `src/launcher/tools.rs`."""
    patterns = ("/usr/lib/postgresql/{}", "/usr/pgsql-{}", "/opt/homebrew/opt/postgresql@{}", "/usr/local/opt/postgresql@{}")
    installed = [f"{pattern.format(major)}/bin" for major in range(18, 13, -1) for pattern in patterns]
    for folder in filter(None, [os.environ.get("MARQUEE_POSTGRES_BIN"), *installed, *os.get_exec_path()]):
        if Path(folder, "initdb").is_file():
            return Path(folder, "initdb").resolve().parent
    raise RuntimeError("no PostgreSQL server was found; run `make setup`")


def locale() -> str:
    """The launcher's choice; see `src/launcher/postgres.rs`."""
    known = subprocess.run(["locale", "-a"], capture_output=True).stdout.lower().replace(b"-", b"").split()
    return next((name for name in ("C.UTF-8", "en_US.UTF-8") if name.lower().replace("-", "").encode() in known), "C")


def postgres_user() -> str:
    return "postgres" if any(user.pw_name == "postgres" for user in pwd.getpwall()) else "nobody"


def give_to(name: str, path: Path) -> None:
    """As root, the launcher runs its processes as other users."""
    if IS_ROOT:
        user = pwd.getpwnam(name)
        os.chown(path, user.pw_uid, user.pw_gid)


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """One that those users can reach."""
    with tempfile.TemporaryDirectory(prefix="marquee-test-", dir="/var/tmp" if IS_ROOT else None) as folder:
        yield Path(folder).resolve()


def write(file: Path, content: bytes) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content)


if __name__ == "__main__":
    release, target = RELEASES / sys.argv[1], Path(sys.argv[2]).resolve()
    target.mkdir(parents=True)
    unpack(release, target)
    print(f"MARQUEE_CLOCK_OFFSET_SECS={clock_offset_secs(release)} marquee up --data {target}")

"""`measure.py FILE NICENESS COMMAND...` runs a command, and writes the CPU seconds of all its processes to FILE."""

from __future__ import annotations

import contextlib
import ctypes
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36
# A test's shared Postgres ends just after the test, and its time counts only once it has ended.
ORPHAN_TIMEOUT_SECS = 2


def run(command: list[str]) -> int:
    try:
        child = subprocess.Popen(command)
    except OSError as error:
        print(f"cannot run {command[0]}: {error.strerror}", file=sys.stderr)
        return 127
    signal.signal(signal.SIGTERM, lambda *_: os.kill(child.pid, signal.SIGKILL))
    # The terminal sends Ctrl-C to the command too.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    while True:
        pid, status = os.wait()
        if pid == child.pid:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            code = os.waitstatus_to_exitcode(status)
            if code == -signal.SIGKILL:
                kill_orphans()
            return code if code >= 0 else 128 - code


def kill_orphans() -> None:
    """A killed command cannot stop its servers. Their own children become orphans in turn."""
    while orphans := children():
        for pid in orphans:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)


def children() -> list[int]:
    found = []
    for status in Path("/proc").glob("[0-9]*/status"):
        with contextlib.suppress(OSError):
            if b"\nPPid:\t%d\n" % os.getpid() in status.read_bytes():
                found.append(int(status.parent.name))
    return found


def wait_for_orphans() -> None:
    deadline = time.monotonic() + ORPHAN_TIMEOUT_SECS
    with contextlib.suppress(ChildProcessError):
        while time.monotonic() < deadline:
            if os.waitpid(-1, os.WNOHANG)[0] == 0:
                time.sleep(0.01)


def main() -> int:
    file, niceness, *command = sys.argv[1:]
    os.nice(int(niceness))
    if sys.platform == "linux":
        # Orphans become children of this process instead of init. On other systems their time is missing.
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    status = run(command)
    wait_for_orphans()
    times = os.times()
    Path(file).write_text(str(times.children_user + times.children_system))
    return status


if __name__ == "__main__":
    sys.exit(main())

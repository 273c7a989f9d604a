"""Nodes on loopback, started by a checkout's launcher."""

import contextlib
import json
import os
import pathlib
import resource
import secrets
import shutil
import sqlite3
import subprocess
import time
import urllib.request

HTTP_PORT, RAFT_PORT = 19700, 19710


def url(node):
    return f"http://127.0.0.1:{HTTP_PORT + node}"


def loopback_bytes():
    return int(pathlib.Path("/proc/net/dev").read_text().split(" lo:")[1].split()[0])


def sql(file, *statements):
    """Runs the statements in one transaction, and returns the first column of the last one."""
    with contextlib.closing(sqlite3.connect(file, timeout=30)) as database, database:
        return [[row[0] for row in database.execute(statement)] for statement in statements][-1]


def until(condition, what):
    deadline = time.monotonic() + 1800
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"timed out waiting for {what}")
        time.sleep(1)


class Nodes:
    def __init__(self, checkout, work):
        self.launcher, self.work, self.processes = checkout.resolve() / "dchat", work, []
        self.folders = [work / f"node{node}" for node in range(3)]
        self.token = secrets.token_hex(32)
        self.environment = {**os.environ, "DCHAT_ADMIN_TOKEN": self.token, "DCHAT_NODES": url(0)}

    def dchat(self, *arguments):
        """Runs a command, and returns its CPU seconds."""
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        subprocess.run([self.launcher, *arguments], env=self.environment, check=True)
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before

    def status(self, node=0):
        if self.processes[node].poll() is not None:
            raise SystemExit(f"node{node} has stopped; see its log in {self.work}")
        request = urllib.request.Request(url(node) + "/v1/cluster", headers={"Authorization": f"Bearer {self.token}"})
        with contextlib.suppress(OSError), urllib.request.urlopen(request, timeout=10) as response:
            return json.load(response)
        return {}

    def start(self, folder, name):
        node = len(self.processes)
        with open(self.work / f"node{node}.log", "a") as log:
            self.processes.append(subprocess.Popen(
                [self.launcher, "node", "--id", f"node{node}", "--cluster-name", name, "--data", folder,
                 "--http-host", "127.0.0.1", "--http-port", str(HTTP_PORT + node),
                 "--raft-host", "127.0.0.1", "--raft-port", str(RAFT_PORT + node)],
                env=self.environment, stdout=log, stderr=log))
        until(lambda: self.status().get("leader"), "a leader")

    def start_copies(self, source):
        """Turns a stopped single node into three voters. That is much faster than two catch-ups."""
        self.stop()
        for node, folder in enumerate(self.folders):
            shutil.rmtree(folder, ignore_errors=True)
            shutil.copytree(source, folder)
            for file in folder.glob("*.db"):
                sql(file, f"UPDATE node_identity SET node_id = 'node{node}', cluster_name = 'copy'")
            if node > 0:
                sql(folder / "journal.db", "DELETE FROM disk",
                    *(f"UPDATE {table} SET persistence_id = 'raft-node{node}'" for table in ("event_journal", "snapshot")))
        os.sync()
        for node, folder in enumerate(self.folders):
            if node > 0:
                self.dchat("cluster", "add", f"node{node}", "--raft", f"127.0.0.1:{RAFT_PORT + node}", "--no-wait")
            self.start(folder, "copy")
        until(lambda: [member["suffrage"] for member in self.status().get("members", [])] == ["voter"] * 3, "three voters")
        until(lambda: len((self.status().get("verification") or {}).get("agreeing", [])) == 3, "the verification")

    def stop(self):
        for process in self.processes:
            process.terminate()
        while self.processes:
            self.processes.pop().wait()

    def cpu_seconds(self):
        stats = [pathlib.Path(f"/proc/{process.pid}/stat").read_text().split() for process in self.processes]
        return [(int(stat[13]) + int(stat[14])) / os.sysconf("SC_CLK_TCK") for stat in stats]

    def megabytes(self, file):
        return [(folder / file).stat().st_size // 10**6 for folder in self.folders]

    def query(self, *statements, node=0):
        return sql(self.folders[node] / "chat.db", *statements)

"""Clusters of DChat and etcd, with three members on 127.0.0.1."""

import contextlib
import functools
import http.client
import json
import os
import pathlib
import re
import secrets
import signal
import socket
import subprocess
import time

HOST = "127.0.0.1"
ADMIN_TOKEN = secrets.token_hex(32)
PASSWORD = secrets.token_hex(16)


class Failure(Exception):
    """The comparison can't continue."""


def call(port, method, path, body=None, headers=(), timeout=5):
    """Returns the JSON of a successful response, otherwise an empty dict."""
    with contextlib.closing(http.client.HTTPConnection(HOST, port, timeout=timeout)) as connection:
        try:
            connection.request(method, path, body, dict(headers))
            response = connection.getresponse()
            return json.load(response) if response.status in (200, 201) else {}
        except (OSError, http.client.HTTPException):
            return {}


def spawn(command, **options):
    """Starts a process that the kernel kills when this one ends."""
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *map(str, command)], process_group=0, **options)


class Server:
    """Three processes, which `running` freezes when it ends."""

    # After a pause, timers expire and may cause an election.
    settles_within = 0

    def __init__(self, label, folder, port):
        self.label = label
        self.folder = folder
        self.ports = [port + member for member in range(3)]
        self.processes = []

    def command(self, member):
        raise NotImplementedError

    def peer_address(self, member):
        return f"{HOST}:{self.ports[member] + 5}"

    def beside(self, member):
        """Returns the context in which a member starts and its port can be reached."""
        return contextlib.nullcontext()

    def find_leader(self):
        """Returns the port for writes, or None unless all members are ready."""
        raise NotImplementedError

    def leader(self):
        deadline = time.monotonic() + 120
        while not (port := self.find_leader()):
            if time.monotonic() > deadline or any(process.poll() is not None for process in self.processes):
                logs = "".join(log.read_text(errors="replace")[-1000:] for log in self.folder.glob("*.log"))
                raise Failure(f"{self.label} isn't ready. Its logs end with:\n{logs}")
            time.sleep(0.2)
        return port

    @contextlib.contextmanager
    def running(self):
        if self.processes:
            self._signal(signal.SIGCONT)
            time.sleep(self.settles_within)
        else:
            self.start()
        self.leader()
        yield
        self._signal(signal.SIGSTOP)

    def start(self):
        for port in self.ports:
            if is_open(port):
                raise Failure(f"Port {port} is in use. Choose others with --port.")
        self.folder.mkdir()
        environment = os.environ | {"DCHAT_ADMIN_TOKEN": ADMIN_TOKEN}
        for member in range(3):
            with (self.folder / f"{member}.log").open("wb") as log, self.beside(member):
                self.processes.append(spawn(self.command(member), env=environment, stdout=log, stderr=log))

    def _signal(self, number):
        for process in self.processes:
            process.send_signal(number)

    def cpu_seconds(self):
        ticks = 0
        for process in self.processes:
            fields = pathlib.Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()
            ticks += int(fields[11]) + int(fields[12])
        return ticks / os.sysconf("SC_CLK_TCK")

    def close(self):
        self._signal(signal.SIGKILL)
        for process in self.processes:
            process.wait()


def is_open(port):
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


class DChat(Server):
    # A node refuses requests for two seconds after a long pause.
    settles_within = 2.2

    def __init__(self, label, folder, port, launcher):
        super().__init__(label, folder, port)
        self._launcher = launcher

    def command(self, member):
        peers = ",".join(f"n{each}={self.peer_address(each)}" for each in range(3) if each != member)
        return [
            *self._launcher,
            *("--id", f"n{member}", "--data", self.folder / f"n{member}", "--peers", peers),
            *("--http-port", self.ports[member], "--raft-port", self.ports[member] + 5),
        ]

    def find_leader(self):
        """Moves leadership to the first node, because only its JVM is warmed up for that role."""
        if not all(call(port, "GET", "/ready") for port in self.ports):
            return None
        leader = next((port for port in self.ports if self.status(port).get("role") == "leader"), None)
        if leader in self.ports[1:]:
            call(leader, "POST", "/v1/cluster/leader", '{"to":"n0"}', {"Authorization": f"Bearer {ADMIN_TOKEN}"})
            return None
        return leader

    @functools.cached_property
    def _token(self):
        account = json.dumps({"name": "writer", "password": PASSWORD})
        call(self.leader(), "POST", "/v1/accounts", account)
        if not (session := call(self.leader(), "POST", "/v1/session", account)):
            raise Failure(f"Can't sign in to {self.label}.")
        return session["token"]

    def write(self, port, clients, seconds):
        """Sends an account's PUT with a new id. Returns the answers, errors and seconds."""
        script = pathlib.Path(__file__).with_name("writes.lua")
        wrk = ["wrk", "-t1", f"-c{clients}", f"-d{seconds}s", "--timeout=30s", "-s", script, f"http://{HOST}:{port}"]
        output = subprocess.check_output([*wrk, "--", self._token, secrets.token_hex(4)], text=True)
        answered, failed, microseconds = map(int, output.splitlines()[-1].split())
        return answered, failed, microseconds / 1e6

    def stored(self, port):
        return self.status(port).get("appliedIndex", 0)

    def status(self, port):
        return call(port, "GET", "/v1/cluster")


class Etcd(Server):
    settles_within = 0.5

    def command(self, member):
        peers = [f"http://{self.peer_address(each)}" for each in range(3)]
        clients = f"http://{HOST}:{self.ports[member]}"
        return [
            "etcd",
            f"--name=n{member}",
            f"--data-dir={self.folder}/n{member}",
            f"--listen-client-urls={clients}",
            f"--advertise-client-urls={clients}",
            f"--listen-peer-urls={peers[member]}",
            f"--initial-advertise-peer-urls={peers[member]}",
            "--initial-cluster=" + ",".join(f"n{each}={url}" for each, url in enumerate(peers)),
        ]

    def find_leader(self):
        members = {port: self._status(port) for port in self.ports}
        if all("leader" in status for status in members.values()):
            return next((port for port, it in members.items() if it["leader"] == it["header"]["member_id"]), None)
        return None

    def write(self, port, clients, seconds):
        """Sends gRPC's Put, always for the same key. Returns the answers, errors and seconds."""
        put = b"\x0a\x03key" + b"\x12\xc8\x01" + b"x" * 200
        frame = self.folder / "put"
        frame.write_bytes(b"\0" + len(put).to_bytes(4, "big") + put)
        h2load = ["h2load", f"-c{clients}", "-m1", f"-D{seconds}", "-d", frame]
        h2load += ["-H", "content-type: application/grpc", "-H", "te: trailers"]
        output = subprocess.check_output([*h2load, f"http://{HOST}:{port}/etcdserverpb.KV/Put"], text=True)
        answered, failed = map(int, re.search(r"(\d+) succeeded, (\d+) failed", output).groups())
        return answered, failed, seconds

    def stored(self, port):
        return int(self._status(port).get("header", {}).get("revision", 0))

    def _status(self, port):
        return call(port, "POST", "/v3/maintenance/status", "{}")

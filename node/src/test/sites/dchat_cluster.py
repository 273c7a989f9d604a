"""DChat nodes, and the calls of administrators and bots."""

import itertools
import os
import pathlib
import secrets
import subprocess
import time
import uuid

from client import PORT
from cluster import Cluster
from network import SITES, SUBNET, address
from waiting import Failure, for_seconds, until

CHECKOUT = pathlib.Path(__file__).resolve().parents[4]
MESSAGES = "/v1/rooms/general/messages"
TEXT = "x" * 200


def _launcher(node):
    """Returns the command that starts a node from a checkout or a jar."""
    if node.is_dir():
        # A build may need the internet, which the sites can't reach.
        subprocess.run([node / "dchat", "--version"], check=True, stdout=subprocess.DEVNULL)
        return [node / "dchat", "node"]
    java_home = subprocess.check_output([CHECKOUT / "dchat", "java-home"], text=True).strip()
    return [f"{java_home}/bin/java", f"@{CHECKOUT}/node/jvm.options", "--enable-native-access=ALL-UNNAMED"]


class DChatCluster(Cluster):
    def __init__(self, network, data, logs, node):
        super().__init__(network, data, logs)
        self._node = node
        self._launcher = _launcher(node)
        self._admin_token = secrets.token_hex(32)
        self._java_options = [
            "-Ddchat.raft.insecure=yes",
            f"-Ddchat.http.limits.exempt.0={SUBNET}",
            *os.environ.get("DCHAT_JAVA_OPTS", "").split(),
        ]
        self._bots = None

    def __str__(self):
        return f"DChat ({self._node})"

    def command(self, site):
        peers = ",".join(f"n{other}={address(other)}:10000" for other in SITES if other != site)
        return [
            *self._launcher,
            *([] if self._node.is_dir() else [*self._java_options, "-jar", self._node]),
            *("--id", f"n{site}", "--data", self.folder(site), "--peers", peers),
            *("--http-host", address(site), "--http-port", str(PORT)),
            *("--raft-host", address(site), "--raft-port", "10000"),
        ]

    def environment(self):
        return {"DCHAT_ADMIN_TOKEN": self._admin_token, "DCHAT_JAVA_OPTS": " ".join(self._java_options)}

    def open(self):
        super().open()
        self.await_ready()
        leader = self.leader()
        # Bots need an owner, which the first account becomes. In data of an earlier run, the name is taken.
        account = {"name": "ann", "password": secrets.token_hex(16)}
        until(lambda: self.client.call(leader, "POST", "/v1/accounts", account).status in (201, 409), 60, "no account")
        self.administer(leader, "PATCH", "/v1/policy", {"files.mib-per-day": 1_000_000})
        tokens = [secrets.token_hex(32) for _ in range(8)]
        for token in tokens:
            self.administer(leader, "POST", "/v1/bots", {"name": f"bot{secrets.token_hex(4)}", "token": token})
        self._bots = itertools.cycle(tokens)

    def administer(self, site, method, path, body=None):
        return self.insist(site, method, path, body, self._admin_token)

    def insist(self, site, method, path, body=None, token=None):
        """Repeats the request during an election, and returns the JSON of its response."""
        goes_on = for_seconds(60)
        while not (response := self.client.call(site, method, path, body, token)).ok:
            if response.status not in (0, 503, 504) or not goes_on():
                raise Failure(f"n{site} answered {method} {path} with {response}")
            time.sleep(0.5)
        return response.json()

    def status(self, site):
        return self.client.call(site, "GET", "/v1/cluster", token=self._admin_token, timeout=3).json()

    def leads(self, site):
        return self.status(site).get("role") == "leader"

    def term_of(self, site):
        return self.status(site).get("term", 0)

    def applied(self, site):
        return self.status(site).get("appliedIndex", 0)

    def is_ready(self, site):
        return self.client.call(site, "GET", "/ready", timeout=3).ok

    def await_ready(self):
        """Waits until all running nodes are ready and have applied what the leader has."""
        goal = self.applied(self.leader())

        def all_ready():
            return all(self.is_ready(site) and self.applied(site) >= goal for site in self.running())

        until(all_ready, 600, "not all nodes were ready", every=0.2)

    def bot(self):
        """Returns the token of the next bot."""
        return next(self._bots)

    def post(self, site, timeout=30):
        return self.put_message(site, uuid.uuid4(), {"text": TEXT}, self.bot(), timeout).ok

    def put_message(self, site, message_id, message, bot, timeout=30):
        return self.client.call(site, "PUT", f"{MESSAGES}/{message_id}", message, bot, timeout)

    def warnings(self, site):
        lines = self.log(site).read_text(errors="replace").splitlines()
        return [line for line in lines if {"WARN", "ERROR"} & set(line.split()[:4])]

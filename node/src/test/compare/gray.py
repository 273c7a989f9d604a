#!/usr/bin/env python3
"""Compares DChat with etcd while servers are slow, but not dead. Both keep their default settings.

Each case starts a new cluster of three and injects its fault. One client then writes ten times a second at most. It
stays with a server that answers, and tries the next after an error or 3 s. Needs Linux and Python 3.11, gcc for DChat,
and etcd and strace for etcd. The slow link needs root, gcc and iproute2.
"""

import argparse
import base64
import collections
import contextlib
import itertools
import json
import math
import os
import pathlib
import shlex
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import uuid

from servers import DChat, Etcd, Failure, call, spawn

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "sites"))
from network import Line, Network, address

ANSWER_SECONDS = 3
# The last write may take this much longer than the measurement.
GRACE_SECONDS = 5


class Linked:
    """With a network, each member has its own namespace. Only the traffic between members crosses the links."""

    network = None

    def peer_address(self, member):
        return f"{address(member)}:{self.ports[member] + 5}" if self.network else super().peer_address(member)

    def beside(self, member):
        return self.network.inside(member) if self.network else super().beside(member)

    def ask(self, port, *request, **options):
        with self.beside(self.ports.index(port)):
            return call(port, *request, **options)


class SlowDChat(Linked, DChat):
    """Started by a checkout's launcher, so it has that version's JVM options and startup cache."""

    settles_within = 5

    def __init__(self, label, folder, port, network, checkout, java_options):
        self.network = network
        if network:
            # Nothing else can reach the namespaces, and the other cases have no TLS either.
            java_options = [*java_options, "-Ddchat.raft.insecure=yes"]
        self._library = folder.with_name("slow_sync.so")
        source = pathlib.Path(__file__).with_name("slow_sync.c")
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", self._library, source, "-ldl"], check=True)
        # If the launcher has to rebuild, it mustn't train a cache during the measurement.
        environment = [f"LD_PRELOAD={self._library}", "DCHAT_TRAIN=0", f"DCHAT_JAVA_OPTS={' '.join(java_options)}"]
        super().__init__(label, folder, port, [*environment, checkout / "dchat", "node"])

    def command(self, member):
        host = ["--raft-host", address(member)] if self.network else []
        return ["env", f"SYNC_DELAY_FILE={self.folder}/delay{member}", *super().command(member), *host]

    def status(self, port):
        return self.ask(port, "GET", "/v1/cluster")

    def leader_seen_by(self, member):
        return self.ask(self.ports[member], "GET", "/v1/cluster").get("leader")

    def find_leader(self):
        if not all(self.ask(port, "GET", "/ready") for port in self.ports):
            return None
        return next((port for port in self.ports if self.status(port).get("role") == "leader"), None)

    def slow_disk(self, member, millis):
        if self._library.name not in pathlib.Path(f"/proc/{self.processes[member].pid}/maps").read_text():
            raise Failure(f"{self.label} hasn't loaded {self._library}.")
        (self.folder / f"delay{member}").write_text(str(millis))

    def put(self, member, key):
        message = json.dumps({"type": "chat", "user": "gray", "text": key, "room": "general", "id": key})
        headers = {"Content-Type": "application/json", "Prefer": "dchat-not-leader=forward"}
        return self.ask(self.ports[member], "POST", "/chat", message, headers, ANSWER_SECONDS)


class SlowEtcd(Linked, Etcd):
    """Go makes its system calls without the C library, so strace delays them."""

    def __init__(self, label, folder, port, network):
        super().__init__(label, folder, port)
        self.network = network
        self._tracers = []

    def _status(self, port):
        return self.ask(port, "POST", "/v3/maintenance/status", "{}")

    def leader_seen_by(self, member):
        return self._status(self.ports[member]).get("leader")

    def slow_disk(self, member, millis):
        pid = self.processes[member].pid
        delay = ["-e", "trace=fsync,fdatasync", "-e", f"inject=fsync,fdatasync:delay_enter={millis * 1000}"]
        tracer = spawn(["strace", "-qqf", "-o", os.devnull, "-p", pid, *delay], stderr=subprocess.DEVNULL)
        self._tracers.append(tracer)
        while "TracerPid:\t0\n" in pathlib.Path(f"/proc/{pid}/status").read_text():
            if tracer.poll() is not None:
                raise Failure("strace can't attach to etcd. Run this as root.")
            time.sleep(0.01)

    def put(self, member, key):
        encoded = base64.b64encode(key.encode()).decode()
        body = json.dumps({"key": encoded, "value": encoded})
        return self.ask(self.ports[member], "POST", "/v3/kv/put", body, timeout=ANSWER_SECONDS)

    def close(self):
        for tracer in self._tracers:
            tracer.kill()
            tracer.wait()
        super().close()


def kill(server, leader, cleanup):
    server.processes[leader].kill()


def slow_leader(server, leader, cleanup):
    server.slow_disk(leader, 600)


def slow_link(server, leader, cleanup):
    server.network.delay_only(leader, rtt_ms=300)


def stuttering_leader(server, leader, cleanup):
    """Lets the leader run for 50 ms in every 250, like a container that has used up its CPU quota."""
    done = threading.Event()

    def stutter():
        while not done.is_set():
            for number, seconds in (signal.SIGSTOP, 0.2), (signal.SIGCONT, 0.05):
                server.processes[leader].send_signal(number)
                time.sleep(seconds)

    thread = threading.Thread(target=stutter)
    thread.start()
    cleanup.callback(thread.join)
    cleanup.callback(done.set)


def slow_follower_then_kill(server, leader, cleanup):
    server.slow_disk((leader + 1) % 3, 600)
    time.sleep(3)
    kill(server, leader, cleanup)


def slow_disks_then_kill(server, leader, cleanup):
    for member in range(3):
        server.slow_disk(member, 250)
    time.sleep(3)
    kill(server, leader, cleanup)


CASES = {
    fault.__name__.replace("_", "-"): fault
    for fault in (kill, slow_leader, slow_link, stuttering_leader, slow_follower_then_kill, slow_disks_then_kill)
}
# These leaders still work, so a system needs time to notice that another member would be better.
NEED_HAND_OVER = slow_link, stuttering_leader


def write_for(server, member, seconds):
    """Returns the seconds of each write, including its retries. The last is infinite if it never succeeded."""
    durations = []
    end = time.monotonic() + seconds
    while (began := time.monotonic()) < end:
        key = str(uuid.uuid4())
        while not server.put(member, key):
            if time.monotonic() > end + GRACE_SECONDS:
                return [*durations, math.inf]
            member = (member + 1) % 3
            time.sleep(0.02)
        durations.append(time.monotonic() - began)
        time.sleep(0.1)
    return durations


def await_hand_over(server, member, leader, seconds):
    """Writes for the whole time, so that a second change shows too. Describes the changes of the leader."""
    began = time.monotonic()
    changes = []
    while time.monotonic() < began + seconds:
        write_for(server, member, 1)
        if (seen := server.leader_seen_by(member)) and seen != leader:
            leader = seen
            changes.append(f"{time.monotonic() - began:.0f} s")
    return f"new leader after {', '.join(changes)}" if changes else f"same leader for {seconds:g} s"


def measure(label, dchat, fault, port, options):
    """Returns a description of the writes after the fault."""
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory(dir=options.data, prefix="compare"))
        network = None
        if fault is slow_link:
            network = Network(Line(rtt_ms=0, jitter_ms=0, mbit=10_000, loss_percent=0), None, pathlib.Path(folder))
            cleanup.callback(network.close)
        common = label, pathlib.Path(folder) / "servers", port, network
        server = SlowDChat(*common, *dchat) if dchat else SlowEtcd(*common)
        cleanup.callback(server.close)
        server.start()
        server.leader()
        time.sleep(server.settles_within)
        if math.inf in write_for(server, 0, 2):
            raise Failure(f"{label} doesn't accept writes before the fault.")
        leader = server.ports.index(server.leader())
        follower = (leader + 2) % 3
        name = server.leader_seen_by(follower)
        fault(server, leader, cleanup)
        before = ""
        if fault in NEED_HAND_OVER:
            before = await_hand_over(server, follower, name, options.hand_over) + "; then "
        return before + describe(write_for(server, follower, options.seconds), options.seconds)


def describe(durations, seconds):
    stored = [duration for duration in durations if duration < math.inf]
    if not stored:
        return f"no write in {seconds + GRACE_SECONDS:g} s"
    slowest = f"slowest {max(stored):.2f} s" if stored == durations else "the last never succeeded"
    return f"{len(stored)} writes, median {statistics.median(stored) * 1000:.0f} ms, {slowest}"


def run(options):
    """Returns the descriptions of all rounds by case and system."""
    results = collections.defaultdict(list)
    ports = itertools.count(options.port, 10)
    for turn in range(options.rounds):
        first = turn % len(options.systems)
        for case in options.case or CASES:
            for label, dchat in options.systems[first:] + options.systems[:first]:
                text = measure(label, dchat, CASES[case], next(ports), options)
                print(f"round {turn + 1}  {label:10} {case:24} {text}", flush=True)
                results[case, label].append(text)
    return results


def contestant(text):
    """Returns a label, and the checkout and JVM options of DChat, or None for etcd."""
    if text == "etcd":
        return text, None
    label, _, rest = text.partition("=")
    checkout, *java_options = shlex.split(rest) or [""]
    if not checkout or not (pathlib.Path(checkout) / "node/target/dchat-node.jar").is_file():
        raise argparse.ArgumentTypeError(f"expected etcd, or LABEL=CHECKOUT with a built checkout: {text}")
    return label, (pathlib.Path(checkout).resolve(), java_options)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    about = "etcd, or LABEL=CHECKOUT, which JVM options may follow in the same argument"
    add("systems", nargs="+", type=contestant, metavar="SYSTEM", help=about)
    add("--case", action="append", choices=CASES, help="may be repeated; default: all")
    add("--rounds", type=int, default=3, help="default: 3")
    add("--seconds", type=float, default=20, help="length of one measurement; default: 20")
    about = "wait before measuring slow-link and stuttering-leader; default: 60"
    add("--hand-over", type=float, default=60, metavar="SECONDS", help=about)
    add("--port", type=int, default=21000, help="first port; each cluster takes ten; default: 21000")
    add("--data", default="/var/tmp", help="parent of the temporary folder, on a real disk; default: /var/tmp")
    return parser.parse_args()


def main():
    options = parse_options()
    for stop in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(stop, lambda number, frame: sys.exit(128 + number))
    for (case, label), rounds in run(options).items():
        print(f"\n{case}, {label}", *rounds, sep="\n  ")


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError, subprocess.CalledProcessError) as failure:
        sys.exit(f"gray.py: {failure}")

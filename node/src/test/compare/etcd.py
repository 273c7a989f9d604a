#!/usr/bin/env python3
"""Compares the writes of versions of DChat with those of etcd on this machine.

1, 16, 64 and 256 clients write 200 bytes at the leader of three members. Needs Linux, Python 3.11, wrk,
h2load and etcd. Clusters take turns, and the others are frozen meanwhile. The exit code is 1 if a request fails.
"""

import argparse
import collections
import contextlib
import itertools
import pathlib
import shlex
import signal
import statistics
import subprocess
import sys
import tempfile

from servers import DChat, Etcd, Failure

CHECKOUT = pathlib.Path(__file__).resolve().parents[4]
CPU = "CPU µs/message"


class Writes:
    """Sends each system's ordinary write to its leader."""

    def __init__(self, server):
        self._server = server

    def warm_up(self, seconds):
        # Few and many clients take different paths through the code.
        for clients, share in (64, 0.4), (1, 0.2), (256, 0.2), (16, 0.2):
            self.write(clients, max(1, round(seconds * share)))

    def measure(self, seconds):
        # After a pause, DChat's search index catches up at full speed until it notices the load.
        self.write(64, 1)
        for clients in 256, 64, 16, 1:
            yield f"{clients} clients", self.write(clients, seconds)

    def write(self, clients, seconds):
        server = self._server
        port = server.leader()
        stored, cpu = server.stored(port), server.cpu_seconds()
        answered, failed, elapsed = server.write(port, clients, seconds)
        cpu = server.cpu_seconds() - cpu
        # The load generators take a redirect or a gRPC error for a success.
        stored = server.stored(port) - stored
        if failed or not 0 < answered <= stored:
            raise Failure(f"{server.label}, {clients} clients: {answered} answers, {failed} errors, {stored} stored")
        return {"messages/s": answered / elapsed, CPU: cpu / answered * 1e6}


def number(value):
    return f"{value:,.0f}" if value >= 100 else f"{value:.1f}"


def run(servers, options):
    """Returns the values of all rounds by case, unit and server."""
    results = collections.defaultdict(lambda: collections.defaultdict(list))
    for server in servers:
        print(f"warming up {server.label}", flush=True)
        with server.running():
            # etcd has no JIT compiler.
            Writes(server).warm_up(options.warmup if isinstance(server, DChat) else 0)
    for turn in range(options.rounds):
        first = turn % len(servers)
        for server in servers[first:] + servers[:first]:
            with server.running():
                for case, figures in Writes(server).measure(options.seconds):
                    text = ", ".join(f"{number(value)} {unit}" for unit, value in figures.items())
                    print(f"round {turn + 1}  {server.label:10} {case:14} {text}", flush=True)
                    for unit, value in figures.items():
                        results[case, unit][server.label].append(value)
    return results


def report(results, reference):
    print(f"\nmedian (range), and the median (range) of each round's ratio to {reference}")
    for (case, unit), servers in results.items():
        print(f"{case}, {unit}")
        for label, values in servers.items():
            line = f"{number(statistics.median(values)):>8} ({number(min(values))} to {number(max(values))})"
            if label != reference:
                ratios = [value / base for value, base in zip(values, servers[reference])]
                line = f"{line:32} {statistics.median(ratios):.2f} x ({min(ratios):.2f} to {max(ratios):.2f})"
            print(f"  {label:10} {line}")
    print(flush=True)


def contestant(text):
    label, _, rest = text.partition("=")
    jar, *java_options = shlex.split(rest) or [""]
    if not pathlib.Path(jar).is_file():
        raise argparse.ArgumentTypeError(f"expected LABEL=JAR with an existing file: {text}")
    home = subprocess.check_output([CHECKOUT / "dchat", "java-home"], text=True).strip()
    options = [f"@{CHECKOUT}/node/jvm.options", "--enable-native-access=ALL-UNNAMED", *java_options]
    return label, [f"{home}/bin/java", *options, "-jar", pathlib.Path(jar).resolve()]


def positive(text):
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("nodes", nargs="+", type=contestant, metavar="LABEL=JAR", help="JVM options may follow, in the same argument")
    add("--rounds", type=positive, default=5, help="default: 5")
    add("--seconds", type=positive, default=3, help="length of one measurement; default: 3")
    add("--warmup", type=positive, default=180, help="seconds for each jar; default: 180")
    add("--port", type=positive, default=21000, help="first port; each server takes ten; default: 21000")
    add("--data", default="/var/tmp", help="parent of the temporary folder, on a real disk; default: /var/tmp")
    options = parser.parse_args()
    labels = [label for label, _ in options.nodes] + ["etcd"]
    if len(set(labels)) < len(labels):
        parser.error("labels must differ from each other, and from etcd")
    return options


def main():
    options = parse_options()
    for stop in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(stop, lambda number, frame: sys.exit(128 + number))
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=options.data, prefix="compare")))
        ports = itertools.count(options.port, 10)

        def server(kind, label, *more):
            port = next(ports)
            return cleanup.enter_context(contextlib.closing(kind(label, folder / str(port), port, *more)))

        nodes = [server(DChat, *node) for node in options.nodes]
        report(run([*nodes, server(Etcd, "etcd")], options), "etcd")


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError, subprocess.CalledProcessError) as failure:
        sys.exit(f"etcd.py: {failure}")

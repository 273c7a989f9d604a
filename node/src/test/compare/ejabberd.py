#!/usr/bin/env python3
"""Gives three nodes of DChat and three of ejabberd the same work, in turns.

Needs idle Linux, Python 3.11, built checkouts, and Debian 12's ejabberd, erlang-p1-pgsql and postgresql, whose
services can stay off. The exit code is 1 if a message of step 2 or 4 is unconfirmed, lost or duplicated.

systems:
  LABEL=CHECKOUT       DChat, which confirms a message once two of three nodes have synced it
  ejabberd             with one PostgreSQL server
  ejabberd-replicated  with two PostgreSQL standbys as well; a commit waits until either one has synced it

steps:
  1. writers post as fast as they can, first in one room, then each in a room of their own
  2. a crowd reads one room
  3. everybody leaves, and the servers are idle
  4. DChat's leader, or the ejabberd node that hosts the room, is killed

node/docs/develop/benchmarks.md says what favours each system.
"""

import argparse
import asyncio
import contextlib
import gc
import itertools
import os
import pathlib
import random
import re
import resource
import shlex
import signal
import statistics
import sys
import tempfile
import time
from time import monotonic as now

from chat_clients import TIMEOUT
from chat_servers import DChatCluster, Ejabberd
from servers import Failure

PACED_WRITERS = 3
EJABBERDS = {"ejabberd": False, "ejabberd-replicated": True}  # whether PostgreSQL has standbys


def cpu_by_process(system):
    """Returns the CPU seconds of the system's processes and their children, by process id."""
    seconds = {}
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with contextlib.suppress(OSError):
            fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            if pid in system.pids or int(fields[1]) in system.pids:
                seconds[pid] = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
    return seconds


def cpu(system):
    return sum(cpu_by_process(system).values())


def memory(system):
    """Returns the proportional set size, which counts a page that several of the processes share only once."""
    maps = "".join(pathlib.Path(f"/proc/{pid}/smaps_rollup").read_text() for pid in cpu_by_process(system))
    total, files = (sum(map(int, re.findall(rf"\n{field}: +(\d+)", maps))) / 1024 for field in ("Pss", "Pss_File"))
    return f"{total:,.0f} MiB, including {files:,.0f} MiB of mapped files"


async def cores(system, seconds):
    """Waits, and returns how many cores the servers and the clients used meanwhile."""
    servers, clients, began = cpu(system), time.process_time(), now()
    await asyncio.sleep(seconds)
    return (cpu(system) - servers) / (now() - began), (time.process_time() - clients) / (now() - began)


@contextlib.asynccontextmanager
async def occupied(system, rooms, options, records):
    """Connects one client for each of the rooms listed."""
    clients = [await system.client(system, n, room, options.patience, records).enter() for n, room in enumerate(rooms)]
    yield clients
    for client in clients:
        await client.leave()


async def writes(system, options, prefix, rooms, warmup, seconds):
    """Writes in new rooms, and returns a report of the seconds after the warm-up."""

    async def write(client):
        while now() < end:
            confirmed.append(await client.say(next(numbers)))

    names = [f"{prefix}-{rooms}-{writer % rooms}" for writer in range(options.writers)]
    async with occupied(system, names, options, records=False) as clients:
        numbers, confirmed, end = itertools.count(), [], now() + warmup + seconds
        writing = asyncio.gather(*map(write, clients))
        await asyncio.sleep(warmup)
        servers, own = await cores(system, end - now())
        await asyncio.wait_for(writing, TIMEOUT)
    rate = sum(end - seconds < moment <= end for moment in confirmed) / seconds
    if not rate:
        raise Failure(f"No write was confirmed in {seconds:g} s. Use an idle machine, or measure for longer.")
    # Unlike an XMPP client, a DChat client doesn't wait for its own message, so its stream might fall behind.
    delivered = sum(client.received for client in clients) / (len(confirmed) * options.writers / rooms)
    return (
        f"{rate:,.0f} writes/s, {delivered:.1%} delivered; servers {servers:.2f} cores, clients {own:.2f} cores;"
        f" {1e6 * servers / rate / len(system.ports):,.0f} µs of CPU per message and node"
    )


async def throughput(system, options):
    # Java's JIT compiler must have seen both kinds of load. Erlang's compiles each module once, when it is loaded.
    half = (options.warmup if isinstance(system, DChatCluster) else options.ejabberd_warmup) / 2
    await writes(system, options, "warmup", options.writers, 0, half)
    for rooms, warmup in (1, half), (options.writers, options.lead):
        report = await writes(system, options, "writes", rooms, warmup, options.write_seconds)
        print(f"  1. {options.writers} writers in {rooms} room(s): {report}")
    # DChat's search index catches up a few seconds after the load has ended.
    before, began = cpu(system), now()
    while (await cores(system, 5))[0] > 0.25 and now() < began + options.settle:
        pass
    print(f"     afterwards, the servers used {cpu(system) - before:.1f} s of CPU in {now() - began:.0f} s")


class Conversation:
    """Three writers take turns at a fixed rate. A delivery's time counts from when its message was typed."""

    def __init__(self, clients, options, seconds):
        self._clients = clients
        self._readers = clients[PACED_WRITERS:]
        self._count = round((options.lead + seconds) * options.rate)
        self._typed = {}
        self._confirmed = {}
        began = now()
        self.start = began + options.lead
        self.end = self.start + seconds
        self._writing = [asyncio.create_task(self._write(n, began + n / options.rate)) for n in range(self._count)]

    async def _write(self, number, due):
        await asyncio.sleep(due - now())
        self._typed[number] = now()
        self._confirmed[number] = await self._clients[number % PACED_WRITERS].say(number)

    async def finish(self):
        """Waits for late messages, and raises any error of a client."""
        for _ in range(int(TIMEOUT)):
            await asyncio.sleep(1)
            if len(self._confirmed) == self._count and all(len(set(copy)) == self._count for copy in self._seen()):
                break
        await asyncio.gather(*(task for task in self._writing + [it.task for it in self._clients] if task.done()))

    def delays(self):
        """Returns the milliseconds of all deliveries, sorted."""
        return sorted(
            1000 * (moment - self._typed[number])
            for reader in self._readers
            for (number, _), moment in reader.arrivals.items()
            if self._typed[number] > self.start
        )

    def longest_pause(self):
        """Includes the gap between two messages."""
        return 1000 * max(b - a for a, b in itertools.pairwise([*self._confirmed.values(), self.end]) if b > self.start)

    def audit(self, history):
        """Returns whether every reader and the history have each message under exactly one id."""
        copies = [*self._seen(), history]
        lost = sum(len(self._confirmed.keys() - set(copy)) for copy in copies)
        duplicated = sum(len(copy) - len(set(copy)) for copy in copies)
        print(f"     {len(self._confirmed)} of {self._count} confirmed; {lost} lost, {duplicated} duplicated")
        return len(self._confirmed) == self._count and not lost and not duplicated

    def _seen(self):
        return [[number for number, _ in reader.arrivals] for reader in self._readers]


async def crowd(system, options):
    async with occupied(system, ["crowd"] * (PACED_WRITERS + options.readers), options, records=True) as clients:
        conversation = Conversation(clients, options, options.read_seconds)
        await asyncio.sleep(options.lead)
        servers, own = await cores(system, conversation.end - now())
        await conversation.finish()
        delays = conversation.delays()
        median, p99 = statistics.median(delays), delays[len(delays) * 99 // 100]
        print(f"  2. {options.readers} readers: median {median:.1f} ms, p99 {p99:.1f} ms")
        print(f"     servers {servers:.2f} cores and {memory(system)}; clients {own:.2f} cores")
    return conversation.audit(system.history("crowd"))


async def idle(system, options):
    servers, _ = await cores(system, options.idle_seconds)
    print(f"  3. idle for {options.idle_seconds:g} s: servers {servers:.2f} cores and {memory(system)}")


async def kill(system, options):
    async with occupied(system, ["kill"] * (PACED_WRITERS + options.kill_readers), options, records=True) as clients:
        conversation = Conversation(clients, options, options.kill_seconds)
        await asyncio.sleep(options.lead)
        victim = await asyncio.to_thread(system.victim, "kill")
        await asyncio.sleep(random.uniform(0.5, 1))
        os.kill(victim, signal.SIGKILL)
        await asyncio.sleep(conversation.end - now())
        await conversation.finish()
        pause, slowest = conversation.longest_pause(), conversation.delays()[-1]
        print(f"  4. a node is killed: longest write pause {pause:,.0f} ms, slowest delivery {slowest:,.0f} ms")
    return conversation.audit(system.history("kill"))


async def measure(system, options):
    """Returns whether all confirmed messages are intact."""
    term = system.term() if isinstance(system, DChatCluster) else None
    await throughput(system, options)
    intact = await crowd(system, options)
    if options.idle_seconds:
        await idle(system, options)
    if term is None:
        system.verify_standbys()
    else:
        print(f"     {system.term() - term} elections so far")
    return await kill(system, options) and intact


def contestant(text):
    """Returns a label, and the checkout and JVM options of DChat, or None for ejabberd."""
    if text in EJABBERDS:
        return text, None
    label, _, rest = text.partition("=")
    checkout, *java_options = shlex.split(rest) or [""]
    if not checkout or not (pathlib.Path(checkout) / "node/target/dchat-node.jar").is_file():
        raise argparse.ArgumentTypeError(f"expected {', '.join(EJABBERDS)}, or LABEL=CHECKOUT, already built: {text}")
    return label, (pathlib.Path(checkout).resolve(), java_options)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    about = "see above; JVM options may follow CHECKOUT in the same argument"
    parser.add_argument("systems", nargs="+", type=contestant, metavar="SYSTEM", help=about)
    for name, default, meaning in [
        ("rounds", 3, "how often each system is measured, in turns"),
        ("warmup", 240.0, "seconds of writing before DChat's step 1"),
        ("ejabberd-warmup", 20.0, "the same for ejabberd"),
        ("writers", 16, "in step 1"),
        ("write-seconds", 20.0, "length of each half of step 1"),
        ("settle", 60.0, "longest wait for deferred work after step 1"),
        ("readers", 300, "in step 2"),
        ("read-seconds", 30.0, "length of step 2"),
        ("idle-seconds", 90.0, "length of step 3; 0 skips it"),
        ("kill-readers", 30, "in step 4"),
        ("kill-seconds", 10.0, "length of step 4"),
        ("rate", 20.0, "messages a second in steps 2 and 4"),
        ("lead", 5.0, "seconds of load before each later measurement"),
        ("patience", 1.0, "seconds of silence until a client pings or retries"),
        ("erl", "+sbwt none +sbwtdcpu none +sbwtdio none", "options of the Erlang VM"),
        ("port", 21000, "first port; each system takes ten"),
        ("data", "/var/tmp", "parent of the temporary folder, on a real disk"),
    ]:
        parser.add_argument(f"--{name}", type=type(default), default=default, help=f"{meaning}; default: {default}")
    return parser.parse_args()


def main():
    options = parse_options()
    for stop in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(stop, lambda number, frame: sys.exit(128 + number))
    _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    sys.stdout.reconfigure(line_buffering=True)
    gc.disable()  # Its pauses would count as latency.
    accounts = max(options.writers, PACED_WRITERS + options.readers, PACED_WRITERS + options.kill_readers)
    intact = True
    for (label, dchat), port in zip(options.systems * options.rounds, itertools.count(options.port, 10)):
        print(label)
        with contextlib.ExitStack() as cleanup:
            folder = cleanup.enter_context(tempfile.TemporaryDirectory(dir=options.data, prefix="compare"))
            common = pathlib.Path(folder) / "servers", port, cleanup, accounts
            if dchat:
                system = DChatCluster(label, *common, *dchat)
            else:
                system = Ejabberd(*common, options.erl.split(), replicated=EJABBERDS[label])
            intact &= asyncio.run(measure(system, options))
        gc.collect()
    return 0 if intact else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Failure, OSError) as failure:
        sys.exit(f"ejabberd.py: {str(failure) or type(failure).__name__}")

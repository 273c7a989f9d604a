#!/usr/bin/env python3
"""Measures backups, a restore and erasure in an old chat, on three nodes. Runs the given phases in order.

  build    generates the chat in WORK/chat
  nights   backs up a copy of it into WORK/backups, with a day's traffic before each night but the first and the 14th
  restore  restores the last backup, compares it with its node, and replaces WORK/chat with it
  erase    erases 80 % of a copy during a backup, while people post
  files    erases 1,200 files of 20 kB, while people post
"""

import argparse
import contextlib
import itertools
import json
import pathlib
import random
import shutil
import threading
import time
import urllib.request
import uuid
from concurrent.futures import ThreadPoolExecutor

from nodes import Nodes, loopback_bytes, sql, until, url
from old_chat import OWNER, OldChat

MESSAGES = "/v1/rooms/general/messages/"
POSTS_PER_SECOND = 5


def report(text):
    print(time.strftime("%T"), text, flush=True)


def megabytes(folder):
    return sum(file.stat().st_blocks * 512 for file in folder.rglob("*")) // 10**6


def latency(posts):
    millis = sorted(1000 * seconds for seconds, _ in posts) or [0]
    return (f"{len(posts)} posts, {sum(not stored for _, stored in posts)} failed, median {millis[len(millis) // 2]:.0f} ms, "
            f"p99 {millis[len(millis) * 99 // 100]:.0f} ms, slowest {millis[-1]:.0f} ms")


class Phases:
    def __init__(self, options):
        self.options, self.source, self.backups = options, options.work / "chat", options.work / "backups"
        self.nodes = Nodes(options.checkout, options.work)
        self.chat = OldChat(url(0), self.nodes.token, options.messages, options.file_mb * 10**6, options.people, options.rooms)
        self.writers, self.rng = self.chat.people[:10], random.Random()

    def build(self):
        self.nodes.start(self.source, "old")
        self.chat.build()
        self.index_and_stop()

    def index_and_stop(self):
        applied = self.nodes.status()["appliedIndex"]
        until(lambda: sql(self.source / "search.db", "SELECT log_index FROM search_done")[0] >= applied, "the search index")
        self.nodes.stop()

    def start(self):
        if not self.nodes.processes:
            self.nodes.start_copies(self.source)
            for name in self.writers:
                credentials = {"name": name, "password": self.chat.password}
                self.chat.tokens[name] = self.chat.call("POST", "/v1/session", credentials, "")["token"]

    def share(self, sizes):
        path = f"{MESSAGES}{uuid.uuid4()}"
        self.chat.call("PUT", path, {"files": [self.chat.upload(self.rng, size, OWNER) for size in sizes]}, OWNER)
        return path

    def back_up(self, label, folder):
        began, cpu, sent, stored = time.monotonic(), self.nodes.cpu_seconds(), loopback_bytes(), megabytes(folder)
        own = self.nodes.dchat("backup", "--into", folder, "--keep-last", "14", *["--incremental"] * (not self.options.full))
        cpu = [round(after - before) for before, after in zip(cpu, self.nodes.cpu_seconds())]
        report(f"{label}: {time.monotonic() - began:.0f} s, CPU: command {own:.0f} s, nodes {cpu} s; transferred "
               f"{(loopback_bytes() - sent) // 10**6} MB; folder {stored} -> {megabytes(folder)} MB")

    def day(self, number):
        for user in self.writers:
            messages = self.chat.conversation(self.rng, [user], self.writers, 100, [])
            self.chat.call("POST", "/chat", [{"type": "chat", "room": "general", **message} for message in messages], user)
        for size in self.chat.file_sizes(f"day {number}", 5 * 10**6):
            self.share([size])

    def nights(self):
        self.start()
        for night in range(1, self.options.nights + 1):
            if night not in (1, 14):
                self.day(night)
            self.back_up(f"night {night}", self.backups)
        report(f"chat.db: {self.nodes.megabytes('chat.db')} MB")

    def restore(self):
        self.nodes.stop()
        shutil.rmtree(self.source)
        began, cpu = time.monotonic(), self.nodes.dchat("restore", self.backups, "--data", self.source)
        report(f"restore: {time.monotonic() - began:.0f} s, CPU {cpu:.0f} s, {megabytes(self.source)} MB")
        for table in self.nodes.query("SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB 'chat_*'"):
            same = " AND ".join(f'a."{name}" IS b."{name}"' for name in self.nodes.query(f"SELECT name FROM pragma_table_info('{table}')"))
            counts = self.nodes.query(f"ATTACH '{self.source}/chat.db' AS restored", f"""
                SELECT count(*) FROM main.{table} UNION ALL SELECT count(*) FROM restored.{table} UNION ALL
                SELECT count(*) FROM main.{table} a WHERE EXISTS (SELECT 1 FROM restored.{table} b WHERE {same})""")
            report(f"{table} {'is identical' if len(set(counts)) == 1 else 'DIFFERS'}: original, restored, equal rows {counts}")
        self.nodes.start(self.source, "restored")
        self.index_and_stop()

    @contextlib.contextmanager
    def posting(self):
        """Posts to the nodes in turn, without retries. Yields a growing list of (seconds since it was due, stored)."""
        posts, done = [], threading.Event()

        def post(number, due):
            token, stored = self.chat.tokens[self.writers[number % len(self.writers)]], False
            request = urllib.request.Request(f"{url(number % 3)}{MESSAGES}{uuid.uuid4()}", json.dumps({"text": "x" * 200}).encode(),
                                             {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}, method="PUT")
            with contextlib.suppress(OSError), urllib.request.urlopen(request, timeout=30):
                stored = True
            posts.append((time.monotonic() - due, stored))

        def schedule():
            for number, due in enumerate(itertools.count(time.monotonic(), 1 / POSTS_PER_SECOND)):
                if done.wait(due - time.monotonic()):
                    return
                pool.submit(post, number, due)

        with ThreadPoolExecutor(100) as pool:
            pool.submit(schedule)
            try:
                yield posts
            finally:
                done.set()

    def await_cleanup(self):
        """Returns just after a cleanup. An idle leader proposes one a minute."""
        counted = "SELECT counted_at FROM chat_counted_time"
        before = self.nodes.query(counted)
        until(lambda: all(self.nodes.query(counted, node=node) != before for node in range(3)), "a cleanup")

    def count(self, table):
        return self.nodes.query(f"SELECT count(*) FROM {table}")[0]

    def watch(self, label, posts, is_over):
        """Reports the progress of erasure every 20 s, and in total."""
        def sample():
            return time.monotonic(), self.count("chat_event") - sum(stored for _, stored in posts), self.count("chat_file"), len(posts)

        def describe(start, end):
            seconds, messages, files = end[0] - start[0], start[1] - end[1], start[2] - end[2]
            return (f"{seconds:.0f} s, {messages} messages ({messages / seconds:.0f}/s), {files} files ({files / seconds:.0f}/s); "
                    f"{latency(posts[start[3]:end[3]])}; largest WAL {wal} MB, chat.db {self.nodes.megabytes('chat.db')} MB")

        first = last = sample()
        wal = 0
        while not is_over():
            time.sleep(0.25)
            wal = max(wal, *self.nodes.megabytes("chat.db-wal"))
            if time.monotonic() - last[0] > 20:
                report("  " + describe(last, last := sample()))
        report(f"{label}: {describe(first, sample())}")

    def erase(self):
        self.start()
        report(f"preview: {self.chat.call('GET', '/v1/policy/preview?retention=360d')}")
        self.chat.call("PATCH", "/v1/policy", {"retention": "360d"})
        with self.posting() as posts, ThreadPoolExecutor() as pool:
            self.await_cleanup()
            # Skips the day for undoing. Only cleanups read these rows, so the replicas stay identical.
            for node in range(3):
                self.nodes.query("DELETE FROM chat_shortened_retention", "UPDATE chat_clock SET seen_at = seen_at - 3600000", node=node)
            due = time.monotonic() + 58
            self.watch("before", posts, lambda: time.monotonic() > due)
            backup = pool.submit(self.back_up, "backup", self.options.work / "during-erasure")
            self.watch("during the backup", posts, backup.done)
            backup.result()
            deadline = time.monotonic() + 60 * self.options.minutes
            # The last task is the search for expired messages that the other steps have missed.
            self.watch("after the backup", posts, lambda: time.monotonic() > deadline or not self.count("chat_erasure"))
        expired = f"chat_event WHERE type = 'chat' AND at < {self.chat.now - 361 * 86_400_000}"
        report(f"expired messages left: {self.count(expired)}")
        self.nodes.dchat("cluster", "verify", "--timeout", "10m")

    def files(self):
        self.start()
        others = self.count("chat_file")
        with ThreadPoolExecutor(8) as pool:
            messages = list(pool.map(self.share, [[20_000] * 4] * 300))
            self.await_cleanup()
            list(pool.map(lambda path: self.chat.call("DELETE", path, None, OWNER), messages))
        with self.posting() as posts:
            self.await_cleanup()
            deadline = time.monotonic() + 60 * self.options.minutes
            self.watch("small files", posts, lambda: time.monotonic() > deadline or self.count("chat_file") <= others)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("work", type=pathlib.Path, metavar="WORK", help="a folder that only this script uses")
    parser.add_argument("phases", nargs="+", choices=["build", "nights", "restore", "erase", "files"])
    parser.add_argument("--checkout", type=pathlib.Path, default=pathlib.Path(__file__).resolve().parents[4])
    parser.add_argument("--full", action="store_true", help="make full backups; required for 0.6.0")
    parser.add_argument("--minutes", type=float, default=60, help="the longest wait for an erasure; default: 60")
    for name, default in {"nights": 14, "messages": 2_000_000, "file-mb": 5000, "people": 200, "rooms": 300}.items():
        parser.add_argument(f"--{name}", type=int, default=default, help=f"default: {default}")
    options = parser.parse_args()
    options.work.mkdir(exist_ok=True)
    phases = Phases(options)
    try:
        for name in options.phases:
            getattr(phases, name)()
    finally:
        phases.nodes.stop()


if __name__ == "__main__":
    main()

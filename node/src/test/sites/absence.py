"""A follower that misses files and returns."""

import contextlib
import sqlite3
import time

import files
from files import MIB
from network import UNLIMITED
from waiting import in_background, until


def _disk_usage(folder):
    total = 0
    for path in folder.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            total += path.stat().st_blocks * 512
    return total


def _installed_snapshot(folder):
    """Reads the running node's database, because neither its log nor its API shows this."""
    with contextlib.closing(sqlite3.connect(f"{(folder / 'chat.db').as_uri()}?mode=ro", uri=True)) as database:
        return database.execute("SELECT * FROM installed_snapshot").fetchall()


class Absence:
    def __init__(self, cluster, size):
        """Stops a follower, and stores files of this size without it."""
        self._cluster = cluster
        self.size = size
        cluster.await_ready()
        self.site = cluster.follower()
        self._earlier_snapshot = _installed_snapshot(cluster.folder(self.site))
        cluster.stop(self.site)
        with cluster.network.changed_to(UNLIMITED):
            self._missed = files.store(cluster, size)
        # The others compact their logs meanwhile.
        time.sleep(5)
        self._goal = cluster.applied(cluster.leader())

    def end(self):
        """Starts the node, and the measurements."""
        self._received_before = self._cluster.network.received(self.site)
        self._watching = True
        self._growth = in_background(self._peak_growth, _disk_usage(self._cluster.folder(self.site)))
        self._began = time.monotonic()
        self._cluster.start(self.site)

    def _peak_growth(self, before):
        peak = before
        while self._watching:
            time.sleep(0.2)
            peak = max(peak, _disk_usage(self._cluster.folder(self.site)))
        return peak - before

    def received(self):
        return self._cluster.network.received(self.site) - self._received_before

    def entries_behind(self):
        return max(0, self._goal - self._cluster.applied(self.site))

    def await_return(self, max_received, max_seconds=None):
        """Prints what the return has cost, and yields shortfalls."""
        until(lambda: self._cluster.is_ready(self.site), 900, "the node wasn't ready")
        ready, behind = time.monotonic() - self._began, self.entries_behind()
        until(lambda: self.entries_behind() == 0, 900, "the node didn't catch up")
        seconds = time.monotonic() - self._began
        # This comes before the bytes are counted, because a node fetches what a download lacks.
        damaged = sum(not files.is_intact(self._cluster, self.site, file) for file in self._missed)
        received = self.received()
        self._watching = False
        growth = self._growth.result()
        snapshot = _installed_snapshot(self._cluster.folder(self.site)) != self._earlier_snapshot

        print(f"  ready after {ready:.1f} s, " + (f"TOO EARLY: {behind} entries behind" if behind else "not too early"))
        print(f"  caught up after {seconds:.1f} s, {'with' if snapshot else 'WITHOUT'} a snapshot")
        print(f"  received {received / MIB:.0f} MiB; its data folder grew by {growth / MIB:.0f} MiB at the peak")
        if behind:
            yield "the node was ready before it had caught up"
        if not snapshot:
            yield "the node missed too little to need a snapshot"
        if damaged:
            yield f"{damaged} of the missed files can't be downloaded from the node, or have wrong bytes"
        if received > max_received:
            yield f"the node received more than {max_received / MIB:.0f} MiB"
        # Write-ahead logs and the journal need room, too.
        if growth > 2 * self.size + 64 * MIB:
            yield "the data folder grew by far more than the node had missed"
        if max_seconds and seconds > max_seconds:
            yield f"the node needed more than {max_seconds} s"

"""How long people wait for their messages."""

import math
import statistics
import time

from waiting import in_background


class Latencies:
    """Milliseconds per message. A failed message counts as infinitely slow."""

    def __init__(self, values):
        self._values = sorted(values)
        self.median = statistics.median(self._values)
        self.failed = self._values.count(math.inf)

    def __str__(self):
        count = len(self._values)
        return (
            f"median {self.median:.0f} ms, p99 {self._values[int(count * 0.99)]:.0f} ms, "
            f"slowest {self._values[-1]:.0f} ms, {self.failed} of {count} failed"
        )


def measure(cluster, site, people, goes_on):
    """Each person waits for an answer, and pauses before the next message."""

    def write(person):
        values = []
        while not values or goes_on():
            # Different pauses keep people from falling into step.
            time.sleep(0.1 + person * 0.013)
            began = time.monotonic()
            acknowledged = cluster.post(site)
            values.append((time.monotonic() - began) * 1000 if acknowledged else math.inf)
        return values

    writers = [in_background(write, person) for person in range(people)]
    return Latencies(value for writer in writers for value in writer.result())

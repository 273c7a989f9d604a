"""The leader is frozen five times, while one person keeps trying to write at a follower."""

import statistics
import time

from waiting import until


def run(cluster, _options):
    times = sorted(_fail_over(cluster) for _ in range(5))
    print(f"silent leader, until the next message: {', '.join(f'{each:.2f}' for each in times)} s")
    # About what etcd needs.
    aim = 0.5 + cluster.network.line.rtt_ms / 100
    if statistics.median(times) > aim:
        yield f"the median failover took more than {aim:.1f} s"


def _fail_over(cluster):
    leader, follower = cluster.leader(), cluster.follower()
    until(lambda: cluster.post(follower), 30, "no message was acknowledged")
    timeout = 4 * cluster.network.line.rtt_ms / 1000 + 0.2
    cluster.freeze(leader)
    began = time.monotonic()
    until(lambda: cluster.post(follower, timeout), 60, "no message was acknowledged after the leader fell silent")
    seconds = time.monotonic() - began
    cluster.thaw(leader)
    time.sleep(5)
    return seconds

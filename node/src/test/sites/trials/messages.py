"""One and ten people write at the leader, then at a follower."""

import latencies
from waiting import for_seconds


def run(cluster, _options):
    line = cluster.network.line
    for role, site, round_trips in (("leader", cluster.leader(), 1), ("follower", cluster.follower(), 2)):
        aim = round(round_trips * (1.01 * line.rtt_ms + 2 * line.jitter_ms) + 10)
        for people in (1, 10):
            result = latencies.measure(cluster, site, people, for_seconds(8))
            print(f"{people} writing at the {role}: {result}")
            if result.failed:
                yield f"messages failed at the {role}"
            if result.median > aim:
                yield f"the median of {people} writing at the {role} is above {aim} ms"

"""Like return, but first the receiver and then the sender are killed during the transfer."""

import dataclasses

import filling
from absence import Absence
from files import MIB
from network import SITES
from verification import verify
from waiting import Failure, until

_MIN_TRANSFER_SECONDS = 10


def run(cluster, options):
    network = cluster.network
    filling.fill(cluster, options.files_mib * MIB)
    print(f"a node has {filling.stored_bytes(cluster) / MIB:.0f} MiB and misses {options.missed_mib} MiB, with kills:")
    absence = Absence(cluster, options.missed_mib * MIB)
    mbit = min(network.line.mbit, absence.size * 8 / 1e6 / _MIN_TRANSFER_SECONDS)
    with network.changed_to(dataclasses.replace(network.line, mbit=mbit)):
        absence.end()
        _await_share(absence, 0.35)
        _restart(cluster, absence, "receiver", absence.site)

        before = {site: network.sent(site) for site in SITES if site != absence.site}
        _await_share(absence, 0.7)
        _restart(cluster, absence, "sender", max(before, key=lambda site: network.sent(site) - before[site]))

        # If a kill made the transfer begin again, the node would receive at least 1.35 times what it missed.
        yield from absence.await_return(max_received=1.3 * absence.size)
    cluster.await_ready()
    yield from verify(cluster)


def _await_share(absence, share):
    until(lambda: absence.received() >= share * absence.size, 600, f"the node didn't receive {share:.0%} of the files")
    if absence.entries_behind() == 0:
        raise Failure("the node caught up before the transfer could be interrupted")


def _restart(cluster, absence, role, site):
    cluster.kill(site)
    print(f"  kill -9 of the {role}, n{site}, after {absence.received() / MIB:.0f} MiB")
    cluster.start(site)

"""A follower that has --files-mib of files misses --missed-mib, and returns."""

import filling
from absence import Absence
from files import MIB


def run(cluster, options):
    filling.fill(cluster, options.files_mib * MIB)
    print(f"a node has {filling.stored_bytes(cluster) / MIB:.0f} MiB and misses {options.missed_mib} MiB:")
    absence = Absence(cluster, options.missed_mib * MIB)
    absence.end()
    yield from absence.await_return(max_received=1.2 * absence.size, max_seconds=60)

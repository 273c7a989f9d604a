"""Makes the nodes compare their tables."""

import time

from network import SITES
from waiting import until


def verify(cluster):
    """Prints the result, and yields shortfalls."""
    began = time.monotonic()
    leader = cluster.leader()
    index = cluster.administer(leader, "POST", "/v1/cluster/verification")["index"]

    def completed():
        result = cluster.status(leader).get("verification", {})
        return result if result.get("complete") and result["index"] >= index else None

    agreeing = sorted(until(completed, 900, "the verification didn't complete", every=0.5)["agreeing"])
    print(f"verification: same tables on {', '.join(agreeing) or 'no nodes'}, after {time.monotonic() - began:.0f} s")
    if len(agreeing) != len(SITES):
        yield "not all replicas verified as equal"
    # A node that differed earlier may have repaired itself since.
    for detail in {each["detail"] for site in SITES for each in cluster.status(site).get("differences", [])}:
        yield f"replicas differed: {detail}"

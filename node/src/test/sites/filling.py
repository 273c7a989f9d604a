"""Gives a cluster its stock of files."""

import time

import files
from files import MIB, USUAL_SIZE
from network import UNLIMITED
from waiting import in_background

_UPLOADERS = 3


def stored_bytes(cluster):
    return cluster.administer(cluster.leader(), "GET", "/v1/files")["bytes"]


def fill(cluster, size):
    """Uploads what is missing for this total size."""
    began = time.monotonic()
    with cluster.network.changed_to(UNLIMITED):
        while (missing := size - stored_bytes(cluster)) > 0:
            share = min(-(-missing // _UPLOADERS), 15 * USUAL_SIZE)
            for upload in [in_background(files.store, cluster, share) for _ in range(_UPLOADERS)]:
                upload.result()
            print(f"filled to {stored_bytes(cluster) / MIB:.0f} MiB after {time.monotonic() - began:.0f} s")
        cluster.await_ready()

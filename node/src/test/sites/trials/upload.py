"""A file is uploaded at the leader, then at a follower, while two people write at the same node."""

import time

import files
import latencies
from waiting import for_seconds, in_background


def run(cluster, options):
    yield from _upload(cluster, "leader", cluster.leader(), options.upload_mib)
    yield from _upload(cluster, "follower", cluster.follower(), options.upload_mib)


def _upload(cluster, role, site, mib):
    cluster.await_ready()
    usual = latencies.measure(cluster, site, 2, for_seconds(4))
    term = cluster.term()
    file, content = files.random_file(mib * files.MIB)
    began = time.monotonic()
    upload = in_background(lambda: (files.send(cluster, site, file, content, cluster.bot()), time.monotonic() - began))
    meanwhile = latencies.measure(cluster, site, 2, lambda: not upload.done())
    response, seconds = upload.result()
    new_terms = cluster.term() - term
    limit = cluster.network.line.seconds_for(file.size)

    print(f"{mib} MiB at the {role}: {seconds:.1f} s (the line needs {limit:.1f} s), {new_terms} new terms")
    print(f"  others usually:   {usual}")
    print(f"  others meanwhile: {meanwhile}")
    aim = 1.3 * limit + 2.1
    if not response.ok:
        yield f"the {role} answered the upload with {response}"
    elif not files.is_intact(cluster, site, file):
        yield f"the download from the {role} differs from the upload"
    if seconds > aim:
        yield f"the upload at the {role} took more than {aim:.1f} s"
    if meanwhile.failed or meanwhile.median > 2 * usual.median:
        yield f"messages failed or took more than twice their usual time during the upload at the {role}"
    if new_terms:
        yield f"there was an election during the upload at the {role}"

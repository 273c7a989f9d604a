"""Uploads files of random bytes, and checks their downloads."""

import hashlib
import os
import typing
import uuid

MIB = 1 << 20


class File(typing.NamedTuple):
    id: str  # also of its message
    size: int
    sha256: bytes


def random_file(size):
    """Returns a new file and its content."""
    content = os.urandom(size)
    return File(str(uuid.uuid4()), size, hashlib.sha256(content).digest()), content


def send(cluster, site, file, content, bot):
    """Uploads the file and posts it. Returns the last response."""
    response = cluster.client.call(site, "PUT", f"/v1/files/{file.id}?name=random.bin", content, bot, timeout=300)
    return cluster.put_message(site, file.id, {"files": [file.id]}, bot) if response.ok else response


def is_intact(cluster, site, file):
    response = cluster.client.call(site, "GET", f"/v1/files/{file.id}", token=cluster.bot(), timeout=120)
    return response.ok and hashlib.sha256(response.body).digest() == file.sha256

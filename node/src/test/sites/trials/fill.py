"""Puts --files-mib into --data for later runs, far faster than uploads would."""

import contextlib
import sqlite3

import files
import filling
from files import MIB, USUAL_SIZE
from network import SITES, UNLIMITED
from verification import verify
from waiting import in_background

_PART = 128 * 1024
_UPLOADERS = 8


def run(cluster, options):
    """Uploads files of one part, and repeats that part in the databases of the stopped nodes."""
    count = -(-(options.files_mib * MIB - filling.stored_bytes(cluster)) // USUAL_SIZE)
    with cluster.network.changed_to(UNLIMITED):
        shares = [len(range(first, count, _UPLOADERS)) for first in range(_UPLOADERS)]
        uploads = [in_background(files.store, cluster, share * _PART, _PART) for share in shares]
        ids = [file.id for upload in uploads for file in upload.result()]
    cluster.await_ready()
    for site in SITES:
        cluster.stop(site)
    for site in SITES:
        _enlarge(cluster.folder(site) / "chat.db", ids)
        print(f"enlarged {len(ids)} files of n{site}")
    for site in SITES:
        cluster.start(site)
    cluster.await_ready()
    print(f"the nodes have {filling.stored_bytes(cluster) / MIB:.0f} MiB of files")
    yield from verify(cluster)


def _enlarge(path, ids):
    with contextlib.closing(sqlite3.connect(path)) as database:
        # With a write-ahead log, every byte would be written twice.
        database.execute("PRAGMA journal_mode = MEMORY")
        for file_id in ids:
            (key,) = database.execute("SELECT log_index FROM chat_file WHERE id = ?", [file_id]).fetchone()
            for table, column in (("chat_file_part", "bytes"), ("chat_file_checksum", "checksum")):
                (first,) = database.execute(f"SELECT {column} FROM {table} WHERE file = ?", [key]).fetchone()
                copies = ((key, number, first) for number in range(1, USUAL_SIZE // _PART))
                database.executemany(f"INSERT INTO {table} (file, number, {column}) VALUES (?, ?, ?)", copies)
            database.execute("UPDATE chat_file SET size = ? WHERE log_index = ?", [USUAL_SIZE, key])
        database.commit()
        database.execute("PRAGMA journal_mode = WAL")

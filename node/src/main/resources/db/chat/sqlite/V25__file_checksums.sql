-- Checksums of the parts of files. These tables stay empty until every node has them, so nodes of earlier versions can
-- still read a snapshot.

CREATE TABLE chat_file_checksum (
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

-- The last part that was stored without a checksum and has been given one since. No row before the first such part.
CREATE TABLE chat_file_backfill (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL
) STRICT;

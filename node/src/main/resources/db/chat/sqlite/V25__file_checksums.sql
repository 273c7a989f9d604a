-- Checksums of the parts of files. This table stays empty until every node has it, so nodes of earlier versions can
-- still read a snapshot.

CREATE TABLE chat_file_checksum (
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

-- Checksums of the parts of files. This table stays empty until every node has it, so nodes of earlier versions can
-- still read a snapshot.

CREATE TABLE chat_file_checksum (
  file     BIGINT NOT NULL,
  number   BIGINT NOT NULL,
  checksum BIGINT NOT NULL,
  PRIMARY KEY (file, number)
);

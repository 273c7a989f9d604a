-- What people have uploaded in the last day. It counts towards their daily limit even if the file is erased. This table
-- stays empty until every node has it, so nodes of earlier versions can still read a snapshot.

CREATE TABLE chat_file_upload (
  -- As in chat_file.
  log_index INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  at        INTEGER NOT NULL,
  size      INTEGER NOT NULL
) STRICT;

-- What people have uploaded in the last day. It counts towards their daily limit even if the file is erased. This table
-- stays empty until every node has it, so nodes of earlier versions can still read a snapshot.

CREATE TABLE chat_file_upload (
  -- As in chat_file.
  log_index BIGINT PRIMARY KEY,
  account   BIGINT NOT NULL,
  at        BIGINT NOT NULL,
  size      BIGINT NOT NULL
);

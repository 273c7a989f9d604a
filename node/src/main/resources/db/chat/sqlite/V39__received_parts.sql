-- What an unfinished snapshot has changed in chat_file_part. These tables aren't replicated.

-- Rows of chat_file_part that aren't in the state until a snapshot is installed.
CREATE TABLE received_part (
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  -- Of the bytes that have arrived.
  checksum INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

-- Parts of the state whose bytes were dropped early, because a snapshot has shown that later entries erase them.
CREATE TABLE released_part (
  file   INTEGER NOT NULL,
  number INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

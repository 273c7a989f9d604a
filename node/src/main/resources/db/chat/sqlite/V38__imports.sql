-- What a repeated import has to know. These tables stay empty until every node has them.

-- A user of another chat.
CREATE TABLE chat_imported_person (
  id          TEXT PRIMARY KEY,
  -- The account that an owner has chosen or confirmed; 0 for none, NULL if nobody has decided.
  account     INTEGER,
  -- The row of chat_account that stands for the person in direct conversations. Its deleted_at is 0.
  placeholder INTEGER
) STRICT, WITHOUT ROWID;

-- A thread whose root wasn't imported. Its first reply is the root here.
CREATE TABLE chat_imported_thread (
  -- The id that the missing root would have in chat_accepted.
  id   TEXT PRIMARY KEY,
  root INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX chat_imported_thread_by_root ON chat_imported_thread (root);

-- Threads whose earlier replies an import has changed, until it has counted them again.
CREATE TABLE chat_stale_thread (
  root INTEGER PRIMARY KEY
) STRICT;

-- Statuses, pauses of notifications, and groups that can be mentioned. Times are milliseconds since 1970.

CREATE TABLE chat_status (
  account  INTEGER PRIMARY KEY,
  text     TEXT NOT NULL,
  -- NULL if the status lasts until it is cleared.
  until_at INTEGER
) STRICT;

CREATE TABLE chat_pause (
  account  INTEGER PRIMARY KEY,
  until_at INTEGER NOT NULL
) STRICT;

-- A group keeps its name while it has no members. Names are in lower case.
CREATE TABLE chat_group (
  name TEXT PRIMARY KEY
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_group_member (
  name    TEXT NOT NULL,
  account INTEGER NOT NULL,
  PRIMARY KEY (name, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX chat_group_member_by_account ON chat_group_member (account);

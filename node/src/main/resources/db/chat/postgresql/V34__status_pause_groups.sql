-- Statuses, pauses of notifications, and groups that can be mentioned. Times are milliseconds since 1970.

CREATE TABLE chat_status (
  account  BIGINT PRIMARY KEY,
  text     TEXT COLLATE "C" NOT NULL,
  -- NULL if the status lasts until it is cleared.
  until_at BIGINT
);

CREATE TABLE chat_pause (
  account  BIGINT PRIMARY KEY,
  until_at BIGINT NOT NULL
);

-- A group keeps its name while it has no members. Names are in lower case.
CREATE TABLE chat_group (
  name TEXT COLLATE "C" PRIMARY KEY
);

CREATE TABLE chat_group_member (
  name    TEXT COLLATE "C" NOT NULL,
  account BIGINT NOT NULL,
  PRIMARY KEY (name, account)
);

CREATE INDEX chat_group_member_by_account ON chat_group_member (account);

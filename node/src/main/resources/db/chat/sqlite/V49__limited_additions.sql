-- Who added a limited account to a room. This table stays empty until every node has it.

CREATE TABLE chat_limited_addition (
  account      INTEGER NOT NULL,
  conversation INTEGER NOT NULL,
  -- 0 for an administrator.
  added_by     INTEGER NOT NULL,
  -- The log index at which the account lost the room, or 0.
  removed      INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

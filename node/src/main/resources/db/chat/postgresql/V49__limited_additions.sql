-- Who added a limited account to a room. This table stays empty until every node has it.

CREATE TABLE chat_limited_addition (
  account      BIGINT NOT NULL,
  conversation BIGINT NOT NULL,
  -- 0 for an administrator.
  added_by     BIGINT NOT NULL,
  -- The log index at which the account lost the room, or 0.
  removed      BIGINT NOT NULL,
  PRIMARY KEY (account, conversation)
);

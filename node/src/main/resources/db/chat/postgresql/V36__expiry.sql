-- How far retention has passed old roots that stay for their replies. This table stays empty until every node has it.

CREATE TABLE chat_expiry (
  -- A room, or -1 for all direct conversations together.
  conversation BIGINT PRIMARY KEY,
  -- Up to this log index, only such roots and the topic are left.
  passed_index BIGINT NOT NULL
);

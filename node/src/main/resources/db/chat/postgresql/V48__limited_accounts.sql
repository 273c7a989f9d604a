-- Limited accounts. These tables stay empty until every node has them.

-- A deleted account keeps its row, because it can be restored.
CREATE TABLE chat_limited (
  account BIGINT PRIMARY KEY
);

CREATE TABLE chat_limit_change (
  account   BIGINT PRIMARY KEY,
  -- The last entry that set or lifted the limit. Streams from before it need a new snapshot.
  log_index BIGINT NOT NULL
);

CREATE TABLE chat_limited_room (
  account      BIGINT NOT NULL,
  -- A room that the account sees while it is public.
  conversation BIGINT NOT NULL,
  PRIMARY KEY (account, conversation)
);

CREATE TABLE chat_invitation_room (
  -- A code with a row here never creates a full account, so the row outlasts its room and its invitation.
  code         TEXT COLLATE "C" NOT NULL,
  conversation BIGINT NOT NULL,
  -- The entry that made the invitation.
  log_index    BIGINT NOT NULL,
  PRIMARY KEY (code, conversation)
);

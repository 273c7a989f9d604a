-- Limited accounts. These tables stay empty until every node has them.

-- A deleted account keeps its row, because it can be restored.
CREATE TABLE chat_limited (
  account INTEGER PRIMARY KEY
) STRICT;

CREATE TABLE chat_limit_change (
  account   INTEGER PRIMARY KEY,
  -- The last entry that set or lifted the limit. Streams from before it need a new snapshot.
  log_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_limited_room (
  account      INTEGER NOT NULL,
  -- A room that the account sees while it is public.
  conversation INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_invitation_room (
  -- A code with a row here never creates a full account, so the row outlasts its room and its invitation.
  code         TEXT NOT NULL,
  conversation INTEGER NOT NULL,
  -- The entry that made the invitation.
  log_index    INTEGER NOT NULL,
  PRIMARY KEY (code, conversation)
) STRICT, WITHOUT ROWID;

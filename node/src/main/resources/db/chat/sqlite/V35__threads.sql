-- Threads. The new columns and tables stay empty until every node has them.

-- For a reply and for its deletion, the log index of the thread's root.
ALTER TABLE chat_event ADD COLUMN thread INTEGER;
-- 1 for a reply that wasn't also sent to its conversation.
ALTER TABLE chat_event ADD COLUMN thread_only INTEGER;

CREATE INDEX chat_event_by_thread ON chat_event (thread, log_index) WHERE thread IS NOT NULL;

-- A page of a conversation must not walk through the replies between its messages. With more columns, SQLite
-- would prefer chat_event_by_conversation.
CREATE INDEX chat_collapsed_by_conversation ON chat_event (conversation, log_index)
  WHERE type = 'chat' AND thread_only IS NULL;

-- A root has a row while it has replies that aren't deleted, or a state.
CREATE TABLE chat_thread (
  root          INTEGER PRIMARY KEY,
  conversation  INTEGER NOT NULL,
  replies       INTEGER NOT NULL,
  -- 0 if there is none.
  last_reply    INTEGER NOT NULL,
  -- The names of those who have replied last, the latest first, separated by commas.
  authors       TEXT NOT NULL,
  -- For an alert: firing or resolved.
  state         TEXT,
  changed_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_follower (
  root       INTEGER NOT NULL,
  account    INTEGER NOT NULL,
  -- Replies after this index reach the account. NULL if it doesn't follow the thread.
  since      INTEGER,
  -- How far the account has read.
  marker     INTEGER NOT NULL,
  -- The newest reply that has reached the account; 0 if there is none.
  last_reply INTEGER NOT NULL DEFAULT 0,
  -- 1 if the account has left the thread, so that it isn't added again for the root's sake.
  has_left   INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (root, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX chat_follower_by_account ON chat_follower (account, last_reply, marker);

-- The root, if the message is only in a thread. The conversation's marker doesn't read such an item.
ALTER TABLE chat_activity ADD COLUMN thread INTEGER;

DROP INDEX chat_activity_by_account;
CREATE INDEX chat_activity_by_account ON chat_activity (account, is_read, log_index, conversation, thread);

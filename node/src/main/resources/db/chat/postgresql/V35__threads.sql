-- Threads. The new columns and tables stay empty until every node has them.

-- For a reply and for its deletion, the log index of the thread's root.
ALTER TABLE chat_event ADD COLUMN thread BIGINT;
-- 1 for a reply that wasn't also sent to its conversation.
ALTER TABLE chat_event ADD COLUMN thread_only BIGINT;

CREATE INDEX chat_event_by_thread ON chat_event (thread, log_index) WHERE thread IS NOT NULL;

-- A page of a conversation must not walk through the replies between its messages.
CREATE INDEX chat_collapsed_by_conversation ON chat_event (conversation, log_index)
  WHERE type = 'chat' AND thread_only IS NULL;

-- A root has a row while it has replies that aren't deleted, or a state.
CREATE TABLE chat_thread (
  root          BIGINT PRIMARY KEY,
  conversation  BIGINT NOT NULL,
  replies       BIGINT NOT NULL,
  -- 0 if there is none.
  last_reply    BIGINT NOT NULL,
  -- The names of those who have replied last, the latest first, separated by commas.
  authors       TEXT COLLATE "C" NOT NULL,
  -- For an alert: firing or resolved.
  state         TEXT COLLATE "C",
  changed_index BIGINT NOT NULL
);

CREATE TABLE chat_follower (
  root       BIGINT NOT NULL,
  account    BIGINT NOT NULL,
  -- Replies after this index reach the account. NULL if it doesn't follow the thread.
  since      BIGINT,
  -- How far the account has read.
  marker     BIGINT NOT NULL,
  -- The newest reply that has reached the account; 0 if there is none.
  last_reply BIGINT NOT NULL DEFAULT 0,
  -- 1 if the account has left the thread, so that it isn't added again for the root's sake.
  has_left   BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (root, account)
);

CREATE INDEX chat_follower_by_account ON chat_follower (account, last_reply, marker);

-- The root, if the message is only in a thread. The conversation's marker doesn't read such an item.
ALTER TABLE chat_activity ADD COLUMN thread BIGINT;

DROP INDEX chat_activity_by_account;
CREATE INDEX chat_activity_by_account ON chat_activity (account, is_read, log_index, conversation, thread);

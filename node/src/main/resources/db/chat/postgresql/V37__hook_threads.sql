-- The threads that senders of webhooks have named, such as one for each group of alerts.

CREATE TABLE chat_hook_thread (
  -- The log index of the first message.
  root       BIGINT PRIMARY KEY,
  -- As in chat_hook.
  hook       TEXT COLLATE "C" NOT NULL,
  -- A hash of the sender's name for the thread.
  key        TEXT COLLATE "C" NOT NULL,
  -- 1 while the alert is firing, otherwise 0.
  firing     BIGINT NOT NULL,
  -- Hashes of the firing alerts of a group, separated by spaces.
  alerts     TEXT COLLATE "C" NOT NULL,
  -- The log index of the sender's last message in the thread.
  used_index BIGINT NOT NULL
);

CREATE UNIQUE INDEX chat_hook_thread_by_key ON chat_hook_thread (hook, key);
CREATE INDEX chat_hook_thread_by_use ON chat_hook_thread (hook, firing, used_index);

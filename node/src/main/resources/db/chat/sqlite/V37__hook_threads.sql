-- The threads that senders of webhooks have named, such as one for each group of alerts.

CREATE TABLE chat_hook_thread (
  -- The log index of the first message.
  root       INTEGER PRIMARY KEY,
  -- As in chat_hook.
  hook       TEXT NOT NULL,
  -- A hash of the sender's name for the thread.
  key        TEXT NOT NULL,
  -- 1 while the alert is firing, otherwise 0.
  firing     INTEGER NOT NULL,
  -- Hashes of the firing alerts of a group, separated by spaces.
  alerts     TEXT NOT NULL,
  -- The log index of the sender's last message in the thread.
  used_index INTEGER NOT NULL
) STRICT;

CREATE UNIQUE INDEX chat_hook_thread_by_key ON chat_hook_thread (hook, key);
CREATE INDEX chat_hook_thread_by_use ON chat_hook_thread (hook, firing, used_index);

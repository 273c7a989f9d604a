-- The requests that webhooks got in the last seconds, to recognize copies that were sent to another node. This table
-- stays empty until every node has it, so nodes of earlier versions can still read a snapshot.

CREATE TABLE chat_hook_arrival (
  log_index   INTEGER PRIMARY KEY,
  -- As in chat_hook.
  hook        TEXT NOT NULL,
  at          INTEGER NOT NULL,
  -- Hashes of the URL's host and port, of the sender's group of alerts, and of the body.
  host        TEXT NOT NULL,
  alert_group TEXT NOT NULL,
  content     TEXT NOT NULL,
  -- The log index of the message that the request has posted, or of which it was a copy.
  message     INTEGER NOT NULL
) STRICT;

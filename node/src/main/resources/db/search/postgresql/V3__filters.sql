-- Messages get their author, time and files. All are indexed again, oldest first. Their earlier terms stay until then,
-- so words are still found. For a direct message, "room" now names its conversation.

UPDATE search_done SET log_index = 0;

ALTER TABLE search_message
  ADD COLUMN author   TEXT COLLATE "C",
  ADD COLUMN at       BIGINT,
  ADD COLUMN has_file BOOLEAN,
  -- Shows whether these have changed since the message was indexed.
  ADD COLUMN checksum BIGINT;

CREATE INDEX search_message_by_room ON search_message (room, log_index);
CREATE INDEX search_message_by_author ON search_message (author, log_index);
CREATE INDEX search_message_by_time ON search_message (at);
CREATE INDEX search_message_with_file ON search_message (log_index) WHERE has_file;

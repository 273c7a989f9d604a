-- The time that erasure goes by: it advances only by time that has really passed. This table stays empty until every
-- node has it, so nodes of earlier versions can still read a snapshot.

CREATE TABLE chat_counted_time (
  only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
  counted_at    INTEGER NOT NULL,
  clock_at      INTEGER NOT NULL,
  gap_ms        INTEGER NOT NULL,
  gap_lasted_ms INTEGER NOT NULL
) STRICT;

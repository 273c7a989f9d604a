-- The time that erasure goes by: it advances only by time that has really passed. This table stays empty until every
-- node has it, so nodes of earlier versions can still read a snapshot.

CREATE TABLE chat_counted_time (
  only_row      BIGINT PRIMARY KEY CHECK (only_row = 1),
  counted_at    BIGINT NOT NULL,
  clock_at      BIGINT NOT NULL,
  gap_ms        BIGINT NOT NULL,
  gap_lasted_ms BIGINT NOT NULL
);

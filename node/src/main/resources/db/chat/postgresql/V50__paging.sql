-- The groups whose mention starts a page. These three tables stay empty until every node has them.
CREATE TABLE chat_paging (
  name         TEXT PRIMARY KEY,
  every_ms     BIGINT NOT NULL,
  -- The group that is called too from the third round on, or an empty text.
  second_group TEXT NOT NULL
);

-- The latest page of a thread.
CREATE TABLE chat_page (
  root        BIGINT PRIMARY KEY,
  -- The message that paged. Its index is the page's id.
  message     BIGINT NOT NULL,
  state       TEXT NOT NULL,
  rounds      BIGINT NOT NULL,
  -- The index of the last round, or of the message before the first round.
  last_round  BIGINT NOT NULL,
  -- The time of the last round or change of state.
  changed_at  BIGINT NOT NULL,
  -- 0 unless the alert is resolved. The state stays, in case the alert soon fires again.
  resolved_at BIGINT NOT NULL,
  taker       BIGINT,
  -- 1 until the thread has a notice of the state.
  announce    BIGINT NOT NULL
);

CREATE INDEX chat_page_by_message ON chat_page (message);

CREATE INDEX chat_page_by_state ON chat_page (announce, state, resolved_at);

-- The groups that have been paged in a thread.
CREATE TABLE chat_page_group (
  root   BIGINT NOT NULL,
  name   TEXT NOT NULL,
  -- 1 if the thread's latest page calls the group.
  active BIGINT NOT NULL,
  PRIMARY KEY (root, name)
);

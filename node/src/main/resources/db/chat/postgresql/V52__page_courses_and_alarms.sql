-- The course and the history of pages, and the alarms of webhooks. These tables stay empty until every node has them.

-- How a thread's latest page differs from one that has just begun.
CREATE TABLE chat_page_course (
  root          BIGINT PRIMARY KEY,
  -- The newest message that has called for the page. Rounds show its text.
  latest        BIGINT NOT NULL,
  max_rounds    BIGINT NOT NULL,
  -- 1 if the second groups are called from the start.
  escalated     BIGINT NOT NULL,
  -- When six rounds had passed without an answer, also those of the page before it, or 0.
  unanswered_at BIGINT NOT NULL,
  -- When it began to call nobody, or 0.
  unreached_at  BIGINT NOT NULL
);

-- Whom the last round of a thread's page has called.
CREATE TABLE chat_page_call (
  root    BIGINT NOT NULL,
  account BIGINT NOT NULL,
  -- The round's log index.
  round   BIGINT NOT NULL,
  PRIMARY KEY (root, account)
);

CREATE INDEX chat_page_call_by_round ON chat_page_call (round);

CREATE INDEX chat_page_by_last_round ON chat_page (state, last_round);

-- The earlier pages of threads, as they were in chat_page.
CREATE TABLE chat_past_page (
  message     BIGINT PRIMARY KEY,
  root        BIGINT NOT NULL,
  state       TEXT NOT NULL,
  rounds      BIGINT NOT NULL,
  changed_at  BIGINT NOT NULL,
  resolved_at BIGINT NOT NULL,
  taker       BIGINT,
  -- The groups that it called, separated by commas.
  names       TEXT NOT NULL
);

CREATE INDEX chat_past_page_by_root ON chat_past_page (root, resolved_at);

-- The incoming webhooks that page or expect requests.
CREATE TABLE chat_hook_alarm (
  -- As in chat_hook.
  hook      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
  -- A paging group, or an empty text.
  pages     TEXT NOT NULL,
  -- 0 if it expects no requests.
  expect_ms BIGINT NOT NULL,
  -- The start of the interval; 0 if it has yet to start, and -1 once the silence is reported.
  since     BIGINT NOT NULL,
  -- The last sign of life, or 0.
  heard_at  BIGINT NOT NULL,
  -- 1 while the thread of its alarm is firing.
  silent    BIGINT NOT NULL
);

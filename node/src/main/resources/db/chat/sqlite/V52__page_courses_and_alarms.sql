-- The course and the history of pages, and the alarms of webhooks. These tables stay empty until every node has them.

-- How a thread's latest page differs from one that has just begun.
CREATE TABLE chat_page_course (
  root          INTEGER PRIMARY KEY,
  -- The newest message that has called for the page. Rounds show its text.
  latest        INTEGER NOT NULL,
  max_rounds    INTEGER NOT NULL,
  -- 1 if the second groups are called from the start.
  escalated     INTEGER NOT NULL,
  -- When six rounds had passed without an answer, also those of the page before it, or 0.
  unanswered_at INTEGER NOT NULL,
  -- When it began to call nobody, or 0.
  unreached_at  INTEGER NOT NULL
) STRICT;

-- Whom the last round of a thread's page has called.
CREATE TABLE chat_page_call (
  root    INTEGER NOT NULL,
  account INTEGER NOT NULL,
  -- The round's log index.
  round   INTEGER NOT NULL,
  PRIMARY KEY (root, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX chat_page_call_by_round ON chat_page_call (round);

CREATE INDEX chat_page_by_last_round ON chat_page (state, last_round);

-- The earlier pages of threads, as they were in chat_page.
CREATE TABLE chat_past_page (
  message     INTEGER PRIMARY KEY,
  root        INTEGER NOT NULL,
  state       TEXT NOT NULL,
  rounds      INTEGER NOT NULL,
  changed_at  INTEGER NOT NULL,
  resolved_at INTEGER NOT NULL,
  taker       INTEGER,
  -- The groups that it called, separated by commas.
  names       TEXT NOT NULL
) STRICT;

CREATE INDEX chat_past_page_by_root ON chat_past_page (root, resolved_at);

-- The incoming webhooks that page or expect requests.
CREATE TABLE chat_hook_alarm (
  -- As in chat_hook.
  hook      TEXT NOT NULL PRIMARY KEY,
  -- A paging group, or an empty text.
  pages     TEXT NOT NULL,
  -- 0 if it expects no requests.
  expect_ms INTEGER NOT NULL,
  -- The start of the interval; 0 if it has yet to start, and -1 once the silence is reported.
  since     INTEGER NOT NULL,
  -- The last sign of life, or 0.
  heard_at  INTEGER NOT NULL,
  -- 1 while the thread of its alarm is firing.
  silent    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

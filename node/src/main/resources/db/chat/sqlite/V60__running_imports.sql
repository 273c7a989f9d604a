-- A conversation whose import hasn't ended. Its messages don't expire meanwhile.
CREATE TABLE chat_running_import (
  conversation INTEGER PRIMARY KEY,
  -- When its latest message was imported.
  at           INTEGER NOT NULL
) STRICT;

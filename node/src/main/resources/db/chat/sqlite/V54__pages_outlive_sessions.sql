-- A device whose session has lapsed keeps its row, and gets only pages.

-- When that happened, in milliseconds since 1970; 0 while the session is stored.
ALTER TABLE chat_push ADD COLUMN lapsed_at INTEGER NOT NULL DEFAULT 0;
-- The name that the lapsed session had for the device.
ALTER TABLE chat_push ADD COLUMN device TEXT NOT NULL DEFAULT '';

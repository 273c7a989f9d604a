-- The folders that machines back up into. This table stays empty until every node has it.
CREATE TABLE chat_backup_folder (
  log_index INTEGER NOT NULL PRIMARY KEY,
  machine   TEXT NOT NULL,
  path      TEXT NOT NULL,
  -- The times of its newest backups, separated by commas. They only identify those backups.
  backups   TEXT NOT NULL
) STRICT;

-- 0 from the installation of a snapshot until a majority has had the same tables. Not replicated.

ALTER TABLE installed_snapshot ADD COLUMN verified INTEGER NOT NULL DEFAULT 1;

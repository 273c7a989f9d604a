-- Messages get terms for their author, time and files. All are indexed again, oldest first. Their earlier terms stay
-- until then, so words are still found.

UPDATE search_done SET log_index = 0;

-- Shows whether the author, time or files of a message have changed since it was indexed.
CREATE TABLE search_checksum (
  log_index INTEGER PRIMARY KEY,
  checksum  INTEGER NOT NULL
) STRICT;

-- 1 if the address comes from the sign-in provider, which may then change it. The status "removed" and an empty
-- address record that a person wants none from there.
ALTER TABLE chat_mail ADD COLUMN is_provided INTEGER NOT NULL DEFAULT 0;
-- 1 if the last mail to the address was refused or given up.
ALTER TABLE chat_mail ADD COLUMN has_bounced INTEGER NOT NULL DEFAULT 0;
-- 1 if the recipient has stopped this confirmation.
ALTER TABLE chat_mail_request ADD COLUMN is_stop INTEGER NOT NULL DEFAULT 0;
-- A hash of the address, and the secret of its links. A stranger can stop it even after the account has replaced it.
ALTER TABLE chat_mail_request ADD COLUMN recipient TEXT NOT NULL DEFAULT '';
ALTER TABLE chat_mail_request ADD COLUMN secret TEXT NOT NULL DEFAULT '';

-- The address that replaces a confirmed one once it is confirmed itself. The columns are as in chat_mail.
CREATE TABLE chat_mail_next (
  account     INTEGER PRIMARY KEY,
  address     TEXT NOT NULL,
  status      TEXT NOT NULL,
  secret      TEXT NOT NULL,
  since       INTEGER NOT NULL,
  at          INTEGER NOT NULL,
  to_confirm  INTEGER NOT NULL,
  has_bounced INTEGER NOT NULL DEFAULT 0
) STRICT;

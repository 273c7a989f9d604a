-- 1 if the address comes from the sign-in provider, which may then change it. The status "removed" and an empty
-- address record that a person wants none from there.
ALTER TABLE chat_mail ADD COLUMN is_provided BIGINT NOT NULL DEFAULT 0;
-- 1 if the last mail to the address was refused or given up.
ALTER TABLE chat_mail ADD COLUMN has_bounced BIGINT NOT NULL DEFAULT 0;
-- 1 if this is no request, but the recipient's stop of a confirmation.
ALTER TABLE chat_mail_request ADD COLUMN is_stop BIGINT NOT NULL DEFAULT 0;

-- The address that replaces a confirmed one once it is confirmed itself. The columns are as in chat_mail.
CREATE TABLE chat_mail_next (
  account     BIGINT PRIMARY KEY,
  address     TEXT NOT NULL,
  status      TEXT NOT NULL,
  secret      TEXT NOT NULL,
  since       BIGINT NOT NULL,
  at          BIGINT NOT NULL,
  to_confirm  BIGINT NOT NULL,
  has_bounced BIGINT NOT NULL DEFAULT 0
);

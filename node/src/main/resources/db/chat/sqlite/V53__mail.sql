-- E-mail for people who are away. These tables stay empty until every node has them.

-- The address of an account.
CREATE TABLE chat_mail (
  account      INTEGER PRIMARY KEY,
  address      TEXT NOT NULL,
  -- unconfirmed, confirmed, stopped or refused.
  status       TEXT NOT NULL,
  -- The tokens of its links are derived from this.
  secret       TEXT NOT NULL,
  -- The log index and the time at which it was set.
  since        INTEGER NOT NULL,
  at           INTEGER NOT NULL,
  -- 1 while its confirmation has yet to be sent.
  to_confirm   INTEGER NOT NULL,
  -- The log index up to which messages need no mail, and the time of the last such mail, or 0.
  mailed_index INTEGER NOT NULL,
  mailed_at    INTEGER NOT NULL,
  -- The last entry with which the account read a thread.
  read_index   INTEGER NOT NULL DEFAULT 0
) STRICT;

-- The confirmations that were asked for lately, for their limits.
CREATE TABLE chat_mail_request (
  log_index INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  -- A hash of the address, or an empty text if nothing was sent.
  mailbox   TEXT NOT NULL,
  at        INTEGER NOT NULL
) STRICT;

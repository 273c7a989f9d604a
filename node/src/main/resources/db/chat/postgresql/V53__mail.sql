-- E-mail for people who are away. These tables stay empty until every node has them.

-- The address of an account.
CREATE TABLE chat_mail (
  account      BIGINT PRIMARY KEY,
  address      TEXT NOT NULL,
  -- unconfirmed, confirmed, stopped or refused.
  status       TEXT NOT NULL,
  -- The tokens of its links are derived from this.
  secret       TEXT NOT NULL,
  -- The log index and the time at which it was set.
  since        BIGINT NOT NULL,
  at           BIGINT NOT NULL,
  -- 1 while its confirmation has yet to be sent.
  to_confirm   BIGINT NOT NULL,
  -- The log index up to which messages need no mail, and the time of the last such mail, or 0.
  mailed_index BIGINT NOT NULL,
  mailed_at    BIGINT NOT NULL,
  -- The last entry with which the account read a thread.
  read_index   BIGINT NOT NULL DEFAULT 0
);

-- The confirmations that were asked for lately, for their limits.
CREATE TABLE chat_mail_request (
  log_index BIGINT PRIMARY KEY,
  account   BIGINT NOT NULL,
  -- A hash of the address, or an empty text if nothing was sent.
  mailbox   TEXT NOT NULL,
  at        BIGINT NOT NULL
);

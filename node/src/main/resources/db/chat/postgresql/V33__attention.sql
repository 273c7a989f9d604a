-- Whom messages reach, and how each account follows conversations. These tables stay empty until every node has them.

-- 1 if everybody is in this public room until they leave it.
ALTER TABLE chat_conversation ADD COLUMN is_default BIGINT NOT NULL DEFAULT 1;

CREATE TABLE chat_mention (
  message   BIGINT PRIMARY KEY,
  -- The entry that wrote the text: the message or an edit.
  log_index BIGINT NOT NULL,
  -- The names in the text that mean somebody, in lower case, separated by commas.
  text      TEXT COLLATE "C" NOT NULL
);

CREATE TABLE chat_activity (
  account      BIGINT NOT NULL,
  -- For the cause 'added', the index of a row of chat_room_notice.
  message      BIGINT NOT NULL,
  conversation BIGINT NOT NULL,
  cause        TEXT COLLATE "C" NOT NULL,
  -- The entry that caused it: the message or an edit.
  log_index    BIGINT NOT NULL,
  is_read      BIGINT NOT NULL,
  PRIMARY KEY (message, account)
);

-- One index serves pages and badges, because each index costs @channel a page of the database per person.
CREATE INDEX chat_activity_by_account ON chat_activity (account, is_read, log_index, conversation);

-- NULL means the default.
CREATE TABLE chat_subscription (
  conversation BIGINT NOT NULL,
  account      BIGINT NOT NULL,
  joined       BIGINT,
  starred      BIGINT,
  level        TEXT COLLATE "C",
  -- Earlier messages aren't unread, because the account hadn't joined. By default, its registration.
  unread_after BIGINT,
  -- The last entry that moved the read marker back.
  back_index   BIGINT,
  PRIMARY KEY (conversation, account)
);

CREATE INDEX chat_subscription_by_account ON chat_subscription (account);

CREATE TABLE chat_saved (
  message   BIGINT NOT NULL,
  account   BIGINT NOT NULL,
  log_index BIGINT NOT NULL,
  PRIMARY KEY (message, account)
);

CREATE INDEX chat_saved_by_account ON chat_saved (account, log_index);

-- The last entry that changed an account's preferences, for event streams that resume.
CREATE TABLE chat_preference (
  account       BIGINT PRIMARY KEY,
  changed_index BIGINT NOT NULL
);

-- A node's tables on SQLite, after all migrations in node/src/main/resources/db, which also has PostgreSQL's.
-- Nodes don't read this file. To regenerate it:
--   mvn test -pl node -Dtest=SchemaPageTest -Ddchat.docs.write=true

-- ==== chat.db: account ====

CREATE TABLE chat_account (
  -- Index of the entry that made it: unlike a name it is never used again.
  id               INTEGER PRIMARY KEY,
  -- As it was written when it was registered; unique ignoring case among accounts that exist.
  name             TEXT NOT NULL,
  created_at       INTEGER NOT NULL,
  -- NULL while it exists. A deleted one stays for its messages, which are shown as those of
  -- somebody who is gone.
  deleted_at       INTEGER,
  -- Index of the entry that set the password.
  password_index   INTEGER NOT NULL,
  -- Wrong passwords since the last right one.
  failures         INTEGER NOT NULL,
  last_failure_at  INTEGER NOT NULL,
  -- The one session, if there is one. Only a hash of its token is known here.
  session_token    TEXT,
  session_index    INTEGER,
  session_request  TEXT,
  session_made_at  INTEGER,
  session_used_at  INTEGER,
  session_idle_ms  INTEGER,
  session_total_ms INTEGER,
  -- The one before it: whoever comes with it is told how it ended.
  ended_token      TEXT,
  ended_index      INTEGER,
  ended_how        TEXT
) STRICT;
CREATE UNIQUE INDEX chat_account_by_name ON chat_account (lower(name)) WHERE deleted_at IS NULL;

CREATE TABLE chat_password (
  account INTEGER PRIMARY KEY,
  phc     TEXT NOT NULL,
  is_fallback INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE chat_invitation (
  code       TEXT PRIMARY KEY,
  made_by    TEXT NOT NULL,
  made_at    INTEGER NOT NULL,
  uses_left  INTEGER NOT NULL,
  expires_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_reset (
  account    INTEGER PRIMARY KEY,
  code_hash  TEXT NOT NULL,
  expires_at INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_session (
  -- Index of the entry that began it.
  session   INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  token     TEXT NOT NULL,
  request   TEXT NOT NULL,
  made_at   INTEGER NOT NULL,
  used_at   INTEGER NOT NULL,
  idle_ms   INTEGER NOT NULL,
  total_ms  INTEGER NOT NULL,
  device    TEXT NOT NULL,
  address   TEXT NOT NULL,
  -- NULL while it lasts.
  ended_how TEXT
) STRICT;
CREATE INDEX chat_session_by_account ON chat_session (account);

CREATE TABLE chat_bot_maker (
  bot         INTEGER PRIMARY KEY,
  account     INTEGER NOT NULL,
  -- 1 if the maker is out, and the audit log doesn't name the bot yet.
  to_announce INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_stopped_bot (
  bot INTEGER PRIMARY KEY,
  at  INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_former_identity (
  -- SHA-256 of the subject.
  hash      TEXT NOT NULL PRIMARY KEY,
  -- The account whose bans, mutes and deactivation still count; 0 if the person is barred.
  account   INTEGER NOT NULL,
  -- When the deactivated or banned account was deleted; else 0.
  barred_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_display_name (
  account INTEGER PRIMARY KEY,
  name    TEXT NOT NULL
) STRICT;

CREATE TABLE chat_status (
  account  INTEGER PRIMARY KEY,
  text     TEXT NOT NULL,
  -- NULL if the status lasts until it is cleared.
  until_at INTEGER
) STRICT;

CREATE TABLE chat_pause (
  account  INTEGER PRIMARY KEY,
  until_at INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_group (
  name TEXT PRIMARY KEY
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_group_member (
  name    TEXT NOT NULL,
  account INTEGER NOT NULL,
  PRIMARY KEY (name, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_group_member_by_account ON chat_group_member (account);

CREATE TABLE chat_sso_doubt (
  account      INTEGER NOT NULL PRIMARY KEY,
  -- 1 if the provider has vouched for the person, and only their groups are unknown.
  vouched      INTEGER NOT NULL,
  reason       TEXT    NOT NULL,
  -- When the provider last vouched for the person.
  confirmed_at INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_sso_link (
  account    INTEGER NOT NULL PRIMARY KEY,
  issuer     TEXT    NOT NULL,
  subject    TEXT    NOT NULL,
  -- What the provider calls the person, for owners to read.
  label      TEXT    NOT NULL,
  -- The encrypted refresh token. Empty if there is none.
  sealed     TEXT    NOT NULL,
  -- The log index of the last change.
  version    INTEGER NOT NULL,
  checked_at INTEGER NOT NULL,
  refused    INTEGER NOT NULL,
  -- The role and the groups that the account has from the provider, separated by commas.
  given      TEXT    NOT NULL
) STRICT;
CREATE UNIQUE INDEX chat_sso_link_by_identity ON chat_sso_link (issuer, subject);

CREATE TABLE chat_two_factor (
  account        INTEGER NOT NULL PRIMARY KEY,
  -- In base32. Empty until the first code has confirmed a secret.
  secret         TEXT    NOT NULL,
  -- The time step of the last accepted code.
  used_step      INTEGER NOT NULL,
  -- SHA-256 of each unused recovery code, separated by commas.
  recovery       TEXT    NOT NULL,
  -- A secret that waits for its first code, or empty, and the log index of its command.
  pending        TEXT    NOT NULL,
  pending_index  INTEGER NOT NULL,
  -- Wrong codes since the last right one.
  failures       INTEGER NOT NULL,
  failed_at      INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_deactivated (
  account INTEGER PRIMARY KEY
) STRICT;

CREATE TABLE chat_handed_room (
  account      INTEGER NOT NULL,
  conversation INTEGER NOT NULL,
  successor    INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_invitation_room (
  -- A code with a row here never creates a full account, so the row outlasts its room and its invitation.
  code         TEXT NOT NULL,
  conversation INTEGER NOT NULL,
  -- The entry that made the invitation.
  log_index    INTEGER NOT NULL,
  PRIMARY KEY (code, conversation)
) STRICT, WITHOUT ROWID;

-- ==== chat.db: attention ====

CREATE TABLE chat_mention (
  message   INTEGER PRIMARY KEY,
  -- The entry that wrote the text: the message or an edit.
  log_index INTEGER NOT NULL,
  -- The names in the text that mean somebody, in lower case, separated by commas.
  text      TEXT NOT NULL
) STRICT;

CREATE TABLE chat_activity (
  account      INTEGER NOT NULL,
  -- For the cause 'added', the index of a row of chat_room_notice.
  message      INTEGER NOT NULL,
  conversation INTEGER NOT NULL,
  cause        TEXT NOT NULL,
  -- The entry that caused it: the message or an edit.
  log_index    INTEGER NOT NULL,
  is_read      INTEGER NOT NULL,
  thread INTEGER,
  PRIMARY KEY (message, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_activity_by_account ON chat_activity (account, is_read, log_index, conversation, thread);

CREATE TABLE chat_subscription (
  conversation INTEGER NOT NULL,
  account      INTEGER NOT NULL,
  joined       INTEGER,
  starred      INTEGER,
  level        TEXT,
  -- Earlier messages aren't unread, because the account hadn't joined. By default, its registration.
  unread_after INTEGER,
  -- The last entry that moved the read marker back.
  back_index   INTEGER,
  PRIMARY KEY (conversation, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_subscription_by_account ON chat_subscription (account);

CREATE TABLE chat_saved (
  message   INTEGER NOT NULL,
  account   INTEGER NOT NULL,
  log_index INTEGER NOT NULL,
  PRIMARY KEY (message, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_saved_by_account ON chat_saved (account, log_index);

CREATE TABLE chat_reminder (
  message     INTEGER NOT NULL,
  account     INTEGER NOT NULL,
  due_at      INTEGER NOT NULL,
  -- The entry that put it into the account's activity, and its time. Both are 0 while it waits.
  fired_index INTEGER NOT NULL,
  fired_at    INTEGER NOT NULL,
  is_read     INTEGER NOT NULL,
  PRIMARY KEY (message, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_reminder_by_account ON chat_reminder (account, fired_index);
CREATE INDEX chat_reminder_by_time ON chat_reminder (fired_index, due_at, message, account);

CREATE TABLE chat_preference (
  account       INTEGER PRIMARY KEY,
  changed_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_quiet_hours (
  account   INTEGER PRIMARY KEY,
  time_zone TEXT NOT NULL,
  -- Such as 'mon-fri 22:00-07:00; sat-sun all day'. Empty if the account has only a time zone.
  hours     TEXT NOT NULL
) STRICT;

CREATE TABLE chat_breakthrough (
  account      INTEGER NOT NULL,
  conversation INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

-- ==== chat.db: chat ====

CREATE TABLE chat_applied (
  only_row          INTEGER PRIMARY KEY CHECK (only_row = 1),
  log_index         INTEGER NOT NULL,
  term              INTEGER NOT NULL,
  -- Events up to this index are no longer kept; 0 while all are.
  applied_at INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE chat_accepted (
  id        TEXT PRIMARY KEY,
  log_index INTEGER NOT NULL,
  -- Of the command's content, to tell a retry from another command under the same id.
  digest    BLOB NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_format (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  highest  INTEGER NOT NULL
) STRICT;

-- ==== chat.db: conversation ====

CREATE TABLE chat_conversation (
  -- For a room, the index of the entry that created it. Negative for direct conversations, see DirectTables.
  id            INTEGER PRIMARY KEY,
  -- public, private or direct.
  kind          TEXT NOT NULL,
  -- active, archived or deleted. A deleted room can be restored until its row is erased.
  state         TEXT NOT NULL DEFAULT 'active',
  -- For a direct conversation, the accounts of its participants, such as '3,17'. Notes to oneself have '3,3'.
  name          TEXT NOT NULL,
  topic         TEXT NOT NULL DEFAULT '',
  created_at    INTEGER NOT NULL DEFAULT 0,
  -- NULL while the room belongs to its creator. For a group, the account that began it.
  owner         INTEGER,
  slow_mode     INTEGER NOT NULL DEFAULT 0,
  -- NULL to follow the policy.
  retention     TEXT,
  -- The log indexes at which a public room last became private, and public again; 0 if that hasn't happened.
  private_from  INTEGER NOT NULL DEFAULT 0,
  private_until INTEGER NOT NULL DEFAULT 0,
  deleted_index INTEGER NOT NULL DEFAULT 0,
  deleted_at    INTEGER NOT NULL DEFAULT 0,
  -- The last event of a direct conversation; 0 if there is none.
  last_index    INTEGER NOT NULL DEFAULT 0,
  is_default INTEGER NOT NULL DEFAULT 1
) STRICT;
CREATE INDEX chat_conversation_by_kind ON chat_conversation (kind);
CREATE INDEX chat_conversation_by_name ON chat_conversation (name);

CREATE TABLE chat_former_name (
  conversation INTEGER NOT NULL,
  -- The index of the entry that renamed the room.
  until_index  INTEGER NOT NULL,
  name         TEXT NOT NULL,
  -- 1 until another room takes the name.
  redirects    INTEGER NOT NULL,
  PRIMARY KEY (conversation, until_index)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_former_name_by_name ON chat_former_name (name);

CREATE TABLE chat_membership (
  conversation INTEGER NOT NULL,
  account      INTEGER NOT NULL,
  -- 1 if the account may read what isn't public.
  admitted     INTEGER NOT NULL DEFAULT 0,
  -- How far the account has read, and the index of the entry that moved the marker; 0 if none did.
  marker       INTEGER NOT NULL DEFAULT 0,
  marker_index INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (conversation, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_membership_by_account ON chat_membership (account);

CREATE TABLE chat_detached_marker (
  room         TEXT NOT NULL,
  account      INTEGER NOT NULL,
  marker       INTEGER NOT NULL,
  marker_index INTEGER NOT NULL,
  PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_room_notice (
  log_index INTEGER PRIMARY KEY,
  type      TEXT NOT NULL,
  name      TEXT NOT NULL,
  room      INTEGER NOT NULL,
  -- 0 for all that aren't members.
  account   INTEGER NOT NULL,
  author    TEXT NOT NULL,
  at        INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_limited_room (
  account      INTEGER NOT NULL,
  -- A room that the account sees while it is public.
  conversation INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_limited_addition (
  account      INTEGER NOT NULL,
  conversation INTEGER NOT NULL,
  -- 0 for an administrator.
  added_by     INTEGER NOT NULL,
  -- The log index at which the account lost the room, or 0.
  removed      INTEGER NOT NULL,
  PRIMARY KEY (account, conversation)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_restricted_room (
  conversation INTEGER PRIMARY KEY
) STRICT;

CREATE TABLE chat_poster (
  conversation INTEGER NOT NULL,
  -- 0 for a group.
  account      INTEGER NOT NULL,
  -- As in chat_group; empty for an account.
  group_name   TEXT NOT NULL,
  PRIMARY KEY (conversation, account, group_name)
) STRICT, WITHOUT ROWID;

-- ==== chat.db: file ====

CREATE TABLE chat_file (
  -- Of the entry that announced the file.
  log_index INTEGER PRIMARY KEY,
  id        TEXT NOT NULL UNIQUE,
  account   INTEGER NOT NULL,
  -- Milliseconds since 1970.
  at        INTEGER NOT NULL,
  -- The log index of the message; 0 if there is none yet, -1 if it is gone and the file may be erased.
  message   INTEGER NOT NULL,
  -- Among the message's files, from 0.
  place     INTEGER NOT NULL,
  name      TEXT NOT NULL,
  type      TEXT NOT NULL,
  size      INTEGER NOT NULL,
  width     INTEGER NOT NULL,
  height    INTEGER NOT NULL
) STRICT;
CREATE INDEX chat_file_message ON chat_file (message, place);

CREATE TABLE chat_file_backfill (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_file_checksum (
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_file_part (
  file   INTEGER NOT NULL,
  number INTEGER NOT NULL,
  bytes  BLOB NOT NULL,
  PRIMARY KEY (file, number)
) STRICT;

CREATE TABLE chat_file_upload (
  -- As in chat_file.
  log_index INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  at        INTEGER NOT NULL,
  size      INTEGER NOT NULL
) STRICT;

-- ==== chat.db: health ====

CREATE TABLE chat_matter (
  place     INTEGER NOT NULL PRIMARY KEY,
  name      TEXT NOT NULL,
  text      TEXT NOT NULL,
  advice    TEXT NOT NULL,
  opened_at INTEGER NOT NULL,
  -- The message about its end; empty while it is open.
  ending    TEXT NOT NULL,
  -- The accounts whose last message about it is the warning, separated by commas.
  warned    TEXT NOT NULL
) STRICT;

CREATE TABLE chat_backup (
  only_row INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
  made     INTEGER NOT NULL,
  at       INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_backup_folder (
  log_index INTEGER NOT NULL PRIMARY KEY,
  machine   TEXT NOT NULL,
  path      TEXT NOT NULL,
  -- The times of its newest backups, separated by commas. They only identify those backups.
  backups   TEXT NOT NULL
) STRICT;

-- ==== chat.db: imports ====

CREATE TABLE chat_imported_person (
  id          TEXT PRIMARY KEY,
  -- The account that an owner has chosen or confirmed; 0 for none, NULL if nobody has decided.
  account     INTEGER,
  -- The row of chat_account that stands for the person in direct conversations. Its deleted_at is 0.
  placeholder INTEGER
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_imported_thread (
  -- The id that the missing root would have in chat_accepted.
  id   TEXT PRIMARY KEY,
  root INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_imported_thread_by_root ON chat_imported_thread (root);

CREATE TABLE chat_stale_thread (
  root INTEGER PRIMARY KEY
) STRICT;

-- ==== chat.db: mail ====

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
  read_index   INTEGER NOT NULL DEFAULT 0,
  is_provided INTEGER NOT NULL DEFAULT 0,
  has_bounced INTEGER NOT NULL DEFAULT 0
) STRICT;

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

CREATE TABLE chat_mail_request (
  log_index INTEGER PRIMARY KEY,
  account   INTEGER NOT NULL,
  -- A hash of the address, or an empty text if nothing was sent.
  mailbox   TEXT NOT NULL,
  at        INTEGER NOT NULL,
  is_stop INTEGER NOT NULL DEFAULT 0,
  recipient TEXT NOT NULL DEFAULT '',
  secret TEXT NOT NULL DEFAULT ''
) STRICT;

-- ==== chat.db: message ====

CREATE TABLE chat_event (
  log_index    INTEGER PRIMARY KEY,
  type         TEXT NOT NULL,
  id           TEXT NOT NULL,
  author       TEXT NOT NULL,
  -- NULL for a public event that has outlived its room, such as the room's deletion.
  conversation INTEGER,
  text         TEXT,
  at           INTEGER NOT NULL,
  -- The author's; NULL for a guest.
  account      INTEGER,
  -- The name of the room, only if conversation is NULL.
  former_room  TEXT,
  thread INTEGER,
  thread_only INTEGER
) STRICT;
CREATE INDEX chat_collapsed_by_conversation ON chat_event (conversation, log_index)
  WHERE type = 'chat' AND thread_only IS NULL;
CREATE INDEX chat_direct_event ON chat_event (log_index) WHERE conversation < 0;
CREATE INDEX chat_event_by_conversation ON chat_event (conversation, log_index);
CREATE INDEX chat_event_by_thread ON chat_event (thread, log_index) WHERE thread IS NOT NULL;
CREATE INDEX chat_message_by_conversation ON chat_event (conversation, log_index, account)
  WHERE type = 'chat' AND text IS NOT NULL;
CREATE INDEX chat_topic_by_conversation ON chat_event (conversation, log_index) WHERE type = 'room_topic';

CREATE TABLE chat_reference (
  log_index INTEGER PRIMARY KEY,
  message   INTEGER NOT NULL
) STRICT;
CREATE INDEX chat_reference_by_message ON chat_reference (message);

CREATE TABLE chat_edit (
  message   INTEGER NOT NULL,
  log_index INTEGER NOT NULL,
  replaced  TEXT NOT NULL,
  -- Time of the edit.
  at        INTEGER NOT NULL,
  PRIMARY KEY (message, log_index)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_reaction (
  message   INTEGER NOT NULL,
  emoji     TEXT NOT NULL,
  account   INTEGER NOT NULL,
  log_index INTEGER NOT NULL,
  PRIMARY KEY (message, emoji, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_mark (
  name      TEXT NOT NULL,
  -- The log index at which the message was posted, or the room was created.
  target    INTEGER NOT NULL,
  log_index INTEGER NOT NULL,
  PRIMARY KEY (name, target)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_mark_by_target ON chat_mark (target);

-- ==== chat.db: moderation ====

CREATE TABLE chat_policy (
  name  TEXT PRIMARY KEY,
  value TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_role (
  account INTEGER PRIMARY KEY,
  role    TEXT NOT NULL
) STRICT;

CREATE TABLE chat_restriction (
  id       TEXT PRIMARY KEY,
  kind     TEXT NOT NULL,
  -- account, guest or address.
  subject  TEXT NOT NULL,
  account  INTEGER NOT NULL,
  value    TEXT NOT NULL,
  -- The name of a room; NULL for everywhere.
  room     TEXT,
  reason   TEXT NOT NULL,
  -- NULL for no end.
  until_at INTEGER
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_report (
  id            TEXT PRIMARY KEY,
  log_index     INTEGER NOT NULL,
  at            INTEGER NOT NULL,
  reporter      INTEGER NOT NULL,
  name          TEXT NOT NULL,
  room          INTEGER NOT NULL,
  message_index INTEGER NOT NULL,
  message_id    TEXT NOT NULL,
  reason        TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_audit (
  log_index INTEGER PRIMARY KEY,
  at        INTEGER NOT NULL,
  -- 0 for guests, administrators and the node itself.
  account   INTEGER NOT NULL,
  actor     TEXT NOT NULL,
  action    TEXT NOT NULL,
  -- 0 if it wasn't about an account.
  subject   INTEGER NOT NULL,
  target    TEXT NOT NULL,
  reason    TEXT NOT NULL,
  address   TEXT NOT NULL,
  -- The private room it happened in: only its members see the entry.
  room      INTEGER
) STRICT;

CREATE TABLE chat_restriction_start (
  id TEXT PRIMARY KEY,
  at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_reported (
  report  TEXT PRIMARY KEY,
  -- The author's; 0 for a guest.
  account INTEGER NOT NULL,
  author  TEXT NOT NULL,
  -- Empty if the message was already deleted.
  text    TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_limited (
  account INTEGER PRIMARY KEY
) STRICT;

CREATE TABLE chat_limit_change (
  account   INTEGER PRIMARY KEY,
  -- The last entry that set or lifted the limit. Streams from before it need a new snapshot.
  log_index INTEGER NOT NULL
) STRICT;

-- ==== chat.db: paging ====

CREATE TABLE chat_paging (
  name         TEXT PRIMARY KEY,
  every_ms     INTEGER NOT NULL,
  -- The group that is called too from the third round on, or an empty text.
  second_group TEXT NOT NULL
) STRICT;

CREATE TABLE chat_page (
  root        INTEGER PRIMARY KEY,
  -- The message that paged. Its index is the page's id.
  message     INTEGER NOT NULL,
  state       TEXT NOT NULL,
  rounds      INTEGER NOT NULL,
  -- The index of the last round, or of the message before the first round.
  last_round  INTEGER NOT NULL,
  -- The time of the last round or change of state.
  changed_at  INTEGER NOT NULL,
  -- 0 unless the alert is resolved. The state stays, in case the alert soon fires again.
  resolved_at INTEGER NOT NULL,
  taker       INTEGER,
  -- 1 until the thread has a notice of the state.
  announce    INTEGER NOT NULL
) STRICT;
CREATE INDEX chat_page_by_last_round ON chat_page (state, last_round);
CREATE INDEX chat_page_by_message ON chat_page (message);
CREATE INDEX chat_page_by_state ON chat_page (announce, state, resolved_at);

CREATE TABLE chat_page_group (
  root   INTEGER NOT NULL,
  name   TEXT NOT NULL,
  -- 1 if the thread's latest page calls the group.
  active INTEGER NOT NULL,
  PRIMARY KEY (root, name)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_page_course (
  root          INTEGER PRIMARY KEY,
  -- The newest message that has called for the page. Rounds show its text.
  latest        INTEGER NOT NULL,
  max_rounds    INTEGER NOT NULL,
  -- 1 if the second groups are called from the start.
  escalated     INTEGER NOT NULL,
  -- When six rounds had passed without an answer, also those of the page before it, or 0.
  unanswered_at INTEGER NOT NULL,
  -- When it began to call nobody, or 0.
  unreached_at  INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_page_call (
  root    INTEGER NOT NULL,
  account INTEGER NOT NULL,
  -- The round's log index.
  round   INTEGER NOT NULL,
  PRIMARY KEY (root, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_page_call_by_round ON chat_page_call (round);

CREATE TABLE chat_past_page (
  message     INTEGER PRIMARY KEY,
  root        INTEGER NOT NULL,
  state       TEXT NOT NULL,
  rounds      INTEGER NOT NULL,
  changed_at  INTEGER NOT NULL,
  resolved_at INTEGER NOT NULL,
  taker       INTEGER,
  -- The groups that it called, separated by commas.
  names       TEXT NOT NULL
) STRICT;
CREATE INDEX chat_past_page_by_root ON chat_past_page (root, resolved_at);

-- ==== chat.db: push ====

CREATE TABLE chat_push (
  -- The device's session. Without it, the device gets nothing.
  session INTEGER PRIMARY KEY,
  account INTEGER NOT NULL,
  -- At the push service of the browser. Whoever knows it can send something there, but only the chat can sign it.
  address TEXT NOT NULL,
  -- The browser's public key and its secret, for encryption.
  key     TEXT NOT NULL,
  secret  TEXT NOT NULL,
  -- Conversations that are silent on this device, such as "#ops @bob".
  muted   TEXT NOT NULL,
  -- The log index of the subscription. Earlier messages are no news.
  since   INTEGER NOT NULL,
  -- Milliseconds since 1970.
  at      INTEGER NOT NULL,
  lapsed_at INTEGER NOT NULL DEFAULT 0,
  device TEXT NOT NULL DEFAULT ''
) STRICT;
CREATE INDEX chat_push_by_account ON chat_push (account);

CREATE TABLE chat_push_sender (
  only_row    INTEGER PRIMARY KEY CHECK (only_row = 1),
  public_key  TEXT NOT NULL,
  private_key TEXT NOT NULL,
  -- Notifications of messages up to this log index were sent, if there were any.
  sent_index  INTEGER NOT NULL
) STRICT;

-- ==== chat.db: retention ====

CREATE TABLE chat_erasure (
  log_index  INTEGER PRIMARY KEY,
  account    INTEGER NOT NULL,
  -- Everything up to here is done.
  done_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_clock (
  only_row     INTEGER PRIMARY KEY CHECK (only_row = 1),
  -- A time of the log that becomes the confirmed one if the log doesn't go back behind it.
  seen_at      INTEGER NOT NULL,
  confirmed_at INTEGER NOT NULL,
  stopped_at INTEGER NOT NULL DEFAULT 0,
  waits_from INTEGER NOT NULL DEFAULT 0,
  waits_until INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE chat_counted_time (
  only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
  counted_at    INTEGER NOT NULL,
  clock_at      INTEGER NOT NULL,
  gap_ms        INTEGER NOT NULL,
  gap_lasted_ms INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_reserved_name (
  -- SHA-256, so that the name itself is gone.
  hash       TEXT PRIMARY KEY,
  deleted_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_erased_guest (
  log_index INTEGER PRIMARY KEY,
  name      TEXT NOT NULL
) STRICT;

CREATE TABLE chat_shortened_retention (
  -- A setting of the policy, or "room" and the index of the entry that created the room.
  subject     TEXT PRIMARY KEY,
  -- The former period; 0 for ever.
  former_days INTEGER NOT NULL,
  -- Milliseconds since 1970.
  changed_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_expiry (
  -- A room, or -1 for all direct conversations together.
  conversation INTEGER PRIMARY KEY,
  -- Up to this log index, only such roots and the topic are left.
  passed_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_running_import (
  conversation INTEGER PRIMARY KEY,
  -- When its latest message was imported.
  at           INTEGER NOT NULL
) STRICT;

-- ==== chat.db: thread ====

CREATE TABLE chat_thread (
  root          INTEGER PRIMARY KEY,
  conversation  INTEGER NOT NULL,
  replies       INTEGER NOT NULL,
  -- 0 if there is none.
  last_reply    INTEGER NOT NULL,
  -- The names of those who have replied last, the latest first, separated by commas.
  authors       TEXT NOT NULL,
  -- For an alert: firing or resolved.
  state         TEXT,
  changed_index INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_follower (
  root       INTEGER NOT NULL,
  account    INTEGER NOT NULL,
  -- Replies after this index reach the account. NULL if it doesn't follow the thread.
  since      INTEGER,
  -- How far the account has read.
  marker     INTEGER NOT NULL,
  -- The newest reply that has reached the account; 0 if there is none.
  last_reply INTEGER NOT NULL DEFAULT 0,
  -- 1 if the account has left the thread, so that it isn't added again for the root's sake.
  has_left   INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (root, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX chat_follower_by_account ON chat_follower (account, last_reply, marker);

-- ==== chat.db: webhook ====

CREATE TABLE chat_hook (
  -- In lower case.
  key        TEXT NOT NULL PRIMARY KEY,
  name       TEXT NOT NULL,
  -- The log index at which the room was created.
  room       INTEGER NOT NULL,
  token_hash TEXT NOT NULL,
  -- The request that made the token.
  request    TEXT NOT NULL,
  -- The account that made the webhook; 0 for an administrator.
  account    INTEGER NOT NULL,
  -- Milliseconds since 1970.
  made_at    INTEGER NOT NULL,
  -- 0 if it was never used.
  used_at    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_delivery (
  log_index INTEGER PRIMARY KEY,
  hook      TEXT NOT NULL,
  at        INTEGER NOT NULL,
  content   TEXT NOT NULL,
  -- What it is about, and whether that is well or not.
  subject   TEXT NOT NULL,
  state     TEXT NOT NULL
) STRICT;

CREATE TABLE chat_hook_arrival (
  log_index   INTEGER PRIMARY KEY,
  -- As in chat_hook.
  hook        TEXT NOT NULL,
  at          INTEGER NOT NULL,
  -- Hashes of the URL's host and port, of the sender's group of alerts, and of the body.
  host        TEXT NOT NULL,
  alert_group TEXT NOT NULL,
  content     TEXT NOT NULL,
  -- The log index of the message that the request has posted, or of which it was a copy.
  message     INTEGER NOT NULL
) STRICT;

CREATE TABLE chat_hook_target (
  -- As in chat_hook.
  hook TEXT NOT NULL PRIMARY KEY,
  -- The program's address.
  url  TEXT NOT NULL,
  -- Messages that begin with this word are sent.
  word TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_limited (
  -- As in chat_hook_target.
  hook TEXT NOT NULL PRIMARY KEY
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_alarm (
  -- As in chat_hook.
  hook      TEXT NOT NULL PRIMARY KEY,
  -- A paging group, or an empty text.
  pages     TEXT NOT NULL,
  -- 0 if it expects no requests.
  expect_ms INTEGER NOT NULL,
  -- The start of the interval; 0 if it has yet to start, and -1 once the silence is reported.
  since     INTEGER NOT NULL,
  -- The last sign of life, or 0.
  heard_at  INTEGER NOT NULL,
  -- 1 while the thread of its alarm is firing.
  silent    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_call (
  hook      TEXT NOT NULL,
  -- The log index of the message.
  log_index INTEGER NOT NULL,
  -- Its author.
  account   INTEGER NOT NULL,
  -- Milliseconds since 1970.
  at        INTEGER NOT NULL,
  PRIMARY KEY (hook, log_index)
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_holder (
  -- As in chat_hook.
  hook        TEXT NOT NULL PRIMARY KEY,
  -- 0 for an administrator.
  account     INTEGER NOT NULL,
  -- 1 if the webhook has stopped, and the audit log doesn't say so yet.
  to_announce INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE chat_hook_thread (
  -- The log index of the first message.
  root       INTEGER PRIMARY KEY,
  -- As in chat_hook.
  hook       TEXT NOT NULL,
  -- A hash of the sender's name for the thread.
  key        TEXT NOT NULL,
  -- 1 while the alert is firing, otherwise 0.
  firing     INTEGER NOT NULL,
  -- Hashes of the firing alerts of a group, separated by spaces.
  alerts     TEXT NOT NULL,
  -- The log index of the sender's last message in the thread.
  used_index INTEGER NOT NULL
) STRICT;
CREATE UNIQUE INDEX chat_hook_thread_by_key ON chat_hook_thread (hook, key);
CREATE INDEX chat_hook_thread_by_use ON chat_hook_thread (hook, firing, used_index);

CREATE TABLE chat_stopped_hook (
  -- As in chat_hook.
  hook    TEXT NOT NULL PRIMARY KEY,
  account INTEGER NOT NULL,
  at      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- ==== chat.db: not replicated ====

CREATE TABLE installed_snapshot (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  label    BLOB NOT NULL,
  verified INTEGER NOT NULL DEFAULT 1
) STRICT;

CREATE TABLE node_identity (node_id TEXT NOT NULL, cluster_name TEXT NOT NULL);

CREATE TABLE received_part (
  file     INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  -- Of the bytes that have arrived.
  checksum INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

CREATE TABLE released_part (
  file   INTEGER NOT NULL,
  number INTEGER NOT NULL,
  PRIMARY KEY (file, number)
) STRICT, WITHOUT ROWID;

-- ==== journal.db ====

CREATE TABLE disk (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  id       TEXT NOT NULL
) STRICT;

CREATE TABLE event_journal (
  sequence_number    INTEGER PRIMARY KEY,
  "ordering"         INTEGER GENERATED ALWAYS AS (sequence_number) VIRTUAL,
  deleted            BOOLEAN NOT NULL DEFAULT 0,
  persistence_id     TEXT    NOT NULL,
  writer             TEXT    NOT NULL,
  write_timestamp    INTEGER NOT NULL,
  adapter_manifest   TEXT    NOT NULL,
  event_payload      BLOB    NOT NULL,
  event_ser_id       INTEGER NOT NULL,
  event_ser_manifest TEXT    NOT NULL,
  meta_payload       BLOB,
  meta_ser_id        INTEGER,
  meta_ser_manifest  TEXT
);

CREATE TABLE event_tag (
  event_id INTEGER NOT NULL,
  tag      TEXT    NOT NULL,
  PRIMARY KEY (event_id, tag)
);

CREATE TABLE join_member (
  node_id      TEXT NOT NULL PRIMARY KEY,
  raft_address TEXT NOT NULL,
  client_url   TEXT,
  suffrage     TEXT NOT NULL
);

CREATE TABLE join_point (
  only_row     INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
  term         INTEGER NOT NULL,
  commit_index INTEGER NOT NULL
);

CREATE TABLE learned_peer (
  raft_address TEXT NOT NULL PRIMARY KEY,
  node_id      TEXT NOT NULL
);

CREATE TABLE node_identity (node_id TEXT NOT NULL, cluster_name TEXT NOT NULL);

CREATE TABLE restored_backup (
  only_row      INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
  cluster_name  TEXT    NOT NULL,
  log_index     INTEGER NOT NULL,
  term          INTEGER NOT NULL,
  last_entry_at INTEGER NOT NULL
);

CREATE TABLE snapshot (
  persistence_id        TEXT    NOT NULL,
  sequence_number       INTEGER NOT NULL,
  created               INTEGER NOT NULL,
  snapshot_ser_id       INTEGER NOT NULL,
  snapshot_ser_manifest TEXT    NOT NULL,
  snapshot_payload      BLOB    NOT NULL,
  meta_ser_id           INTEGER,
  meta_ser_manifest     TEXT,
  meta_payload          BLOB,
  PRIMARY KEY (persistence_id, sequence_number)
);

-- ==== search.db ====

CREATE TABLE node_identity (node_id TEXT NOT NULL, cluster_name TEXT NOT NULL);

CREATE TABLE search_checksum (
  log_index INTEGER PRIMARY KEY,
  checksum  INTEGER NOT NULL
) STRICT;

CREATE TABLE search_done (
  only_row  INTEGER PRIMARY KEY CHECK (only_row = 1),
  -- All messages up to here are indexed.
  log_index INTEGER NOT NULL
) STRICT;

CREATE TABLE search_line (
  log_index INTEGER PRIMARY KEY,
  room      TEXT,
  low       INTEGER,
  high      INTEGER
) STRICT;

CREATE VIRTUAL TABLE search_message
  USING fts5(terms, content='', contentless_delete=1, detail=none, prefix='2 4 6 8',
    tokenize="ascii tokenchars '_-.='");

CREATE TABLE search_progress (
  only_row  INTEGER PRIMARY KEY CHECK (only_row = 1),
  log_index INTEGER NOT NULL
) STRICT;

CREATE VIRTUAL TABLE search_word
  USING fts5(text, content='', contentless_delete=1, tokenize='unicode61 remove_diacritics 2');

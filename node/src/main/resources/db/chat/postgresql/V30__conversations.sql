-- Rooms and direct messages become conversations with ids. The next two migrations copy the old tables and drop them.
-- Times are milliseconds since 1970.

ALTER TABLE chat_room RENAME TO old_chat_room;
ALTER TABLE chat_event RENAME TO old_chat_event;
ALTER TABLE chat_dm RENAME TO old_chat_dm;
ALTER TABLE chat_dm_pair RENAME TO old_chat_dm_pair;
ALTER TABLE chat_read_marker RENAME TO old_chat_read_marker;
ALTER TABLE chat_room_setting RENAME TO old_chat_room_setting;
ALTER TABLE chat_room_member RENAME TO old_chat_room_member;
ALTER TABLE chat_hidden RENAME TO old_chat_hidden;
ALTER TABLE chat_deleted_room RENAME TO old_chat_deleted_room;
ALTER INDEX chat_event_pkey RENAME TO old_chat_event_pkey;

-- Their space is used again for the copy.
DROP INDEX chat_event_by_room;
DROP INDEX chat_message_by_room;
DROP INDEX chat_topic_by_room;
DROP INDEX chat_dm_by_pair;

CREATE TABLE chat_conversation (
  -- For a room, the index of the entry that created it. Negative for direct conversations, see DirectTables.
  id            BIGINT PRIMARY KEY,
  -- public, private or direct.
  kind          TEXT COLLATE "C" NOT NULL,
  -- active, archived or deleted. A deleted room can be restored until its row is erased.
  state         TEXT COLLATE "C" NOT NULL DEFAULT 'active',
  -- For a direct conversation, the accounts of its participants, such as '3,17'. Notes to oneself have '3,3'.
  name          TEXT COLLATE "C" NOT NULL,
  topic         TEXT COLLATE "C" NOT NULL DEFAULT '',
  created_at    BIGINT NOT NULL DEFAULT 0,
  -- NULL while the room belongs to its creator. For a group, the account that began it.
  owner         BIGINT,
  slow_mode     BIGINT NOT NULL DEFAULT 0,
  -- NULL to follow the policy.
  retention     TEXT COLLATE "C",
  -- The log indexes at which a public room last became private, and public again; 0 if that hasn't happened.
  private_from  BIGINT NOT NULL DEFAULT 0,
  private_until BIGINT NOT NULL DEFAULT 0,
  deleted_index BIGINT NOT NULL DEFAULT 0,
  deleted_at    BIGINT NOT NULL DEFAULT 0,
  -- The last event of a direct conversation; 0 if there is none.
  last_index    BIGINT NOT NULL DEFAULT 0
);

CREATE INDEX chat_conversation_by_name ON chat_conversation (name);
CREATE INDEX chat_conversation_by_kind ON chat_conversation (kind);

CREATE TABLE chat_membership (
  conversation BIGINT NOT NULL,
  account      BIGINT NOT NULL,
  -- 1 if the account may read what isn't public.
  admitted     BIGINT NOT NULL DEFAULT 0,
  -- How far the account has read, and the index of the entry that moved the marker; 0 if none did.
  marker       BIGINT NOT NULL DEFAULT 0,
  marker_index BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (conversation, account)
);

CREATE INDEX chat_membership_by_account ON chat_membership (account);

-- Everything that happened in all conversations, in log order.
CREATE TABLE chat_event (
  log_index    BIGINT PRIMARY KEY,
  type         TEXT COLLATE "C" NOT NULL,
  id           TEXT COLLATE "C" NOT NULL,
  author       TEXT COLLATE "C" NOT NULL,
  -- NULL for a public event that has outlived its room, such as the room's deletion.
  conversation BIGINT,
  text         TEXT COLLATE "C",
  at           BIGINT NOT NULL,
  -- The author's; NULL for a guest.
  account      BIGINT,
  -- The name of the room, only if conversation is NULL.
  former_room  TEXT COLLATE "C"
);

CREATE TABLE chat_former_name (
  conversation BIGINT NOT NULL,
  -- The index of the entry that renamed the room.
  until_index  BIGINT NOT NULL,
  name         TEXT COLLATE "C" NOT NULL,
  -- 1 until another room takes the name.
  redirects    BIGINT NOT NULL,
  PRIMARY KEY (conversation, until_index)
);

CREATE INDEX chat_former_name_by_name ON chat_former_name (name);

-- The read markers of deleted rooms. Earlier versions store one marker per name, and replicas must agree whenever
-- they migrate, so the next room with that name gets them.
CREATE TABLE chat_detached_marker (
  room         TEXT COLLATE "C" NOT NULL,
  account      BIGINT NOT NULL,
  marker       BIGINT NOT NULL,
  marker_index BIGINT NOT NULL,
  PRIMARY KEY (room, account)
);

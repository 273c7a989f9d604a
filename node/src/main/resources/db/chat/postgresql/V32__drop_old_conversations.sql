DROP TABLE old_chat_room;
DROP TABLE old_chat_event;
DROP TABLE old_chat_dm;
DROP TABLE old_chat_dm_pair;
DROP TABLE old_chat_read_marker;
DROP TABLE old_chat_room_setting;
DROP TABLE old_chat_room_member;
DROP TABLE old_chat_hidden;
DROP TABLE old_chat_deleted_room;

CREATE INDEX chat_event_by_conversation ON chat_event (conversation, log_index);

-- For counting unread messages without reading them: a person has a thousand rooms at worst.
CREATE INDEX chat_message_by_conversation ON chat_event (conversation, log_index, account)
  WHERE type = 'chat' AND text IS NOT NULL;

-- A new topic removes the earlier ones.
CREATE INDEX chat_topic_by_conversation ON chat_event (conversation, log_index) WHERE type = 'room_topic';

-- Retention begins with the oldest event of all direct conversations.
CREATE INDEX chat_direct_event ON chat_event (log_index) WHERE conversation < 0;

ANALYZE chat_conversation, chat_membership, chat_event;

-- Copies the old tables into the new ones. The same text for both databases. It also runs when a node installs the
-- snapshot of an earlier version. The result must equal what today's rules make of the same log.

INSERT INTO chat_conversation (id, kind, state, name, topic, created_at, owner, slow_mode, retention,
    private_from, private_until, deleted_index, deleted_at)
  SELECT r.id, r.kind, r.state, r.name, r.topic, r.created_at, s.owner, coalesce(s.slow_mode, 0), s.retention,
      coalesce(n.first_index, 0), CASE WHEN r.kind = 'public' THEN coalesce(n.last_index, 0) ELSE 0 END,
      r.deleted_index, r.deleted_at
    FROM (
      SELECT created_index AS id,
          CASE WHEN created_index IN
            (SELECT room FROM old_chat_hidden WHERE for_members = 1 AND last_index = 9223372036854775807)
            THEN 'private' ELSE 'public' END AS kind,
          'active' AS state, name, topic, created_at, 0 AS deleted_index, 0 AS deleted_at
        FROM old_chat_room
      UNION ALL
      SELECT room, CASE WHEN private = 1 THEN 'private' ELSE 'public' END, 'deleted', name, topic, created_at,
          deleted_index, deleted_at
        FROM old_chat_deleted_room) AS r
    LEFT JOIN old_chat_room_setting s ON s.room = r.id
    LEFT JOIN (SELECT room, min(log_index) AS first_index, max(log_index) AS last_index
      FROM chat_room_notice WHERE account = 0 GROUP BY room) AS n ON n.room = r.id;

-- The id of a pair is -(2^62 + high * 2^31 + low).
CREATE TABLE direct_marker AS
  SELECT CASE WHEN account < partner THEN account ELSE partner END AS low,
      CASE WHEN account < partner THEN partner ELSE account END AS high, account, marker, changed_index
    FROM (SELECT account, CAST(substr(conversation, 4) AS BIGINT) AS partner, marker, changed_index
      FROM old_chat_read_marker WHERE substr(conversation, 1, 3) = 'dm ') AS markers;

CREATE TABLE direct_pair AS
  SELECT -(4611686018427387904 + high * 2147483648 + low) AS id, low, high, max(last_index) AS last_index
    FROM (SELECT low, high, last_index FROM old_chat_dm_pair
      UNION ALL SELECT DISTINCT low, high, 0 FROM old_chat_dm
      UNION ALL SELECT low, high, 0 FROM direct_marker) AS pairs
    GROUP BY low, high;

INSERT INTO chat_conversation (id, kind, name, last_index)
  SELECT id, 'direct', low || ',' || high, last_index FROM direct_pair;

INSERT INTO chat_membership (conversation, account, admitted, marker, marker_index)
  SELECT conversation, account, max(admitted), max(marker), max(marker_index)
    FROM (SELECT room AS conversation, account, 1 AS admitted, 0 AS marker, 0 AS marker_index FROM old_chat_room_member
      UNION ALL SELECT id, low, 1, 0, 0 FROM direct_pair
      UNION ALL SELECT id, high, 1, 0, 0 FROM direct_pair
      UNION ALL SELECT -(4611686018427387904 + high * 2147483648 + low), account, 0, marker, changed_index
        FROM direct_marker
      UNION ALL SELECT c.id, m.account, 0, m.marker, m.changed_index
        FROM old_chat_read_marker m JOIN chat_conversation c ON c.name = substr(m.conversation, 6)
        WHERE substr(m.conversation, 1, 5) = 'room ' AND c.state = 'active') AS memberships
    GROUP BY conversation, account;

DROP TABLE direct_marker;
DROP TABLE direct_pair;

INSERT INTO chat_detached_marker (room, account, marker, marker_index)
  SELECT substr(conversation, 6), account, marker, changed_index FROM old_chat_read_marker
    WHERE substr(conversation, 1, 5) = 'room ' AND substr(conversation, 6) NOT IN (SELECT name FROM old_chat_room);

-- An event belongs to the room that had its name at its index. A hidden event without a room gets an id that no
-- conversation has, so nobody can read it. "+ 0" makes the databases look the room up by its name.
INSERT INTO chat_event (log_index, type, id, author, conversation, text, at, account, former_room)
  SELECT log_index, type, id, author, conversation, text, at, account, CASE WHEN conversation IS NULL THEN room END
    FROM (SELECT log_index, type, id, author, room, text, at, account, coalesce(
        (SELECT max(c.id + 0) FROM chat_conversation c WHERE c.name = e.room AND c.id + 0 <= e.log_index
          AND (c.state = 'active' OR e.log_index <= c.deleted_index)),
        (SELECT max(h.room) FROM old_chat_hidden h
          WHERE h.name = e.room AND e.log_index BETWEEN h.first_index AND h.last_index)) AS conversation
      FROM old_chat_event e) AS in_rooms
  UNION ALL
  SELECT log_index,
      CASE type WHEN 'dm' THEN 'chat' WHEN 'dm_delete' THEN 'message_delete' WHEN 'dm_edit' THEN 'message_edit'
        WHEN 'dm_reaction_add' THEN 'reaction_add' WHEN 'dm_reaction_delete' THEN 'reaction_delete' ELSE type END,
      CASE type WHEN 'dm_delete' THEN 'delete-' || log_index ELSE id END,
      coalesce((SELECT a.name FROM chat_account a WHERE a.id = sender), ''),
      -(4611686018427387904 + high * 2147483648 + low), CASE WHEN type <> 'dm_edit' THEN text END, at, sender, NULL
    FROM old_chat_dm
  ORDER BY 1;

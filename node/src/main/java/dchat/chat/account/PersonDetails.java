package dchat.chat.account;

import static dchat.chat.account.PersonHistory.BY_PERSON;

import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;

/** The short lists in a person's export, each with its query. */
public enum PersonDetails {
  /** What messages said before they were edited. */
  EARLIER_TEXTS("earlierTexts", true) {
    @Override
    String query(ExportScope scope) {
      return "SELECT message AS \"message\", at AS \"replacedAt\", replaced AS \"text\""
          + " FROM chat_edit WHERE EXISTS (SELECT 1 FROM chat_event WHERE log_index = message AND"
          + BY_PERSON
          + scope.events()
          + ")"
          + " ORDER BY message, log_index";
    }
  },
  /** Files that the person has sent. */
  FILES("files", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT id AS \"id\", at AS \"at\", message AS \"message\", name AS \"name\","
          + " type AS \"type\", size AS \"size\" FROM chat_file"
          + " WHERE account = :account AND message > 0"
          + scope.messages("chat_file.message")
          + " ORDER BY log_index";
    }
  },
  /** Topics that the person has set. */
  TOPICS("topics", true) {
    @Override
    String query(ExportScope scope) {
      return "SELECT at AS \"at\", "
          + Conversations.ROOM_THEN
          + " AS \"room\", text AS \"topic\" FROM chat_event"
          + " WHERE type = 'room_topic' AND"
          + BY_PERSON
          + scope.events()
          + " ORDER BY log_index";
    }
  },
  /** Rooms that belong to the person, and private rooms that the person can see. */
  ROOMS("rooms", true) {
    @Override
    String query(ExportScope scope) {
      String owns =
          "(nullif(c.owner, 0) = :account OR c.owner IS NULL AND e.log_index IS NOT NULL AND"
              + BY_PERSON
              + ")";
      return "SELECT c.name AS \"room\", CASE WHEN "
          + owns
          + " THEN 'owner' ELSE 'member' END AS \"as\" FROM chat_conversation c"
          + " LEFT JOIN chat_event e ON e.log_index = c.id AND e.type = 'room_add' WHERE "
          + Conversations.IS_ROOM
          + " AND ("
          + owns
          + " OR EXISTS (SELECT 1 FROM chat_membership m WHERE m.conversation = c.id AND"
          + " m.account = :account AND m.admitted = 1))"
          + scope.conversations()
          + " ORDER BY c.name";
    }
  },
  /** Open reports that the person has sent. */
  REPORTS("reports", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT at AS \"at\", message_id AS \"message\", reason AS \"reason\""
          + " FROM chat_report WHERE reporter = :account ORDER BY log_index";
    }
  },
  /** Bans and mutes of the person. */
  RESTRICTIONS("restrictions", false) {
    @Override
    String query(ExportScope scope) {
      // A person who is banned from a private room doesn't learn its later names.
      // While another room has the name of a deleted one, its bans wait under its id.
      return "SELECT kind AS \"kind\", coalesce((SELECT max("
          + Conversations.formerName("c.id", "c.id")
          + ") FROM chat_conversation c WHERE room IN (c.name, 'deleted:' || c.id) AND c.kind ="
          + " 'private'), (SELECT c.name FROM chat_conversation c WHERE room = 'deleted:' || c.id),"
          + " room) AS \"room\", reason AS \"reason\", until_at AS \"untilAt\" FROM"
          + " chat_restriction WHERE (subject = 'account' AND account = :account OR subject ="
          + " 'guest' AND :account = 0 AND lower(value) = :lowerName)"
          + scope.condition(
              "(room IS NULL OR room IN (SELECT name FROM chat_conversation c WHERE c.state <>"
                  + " 'deleted' AND "
                  + Visibility.KNOWN
                  + "))")
          + " ORDER BY id";
    }
  },
  /** Valid invitations that the person has made, without their codes. */
  INVITATIONS("invitations", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT made_at AS \"at\", uses_left AS \"uses\", expires_at AS \"expiresAt\""
          + " FROM chat_invitation WHERE made_by = :name AND :account > 0 ORDER BY made_at, code";
    }
  },
  /** How far the person has read. */
  READ_MARKERS("readMarkers", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT CASE WHEN c.id < 0 THEN "
          + PARTNERS
          + " ELSE coalesce("
          + Conversations.formerName("c.id", "m.marker_index")
          + ", c.name) END AS \"in\", marker AS \"index\" FROM chat_membership m JOIN"
          + " chat_conversation c ON c.id = m.conversation WHERE account = :account AND"
          + " marker_index > 0"
          + scope.conversations()
          + " UNION ALL SELECT room, marker FROM chat_detached_marker WHERE account = :account"
          + scope.condition("FALSE")
          + " ORDER BY 1";
    }
  },
  SUBSCRIPTIONS("subscriptions", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT CASE WHEN c.id < 0 THEN "
          + PARTNERS
          + " ELSE c.name END AS \"in\", CASE s.joined WHEN 1 THEN 'joined' WHEN 0 THEN 'left'"
          + " END AS \"state\", CASE s.starred WHEN 1 THEN 'star' END AS \"mark\", s.level AS"
          + " \"level\" FROM chat_subscription s JOIN chat_conversation c ON c.id ="
          + " s.conversation WHERE s.account = :account AND "
          + Visibility.knownTo(":account")
          + scope.conversations()
          + " ORDER BY c.id";
    }
  },
  /** Threads that the person follows, has left or has read. */
  THREADS("threads", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT root AS \"root\", CASE WHEN since IS NOT NULL THEN 'following' END AS"
          + " \"state\", marker AS \"marker\" FROM chat_follower WHERE account = :account"
          + scope.messages("chat_follower.root")
          + " ORDER BY root";
    }
  },
  SAVED("savedMessages", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT s.message AS \"index\", w.due_at AS \"remindAt\" FROM chat_saved s LEFT JOIN"
          + " chat_reminder w ON w.message = s.message AND w.account = s.account WHERE s.account ="
          + " :account"
          + scope.messages("s.message")
          + " ORDER BY s.message";
    }
  },
  TAKEN_PAGES("takenPages", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT message AS \"message\", changed_at AS \"at\" FROM chat_page WHERE taker ="
          + " :account"
          + scope.messages("chat_page.message")
          + " UNION ALL SELECT message, changed_at FROM chat_past_page WHERE taker = :account"
          + scope.messages("chat_past_page.message")
          + " ORDER BY 1";
    }
  },
  /** The e-mail address, without the secret of its links. */
  EMAIL("email", false) {
    @Override
    String query(ExportScope scope) {
      return """
      SELECT address AS "address", status AS "status", at AS "at" FROM chat_mail
      WHERE account = :account AND address <> ''
      UNION ALL SELECT address, status, at FROM chat_mail_next WHERE account = :account
      ORDER BY 3
      """;
    }
  },
  /** Devices that get notifications while the chat is closed there, without their addresses. */
  NOTIFIED_DEVICES("notifiedDevices", false) {
    @Override
    String query(ExportScope scope) {
      return "SELECT CASE p.lapsed_at WHEN 0 THEN s.device ELSE p.device END AS \"device\","
          + " p.at AS \"at\", p.muted AS \"muted\", nullif(p.lapsed_at, 0) AS \"sessionEndedAt\""
          + " FROM chat_push p LEFT JOIN chat_session s ON s.session = p.session"
          + " WHERE p.account = :account ORDER BY p.session";
    }
  };

  /** The name of the direct conversation {@code c} for the person. */
  private static final String PARTNERS =
      "'@' || coalesce((SELECT string_agg(a.name, ',' ORDER BY lower(a.name)) FROM"
          + " chat_membership p JOIN chat_account a ON a.id = p.account WHERE p.conversation ="
          + " c.id AND a.id <> :account), :name)";

  private final String field;
  private final boolean forEveryReader;

  PersonDetails(String field, boolean forEveryReader) {
    this.field = field;
    this.forEveryReader = forEveryReader;
  }

  /** Returns the name of the list in the export. */
  public String field() {
    return field;
  }

  /** Returns whether others who may export the person's data get this list, too. */
  boolean isForEveryReader() {
    return forEveryReader;
  }

  abstract String query(ExportScope scope);
}

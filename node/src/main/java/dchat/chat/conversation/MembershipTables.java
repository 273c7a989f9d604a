package dchat.chat.conversation;

import dchat.chat.event.PersonalEvent;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes who is admitted to a conversation and how far people have read it, in the transaction of
 * its connection. A row exists only while it says one of the two.
 */
public record MembershipTables(Statements sql) {
  private static final String ADMIT =
      "INSERT INTO chat_membership (conversation, account, admitted) VALUES ";
  private static final String EVEN_IF_KNOWN =
      " ON CONFLICT (conversation, account) DO UPDATE SET admitted = 1";

  public void admit(long conversation, long account) throws SQLException {
    sql.update(ADMIT + "(?, ?, 1)" + EVEN_IF_KNOWN, conversation, account);
  }

  /** Needs one statement, because a room may have thousands of members. */
  void admitAll(long conversation, Set<Long> accounts) throws SQLException {
    if (!accounts.isEmpty()) {
      sql.update(
          accounts.stream()
              .sorted()
              .map(account -> "(" + conversation + ", " + account + ", 1)")
              .collect(Collectors.joining(", ", ADMIT, EVEN_IF_KNOWN)));
    }
  }

  boolean isAdmitted(long conversation, OptionalLong account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_membership WHERE conversation = ? AND account = ? AND admitted = 1",
        conversation,
        account.orElse(0));
  }

  /** Returns the members of a private room, the longest-standing one first. */
  List<Long> longestStanding(Room room) throws SQLException {
    return sql.list(
        "SELECT account FROM chat_membership m WHERE conversation = ? AND admitted = 1 ORDER BY"
            + " coalesce((SELECT max(log_index) FROM chat_room_notice n WHERE n.room ="
            + " m.conversation AND n.account = m.account AND type = 'room_add'), 0), account",
        row -> row.getLong(1),
        room.createdIndex());
  }

  void remove(Room room, long account) throws SQLException {
    revoke("conversation = ? AND account = ?", room.createdIndex(), account);
  }

  void removeAll(Room room) throws SQLException {
    revoke("conversation = ?", room.createdIndex());
  }

  /** Removes an account from all private rooms, including deleted ones. */
  public void removeFromRooms(long account) throws SQLException {
    revoke("conversation >= 0 AND account = ?", account);
  }

  /**
   * Removes an account from all private rooms that have other members. If it comes back, it can
   * restore those that were its own.
   */
  void removeFromSharedRooms(long account) throws SQLException {
    revoke(
        "conversation >= 0 AND account = ? AND EXISTS (SELECT 1 FROM chat_membership other"
            + " WHERE other.conversation = chat_membership.conversation AND other.admitted = 1"
            + " AND other.account <> chat_membership.account)",
        account);
  }

  /** A membership from a room's private period would still let a limited account read it. */
  void revokeBeyondLimit(long account) throws SQLException {
    revoke(
        """
        account = ? AND EXISTS (SELECT 1 FROM chat_conversation c
          WHERE c.id = chat_membership.conversation AND c.kind = 'public' AND NOT %s)
        """
            .formatted(Visibility.withinLimit("chat_membership.account", "c.id")),
        account);
  }

  private void revoke(String rows, Object... values) throws SQLException {
    sql.update("DELETE FROM chat_membership WHERE marker_index = 0 AND " + rows, values);
    sql.update("UPDATE chat_membership SET admitted = 0 WHERE " + rows, values);
  }

  // --- read markers

  /**
   * @return false if the marker is already at that index or later
   */
  public boolean moveMarker(Place place, PersonalEvent.MarkerMoved moved) throws SQLException {
    return sql.update(
            "INSERT INTO chat_membership (conversation, account, marker, marker_index) VALUES (?,"
                + " ?, ?, ?)"
                + SET_MARKER
                + " WHERE excluded.marker > chat_membership.marker OR chat_membership.marker_index"
                + " = 0",
            place.id(),
            moved.account(),
            moved.marker(),
            moved.index())
        == 1;
  }

  /** Returns how far the account has read; 0 if it never has. */
  public long marker(Place place, long account) throws SQLException {
    return sql.first(
            "SELECT marker FROM chat_membership WHERE conversation = ? AND account = ?",
            row -> row.getLong(1),
            place.id(),
            account)
        .orElse(0L);
  }

  /** Puts a marker at an index, even at an earlier one. */
  public void setMarker(Place place, PersonalEvent.MarkerMoved moved) throws SQLException {
    sql.update(
        "INSERT INTO chat_membership (conversation, account, marker, marker_index) VALUES (?, ?, ?,"
            + " ?)"
            + SET_MARKER,
        place.id(),
        moved.account(),
        moved.marker(),
        moved.index());
  }

  private static final String SET_MARKER =
      " ON CONFLICT (conversation, account) DO UPDATE SET marker = excluded.marker, marker_index ="
          + " excluded.marker_index";

  public void forgetMarkers(long account) throws SQLException {
    clearMarkers("account = ?", account);
    sql.update("DELETE FROM chat_detached_marker WHERE account = ?", account);
  }

  /** Forgets the markers of those who can't see a private room. Their events would name it. */
  void forgetMarkersOfOutsiders(Room room) throws SQLException {
    sql.update(
        "DELETE FROM chat_membership WHERE conversation = ? AND admitted = 0", room.createdIndex());
  }

  private void clearMarkers(String rows, Object... values) throws SQLException {
    sql.update("DELETE FROM chat_membership WHERE admitted = 0 AND " + rows, values);
    sql.update("UPDATE chat_membership SET marker = 0, marker_index = 0 WHERE " + rows, values);
  }

  /** Keeps the markers of a deleted room under its name. */
  void detachMarkers(Room room) throws SQLException {
    sql.update(
        "INSERT INTO chat_detached_marker (room, account, marker, marker_index) SELECT ?, account,"
            + " marker, marker_index FROM chat_membership WHERE conversation = ? AND marker_index >"
            + " 0 ON CONFLICT (room, account) DO UPDATE SET marker = excluded.marker, marker_index"
            + " = excluded.marker_index",
        room.name(),
        room.createdIndex());
    clearMarkers("conversation = ?", room.createdIndex());
  }

  /**
   * Copies the markers of a deleted room to the name under which it returns. They are detached, or
   * have passed to the room that has its name now.
   */
  void copyMarkers(String from, String to) throws SQLException {
    sql.update(
        """
        INSERT INTO chat_detached_marker (room, account, marker, marker_index)
        SELECT ?, account, marker, marker_index FROM chat_detached_marker WHERE room = ?
        UNION ALL
        SELECT ?, account, marker, marker_index FROM chat_membership
        WHERE marker_index > 0 AND conversation IN
          (SELECT id FROM chat_conversation WHERE name = ? AND state <> 'deleted')
        ON CONFLICT (room, account) DO NOTHING
        """,
        to,
        from,
        to,
        from);
  }

  /** Gives a new or restored room the markers that are kept under its name. */
  void attachMarkers(long room, String name) throws SQLException {
    sql.update(
        "INSERT INTO chat_membership (conversation, account, marker, marker_index)"
            + " SELECT ?, account, marker, marker_index FROM chat_detached_marker WHERE room = ?"
            + SET_MARKER,
        room,
        name);
    forgetDetachedMarkers(name);
  }

  public void forgetDetachedMarkers(String room) throws SQLException {
    sql.update("DELETE FROM chat_detached_marker WHERE room = ?", room);
  }
}

package dchat.chat.retention;

import dchat.storage.Statements;

/** The steps of erasure that differ between versions, all in the transaction of one connection. */
public record ErasureTables(
    PersonErasureTables people, RoomErasureTables rooms, ExpiryTables expiry) {
  /** The number of events that one transaction erases, so that others hardly wait. */
  static final int PART = 100;

  /** The same for the oldest messages. Finding them reads all rooms, so larger steps cost less. */
  static final int EXPIRY_PART = 250;

  /**
   * Returns today's steps.
   *
   * @param keepsChoices see {@code DirectTables.eraseEmpty}
   */
  public static ErasureTables of(Statements sql, boolean keepsChoices) {
    var events = new EventErasureTables(sql);
    return new ErasureTables(
        new PersonErasureTables(sql, events, keepsChoices),
        new RoomErasureTables(sql, events),
        new ExpiryTables(sql, events, keepsChoices));
  }
}

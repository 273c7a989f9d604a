package dchat.chat.event;

/** An event at one index of the log. */
public sealed interface Event permits ChatEvent, PersonalEvent {

  /** The log index. No other event has the same. */
  long index();

  /** The approximate number of characters, used for memory limits. */
  int weight();

  /** Returns whether this event changes earlier ones: a message was edited or deleted. */
  default boolean changesEarlier() {
    return false;
  }

  /** Returns this event as changed by a later one, so that readers never get replaced texts. */
  default Event after(Event later) {
    return this;
  }
}

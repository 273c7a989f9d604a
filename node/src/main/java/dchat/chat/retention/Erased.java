package dchat.chat.retention;

/**
 * What a step of erasure has done.
 *
 * @param events how many it has erased or passed; 0 if there was nothing to do
 * @param last the index of the last event that has changed, or 0
 */
record Erased(int events, long last) {
  static final Erased NOTHING = new Erased(0, 0);

  Erased and(Erased more) {
    return new Erased(events + more.events, Math.max(last, more.last));
  }
}

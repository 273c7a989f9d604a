package dchat.client.api.threads;

/**
 * The message that started a thread, as a reply or the deletion of a reply describes it.
 *
 * @param index its log index
 * @param text its beginning; empty if it was deleted
 * @param summary the thread after that reply or deletion
 */
public record ThreadRoot(String id, long index, String user, String text, ThreadSummary summary) {
  /** Returns what precedes the author in a round, because a reply may have started the page. */
  public String roundPrefix() {
    boolean hasPaged = summary.page().filter(page -> page.id() == index).isPresent();
    return hasPaged ? "" : "in the thread of ";
  }
}

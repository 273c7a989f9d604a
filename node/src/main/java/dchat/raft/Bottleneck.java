package dchat.raft;

import java.time.Duration;

/**
 * What can make one node slow. Only the first that applies is reported, so the order matters: a
 * process that pauses also measures a slow disk and slow tables.
 */
enum Bottleneck {
  PROCESS(75, "%s gets too little processor time: it pauses for %s ms, and %s for %s ms."),
  DISK(100, "%s has a slow disk: a write takes %s ms, and on %s %s ms."),
  TABLES(100, "%s has slow tables: applying a change takes %s ms, and on %s %s ms."),
  /** The margin leaves room for sites on two continents. */
  LINK(200, "%s has a slow link: a round trip to a majority takes %s ms, and from %s %s ms.");

  private final Duration margin;
  private final String text;

  Bottleneck(long marginMillis, String text) {
    this.margin = Duration.ofMillis(marginMillis);
    this.text = text;
  }

  /** Returns the delay that never counts, however fast the other nodes are. */
  Duration margin() {
    return margin;
  }

  /**
   * Returns a sentence with the format arguments: a node, its time, a peer, and the peer's time.
   */
  String text() {
    return text;
  }
}

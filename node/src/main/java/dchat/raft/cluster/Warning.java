package dchat.raft.cluster;

/**
 * A problem that needs attention although the node works. It appears in the cluster's status, in
 * its health and in the messages to owners.
 *
 * @param text whole sentences, which every user may read
 */
public record Warning(Kind kind, String text) {

  /** What a warning is about. Nodes exchange these names, and the log stores them. */
  public enum Kind {
    COPY,
    DIFFERS,
    FILES,
    CRASHES,
    JOB,
    CLOCK,
    UPGRADE,
    VERSION,
    OVERLOAD,
    SLOW,
    PROXY,
    MAIL;

    public Warning of(String text) {
      return new Warning(this, text);
    }
  }
}

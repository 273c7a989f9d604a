package dchat.slack;

import java.util.Optional;

/** Resolves what a message refers to. By default, the message's own label or id is shown. */
public interface SlackNames {
  /**
   * Returns the name of a user, without {@code @}.
   *
   * @param label empty if the message has none
   */
  default String user(String id, String label) {
    return label.isEmpty() ? id : label;
  }

  /**
   * Returns the name of a room, without {@code #}.
   *
   * @param label empty if the message has none
   */
  default String channel(String id, String label) {
    return label.isEmpty() ? id : label;
  }

  /** Returns the emoji with a name such as {@code tada} or {@code wave::skin-tone-3}. */
  Optional<String> emoji(String name);
}

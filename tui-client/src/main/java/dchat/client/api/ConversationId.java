package dchat.client.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Identifies a conversation from one reader's view: a room, or direct messages. */
public sealed interface ConversationId {
  /** The room that always exists. */
  Room GENERAL = new Room("general");

  /** A room, by its present name. */
  record Room(String name) implements ConversationId {}

  /**
   * Direct messages.
   *
   * @param others everybody but the reader, sorted ignoring case; the reader alone for notes
   */
  record Direct(List<String> others) implements ConversationId {
    /** The most people in a conversation besides the reader. */
    public static final int MAX_OTHERS = 8;

    public Direct {
      Set<String> sorted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
      sorted.addAll(others);
      others = List.copyOf(sorted);
    }

    @Override
    public String name() {
      return String.join(",", others);
    }

    /** Returns the conversation as the cluster names it for this reader. */
    public Direct seenBy(String reader) {
      List<String> rest = others.stream().filter(name -> !name.equalsIgnoreCase(reader)).toList();
      return new Direct(rest.isEmpty() ? List.of(reader) : rest);
    }
  }

  static Room room(String name) {
    return new Room(name);
  }

  /** Returns the conversation with the people in a list such as {@code bob,carl}. */
  static Direct direct(String names) {
    return new Direct(List.of(names.split(",", -1)));
  }

  /** Parses a {@link #label} or a {@link #key}. The result may not be {@link #isValid valid}. */
  static ConversationId parse(String text) {
    return text.startsWith("@")
        ? direct(text.substring(1).replace(",@", ","))
        : room(text.startsWith("#") ? text.substring(1) : text);
  }

  /** Returns the name in the HTTP API: {@code ops} or {@code bob,carl}. */
  String name();

  default boolean isDirect() {
    return this instanceof Direct;
  }

  /** Returns whether these are direct messages among three or more people. */
  default boolean isGroup() {
    return this instanceof Direct(List<String> others) && others.size() > 1;
  }

  /** Returns whether the cluster can have such a conversation. */
  default boolean isValid() {
    return switch (this) {
      case Room(String name) -> Names.isValid(name);
      case Direct(List<String> others) ->
          !others.isEmpty()
              && others.size() <= Direct.MAX_OTHERS
              && others.stream().allMatch(Names::isValid);
    };
  }

  /** Returns the form that people read and type: {@code #ops} or {@code @bob,carl}. */
  default String label() {
    return (isDirect() ? "@" : "#") + name();
  }

  /** Returns the form in stored files: {@code ops} or {@code @bob,carl}. */
  default String key() {
    return isDirect() ? label() : name();
  }

  /** Returns the path of the conversation in the HTTP API. */
  default String path() {
    return (isDirect() ? "/v1/dms/" : "/v1/rooms/") + name();
  }

  /** Returns the path of a message, whose id may contain any visible ASCII character. */
  default String path(String message) {
    return path() + "/messages/" + URLEncoder.encode(message, StandardCharsets.UTF_8);
  }
}

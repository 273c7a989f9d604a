package dchat.chat.message;

import dchat.chat.attention.Mentioned;
import dchat.chat.command.SharedFile;
import dchat.chat.thread.Threading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Everything that belongs to an event besides its text.
 *
 * @param about the earlier message that it answers, edits or reacts to
 * @param editedAtMillis when the message was last edited
 * @param reactions names by emoji, in the order in which they were added
 * @param files in the order in which people see them
 * @param marks the names of properties that the message has, for example {@code pinned}
 */
public record MessageDetails(
    Optional<Quote> about,
    OptionalLong editedAtMillis,
    Map<String, List<String>> reactions,
    List<AttachedFile> files,
    List<String> marks,
    Mentioned mentioned,
    Threading threading) {

  private static final int QUOTES_AND_COMMA = 3;

  /** Creates the details of an event that mentions nobody. */
  public MessageDetails(
      Optional<Quote> about,
      OptionalLong editedAtMillis,
      Map<String, List<String>> reactions,
      List<AttachedFile> files,
      List<String> marks) {
    this(about, editedAtMillis, reactions, files, marks, Mentioned.NOBODY, Threading.NONE);
  }

  /** Most events have no details. */
  public static final MessageDetails NONE =
      new MessageDetails(Optional.empty(), OptionalLong.empty(), Map.of(), List.of(), List.of());

  /**
   * An earlier message.
   *
   * @param text its beginning; empty if the message was deleted
   */
  public record Quote(String id, String user, Optional<String> text) {
    /** The maximum length of {@code text}. */
    public static final int MAX_CHARACTERS = 200;

    /** Quotes the beginning of a text. */
    public static Quote of(String id, String user, Optional<String> text) {
      return new Quote(id, user, text.map(Quote::beginning));
    }

    /** Parses id, author and beginning, separated by spaces. */
    public static Quote stored(String stored) {
      String[] parts = stored.split(" ", 3);
      return new Quote(parts[0], parts[1], Optional.of(parts[2]).filter(text -> !text.isEmpty()));
    }

    private static String beginning(String text) {
      return text.codePointCount(0, text.length()) <= MAX_CHARACTERS
          ? text
          : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS));
    }
  }

  /** Returns the details of an event that concerns an earlier message. */
  static MessageDetails about(Quote message) {
    return new MessageDetails(
        Optional.of(message), OptionalLong.empty(), Map.of(), List.of(), List.of());
  }

  /**
   * Parses details from the columns that {@code EventRows} selects.
   *
   * @param about id, author and beginning of the earlier message, separated by spaces; may be null
   * @param editedAtMillis 0 if never
   * @param reactions pairs of emoji and name with a space between them, separated by commas; may be
   *     null
   * @param files one per line: id, type, size, width, height, number of previews and name,
   *     separated by spaces; may be null
   * @param marks names, separated by commas; may be null
   */
  public static MessageDetails stored(
      String about, long editedAtMillis, String reactions, String files, String marks) {
    if (about == null
        && editedAtMillis == 0
        && reactions == null
        && files == null
        && marks == null) {
      return NONE;
    }
    return new MessageDetails(
        Optional.ofNullable(about).map(Quote::stored),
        editedAtMillis == 0 ? OptionalLong.empty() : OptionalLong.of(editedAtMillis),
        reactions == null ? Map.of() : namesByEmoji(reactions),
        files == null ? List.of() : files.lines().map(MessageDetails::file).toList(),
        marks == null ? List.of() : List.of(marks.split(",")));
  }

  private static AttachedFile file(String stored) {
    String[] parts = stored.split(" ", 7);
    var file =
        new SharedFile(
            parts[0],
            parts[6],
            parts[1],
            Long.parseLong(parts[2]),
            Long.parseLong(parts[3]),
            Long.parseLong(parts[4]));
    return new AttachedFile(file, !parts[5].equals("0"));
  }

  private static Map<String, List<String>> namesByEmoji(String stored) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    for (String reaction : stored.split(",")) {
      String[] parts = reaction.split(" ");
      names.computeIfAbsent(parts[0], emoji -> new ArrayList<>()).add(parts[1]);
    }
    return Collections.unmodifiableMap(names);
  }

  /** Returns the approximate number of characters. Thousands of people may react to one message. */
  public int weight() {
    int weight = 200 * files.size() + 16 * (mentioned.names().size() + mentioned.reached().size());
    if (!threading.equals(Threading.NONE)) {
      weight += 2 * Quote.MAX_CHARACTERS;
    }
    for (List<String> names : reactions.values()) {
      for (String name : names) {
        weight += name.length() + QUOTES_AND_COMMA;
      }
    }
    return weight;
  }

  /** Returns the id of the earlier message, or nothing if it was erased. */
  public String aboutId() {
    return about.map(Quote::id).orElse("");
  }

  /** Returns the details of a new message with files. */
  MessageDetails with(List<AttachedFile> attached) {
    return attached.isEmpty()
        ? this
        : new MessageDetails(
            about, editedAtMillis, reactions, attached, marks, mentioned, threading);
  }

  public MessageDetails with(Mentioned people) {
    return people.equals(mentioned)
        ? this
        : new MessageDetails(about, editedAtMillis, reactions, files, marks, people, threading);
  }

  public MessageDetails with(Threading thread) {
    return thread.equals(threading)
        ? this
        : new MessageDetails(about, editedAtMillis, reactions, files, marks, mentioned, thread);
  }
}

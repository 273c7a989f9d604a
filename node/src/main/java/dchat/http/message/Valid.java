package dchat.http.message;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.ThreadRef;
import dchat.net.Subnet;
import java.net.InetAddress;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks values from requests. Each method returns the value, or throws a {@link ProblemException}
 * that names the field and never quotes the value.
 */
public final class Valid {
  /** COMBINING ENCLOSING KEYCAP, part of emoji that show a key. */
  private static final int KEY = 0x20e3;

  private static final int WIDEST_BAN = 16;
  private static final int WIDEST_BAN_IN_IPV6 = 32;

  private Valid() {}

  /** The name of a user or room. */
  public static String name(String field, String value) {
    if (!ChatSyntax.isName(value)) {
      throw ProblemType.INVALID_NAME.exception(
          field, FieldWords.subject(field) + " must be 1 to 32 characters of A-Z a-z 0-9 _ . -.");
    }
    return value;
  }

  /**
   * The names in a direct conversation, separated by commas. Spaces around them and repetitions
   * don't matter.
   *
   * @param own counts as one of them, whether it is given or not
   */
  public static List<String> participants(String field, String value, String own) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (String name : value.split(",", -1)) {
      names.add(name(field, value.contains(",") ? name.strip() : name));
    }
    if (names.size() + (names.contains(own) ? 0 : 1) > Conversation.MAX_PARTICIPANTS) {
      throw ProblemType.TOO_MANY_PARTICIPANTS.exception(
          field,
          "At most %d people can have direct messages, including you. Create a private room instead."
              .formatted(Conversation.MAX_PARTICIPANTS));
    }
    return List.copyOf(names);
  }

  /** The name of a guest. */
  public static String ownName(String field, String value) {
    return unreserved(field, value, ChatSyntax::isReserved);
  }

  /** Characters that can't be seen, except those that join emoji and Persian letters. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "[\\p{Cc}\\p{Cf}\\p{Co}\\p{Zl}\\p{Zp}\\u115f\\u1160\\u2800\\u3164\\uffa0&&[^\\u200c\\u200d]]|\\p{M}{5,}");

  /** The name that others see beside the account's own. Returns its usual form. */
  public static String displayName(String field, String value) {
    // Normalizing can take quadratic time. A longer value is refused as if it were empty.
    String typed = value.length() > 16 * ChatSyntax.MAX_DISPLAY_NAME_CHARACTERS ? "" : value;
    String name =
        Normalizer.normalize(typed, Normalizer.Form.NFC).replaceAll("\\p{Zs}+", " ").strip();
    if (INVISIBLE.matcher(name).find()) {
      throw ProblemType.FORBIDDEN_CHARACTER.exception(
          field, "A name must not have line breaks or invisible characters.");
    }
    boolean isMarked =
        Normalizer.normalize(name, Normalizer.Form.NFKC)
            .chars()
            .anyMatch(c -> c == '@' || c == '~');
    if (isMarked
        || !ChatSyntax.canBeDisplayName(name)
        || name.chars().noneMatch(Character::isLetterOrDigit)) {
      throw ProblemType.INVALID_NAME.exception(
          field,
          "A name must have 1 to %d characters, at least one letter, and no @ or ~."
              .formatted(ChatSyntax.MAX_DISPLAY_NAME_CHARACTERS));
    }
    if (ChatSyntax.isReservedForAccounts(name)) {
      throw reserved(field, name);
    }
    return name;
  }

  /** The name of a new account. Names such as {@code account-17} stand for deleted ones. */
  public static String accountName(String field, String value) {
    return unreserved(
        field,
        value,
        name -> ChatSyntax.isReservedForAccounts(name) || name.matches("(?i)account-\\d+"));
  }

  private static String unreserved(String field, String value, Predicate<String> reserved) {
    name(field, value);
    if (reserved.test(value)) {
      throw reserved(field, value);
    }
    return value;
  }

  private static RuntimeException reserved(String field, String value) {
    return ProblemType.RESERVED_NAME.exception(
        field, "The name " + value + " is reserved. Choose another.");
  }

  /**
   * An address or a range to ban. Nobody may ban themselves, or a large part of the Internet.
   *
   * @param own the sender's address
   */
  public static String addressesToBan(String field, String value, Optional<InetAddress> own) {
    String range = value.strip();
    Subnet subnet;
    try {
      subnet = Subnet.ofPerson(range);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_ADDRESS.exception(field, e.getMessage() + ".");
    }
    if (subnet.isWiderThan(WIDEST_BAN, WIDEST_BAN_IN_IPV6)) {
      throw ProblemType.INVALID_ADDRESS.exception(
          field,
          "%s is too wide: at most a /%d (IPv6: /%d) can be banned at once."
              .formatted(range, WIDEST_BAN, WIDEST_BAN_IN_IPV6));
    }
    if (own.filter(subnet::contains).isPresent()) {
      throw ProblemType.INVALID_ADDRESS.exception(
          field,
          "%s contains your own address, %s. Ban a smaller range, or the person."
              .formatted(range, own.get().getHostAddress()));
    }
    return range;
  }

  /** The id that a client has chosen for a command or message. */
  public static String id(String field, String value) {
    if (!ChatSyntax.isId(value)) {
      throw ProblemType.INVALID_ID.exception(
          field, field + " must be 1 to 64 visible ASCII characters.");
    }
    return value;
  }

  /**
   * Windows' line ends become newlines.
   *
   * @param maxLength in Unicode characters
   */
  public static String text(String field, String given, int maxLength) {
    String value = given.replace("\r\n", "\n");
    int length = value.codePointCount(0, value.length());
    if (length > maxLength) {
      throw ProblemType.TEXT_TOO_LONG.exception(
          field,
          "%s has %d characters; at most %d are allowed."
              .formatted(FieldWords.subject(field), length, maxLength));
    }
    OptionalInt forbidden = ChatSyntax.forbiddenCharacter(value);
    if (forbidden.isPresent()) {
      throw ProblemType.FORBIDDEN_CHARACTER.exception(
          field,
          "%s contains the character U+%04X; newline and tab are the only control characters"
                  .formatted(FieldWords.subject(field), forbidden.getAsInt())
              + " allowed.");
    }
    return value;
  }

  /** One emoji. Returns its canonical form. */
  public static String emoji(String field, String value) {
    // Some characters become emoji only with a variation selector, which some clients omit.
    boolean single = value.codePointCount(0, value.length()) == 1;
    String full =
        single && !Character.isEmojiPresentation(value.codePointAt(0)) ? value + '\uFE0F' : value;
    if (!ChatSyntax.canBeEmoji(full)
        || !full.matches("\\X")
        || full.codePoints().noneMatch(Valid::makesEmoji)) {
      throw ProblemType.NOT_AN_EMOJI.exception(field, field + " must be one emoji.");
    }
    return full;
  }

  /** Digits count as emoji in Unicode, but only make one with a keycap. */
  private static boolean makesEmoji(int character) {
    return Character.isEmojiPresentation(character)
        || Character.isExtendedPictographic(character)
        || character == KEY;
  }

  public static String notBlank(String field, String value) {
    if (value.isBlank()) {
      throw ProblemType.BLANK_FIELD.exception(field, FieldWords.subject(field) + " is blank.");
    }
    return value;
  }

  /** Returns the thread that the fields {@code thread} and {@code alsoInRoom} of a message name. */
  public static Optional<ThreadRef> thread(Optional<String> rootId, boolean alsoInRoom) {
    if (alsoInRoom && rootId.isEmpty()) {
      throw JsonFields.missing("thread");
    }
    return rootId.map(id -> new ThreadRef(id("thread", id), alsoInRoom));
  }
}

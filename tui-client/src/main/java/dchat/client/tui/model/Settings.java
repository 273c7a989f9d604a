package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.tui.text.Theme;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The reader's settings.
 *
 * @param ringing when the terminal rings
 * @param notifyCommand the shell command that is run then
 * @param downloadFolder where files are saved; empty for the usual folder
 * @param muted conversations that are muted on this device, and not with the account
 * @param closed conversations that the reader has taken off the list
 * @param offered whether the reader was told that notifications are off
 */
public record Settings(
    Theme theme,
    Ringing ringing,
    Optional<String> notifyCommand,
    Optional<String> downloadFolder,
    Set<ConversationId> muted,
    Set<ConversationId> closed,
    boolean offered) {
  public Settings(Theme theme, Ringing ringing) {
    this(theme, ringing, Optional.empty(), Optional.empty(), Set.of(), Set.of(), false);
  }

  public Settings {
    muted = Set.copyOf(muted);
    closed = Set.copyOf(closed);
  }

  /** When to ring. */
  public enum Ringing {
    /** For every message of others, except in muted conversations. */
    ALL,
    /** As the level of each conversation says. */
    MENTIONS,
    NONE
  }

  public Settings theme(Theme next) {
    return new Settings(next, ringing, notifyCommand, downloadFolder, muted, closed, offered);
  }

  public Settings ringing(Ringing next) {
    return new Settings(theme, next, notifyCommand, downloadFolder, muted, closed, offered);
  }

  public Settings notifyCommand(Optional<String> next) {
    return new Settings(theme, ringing, next, downloadFolder, muted, closed, offered);
  }

  public Settings downloadFolder(Optional<String> next) {
    return new Settings(theme, ringing, notifyCommand, next, muted, closed, offered);
  }

  public Settings muted(Set<ConversationId> next) {
    return new Settings(theme, ringing, notifyCommand, downloadFolder, next, closed, offered);
  }

  public Settings closed(Set<ConversationId> next) {
    return new Settings(theme, ringing, notifyCommand, downloadFolder, muted, next, offered);
  }

  public Settings offered(boolean next) {
    return new Settings(theme, ringing, notifyCommand, downloadFolder, muted, closed, next);
  }

  /** Returns {@code names} with this one, or without it. */
  public static Set<ConversationId> with(
      Set<ConversationId> names, ConversationId name, boolean added) {
    Set<ConversationId> changed = new HashSet<>(names);
    if (added) {
      changed.add(name);
    } else {
      changed.remove(name);
    }
    return changed;
  }

  /** Returns the value for {@code word}. */
  public static <E extends Enum<E>> Optional<E> value(Class<E> kind, String word) {
    return Arrays.stream(kind.getEnumConstants())
        .filter(value -> word(value).equals(word.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  /** Returns how a value is written. */
  public static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns all values. */
  public static String words(Class<? extends Enum<?>> kind) {
    return Arrays.stream(kind.getEnumConstants())
        .map(Settings::word)
        .collect(Collectors.joining(", "));
  }
}

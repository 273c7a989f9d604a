package dchat.client.tui.model;

import dchat.client.tui.text.Emoji;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The state of repeated Tab: the candidates, and which one is shown.
 *
 * @param head the text before the word
 * @param candidates whole words, at least one
 */
public record Completion(String head, List<String> candidates, int at) {
  private static final List<String> ROLES = List.of("member", "bot", "moderator", "owner");

  /** Settings with their usual values, or to be completed by the reader. */
  private static final List<String> POLICY =
      List.of(
          "guests=allow",
          "guests=deny",
          "guests=read-only",
          "registration=closed",
          "registration=invite",
          "registration=open",
          "retention=forever",
          "rooms.create=guests",
          "rooms.create=members",
          "rooms.create=moderators",
          "rooms.keep-deleted=30d",
          "rooms.max=",
          "rooms.max-per-person=",
          "sessions=many",
          "sessions=one");

  /** A colon and the beginning of a name, but not a part of a time. */
  private static final Pattern EMOJI = Pattern.compile("(?<![\\w:]):([\\w+-]{2,}):?$");

  /** A command, names up to a comma, and the next name. Tab leaves a blank before that comma. */
  private static final Pattern LIST = Pattern.compile("(/\\S+) +((?:[^\\s,]+ ?,){1,8})([^\\s,]*)");

  public Completion {
    candidates = List.copyOf(candidates);
  }

  /** Returns the possible completions of the text before the cursor, with the first one chosen. */
  public static Optional<Completion> of(String before, Chat chat, List<Usage> commands) {
    Matcher emoji = EMOJI.matcher(before);
    if (emoji.find()) {
      List<String> named = Emoji.named(emoji.group(1));
      return named.isEmpty()
          ? Optional.empty()
          : Optional.of(new Completion(before.substring(0, emoji.start()), named, 0));
    }
    Matcher list = LIST.matcher(before);
    if (list.matches() && parameter(commands, list.group(1), 1).equals("NAMES")) {
      String head = list.group(1) + " " + list.group(2).replace(" ", "");
      String begun = list.group(3);
      List<String> listed = List.of(head.split("[ ,@]+"));
      List<String> names =
          people(chat, begun.startsWith("@") ? "@" : "", begun, " ")
              .filter(name -> !listed.contains(name.replace("@", "").strip()))
              .toList();
      return names.isEmpty() ? Optional.empty() : Optional.of(new Completion(head, names, 0));
    }
    int start = " \n\t".chars().map(before::lastIndexOf).max().orElseThrow() + 1;
    String word = before.substring(start);
    if (word.isEmpty()) {
      return Optional.empty();
    }
    List<String> fitting = words(before, start, word, chat, commands).toList();
    return fitting.isEmpty()
        ? Optional.empty()
        : Optional.of(new Completion(before.substring(0, start), fitting, 0));
  }

  private static Stream<String> words(
      String before, int start, String word, Chat chat, List<Usage> commands) {
    if (start == 0 && word.startsWith("/")) {
      // A habitual abbreviation of another command must not take a page.
      return fitting(commands.stream().map(Usage::name), "/", word, " ")
          .sorted(Comparator.comparing(name -> name.matches("/(take|pages) ")));
    }
    String[] typed = before.split(" +");
    return switch (parameter(commands, typed[0], typed.length - 1)) {
      case "KEY=VALUE..." -> fitting(POLICY.stream(), "", word, "");
      case "ROLE" -> fitting(ROLES.stream(), "", word, "");
      case "ROOM" -> fitting(chat.roomNames().stream(), word.startsWith("#") ? "#" : "", word, "");
      case "GROUP" -> fitting(chat.presence().mentionable().groupNames(), "", word, " ");
      case "", "TEXT" ->
          Stream.concat(
              inText(start, word, chat).filter(found -> !isOutsider(found, chat)),
              collectives(word, chat));
      default -> inText(start, word, chat);
    };
  }

  private static String parameter(List<Usage> commands, String name, int position) {
    return commands.stream()
        .filter(usage -> usage.name().equals(name))
        .map(usage -> usage.parameter(position))
        .findFirst()
        .orElse("");
  }

  private static Stream<String> inText(int start, String word, Chat chat) {
    if (word.startsWith("#")) {
      return fitting(chat.roomNames().stream(), "#", word, " ");
    }
    if (word.startsWith("@")) {
      return people(chat, "@", word, " ");
    }
    return people(chat, "", word, start == 0 ? ": " : " ");
  }

  /** Keeps one customer's name from being completed in another customer's room. */
  private static boolean isOutsider(String completed, Chat chat) {
    String name = completed.replaceAll("[@: ]", "");
    return chat.displayNames().limited().containsKey(name)
        && !chat.displayNames().externals(chat.currentRoom(), Optional.empty()).contains(name);
  }

  /** These come after all people, so that nobody notifies a whole room by one Tab too few. */
  private static Stream<String> collectives(String word, Chat chat) {
    return word.startsWith("@") && !chat.current().isDirect()
        ? chat.presence()
            .mentionable()
            .collectives()
            .flatMap(name -> fitting(Stream.of(name), "@", word, " "))
        : Stream.empty();
  }

  /** Finds accounts by their names, and then by the words of display names. */
  private static Stream<String> people(Chat chat, String sign, String word, String after) {
    String called = word.substring(sign.length());
    List<String> active = new ArrayList<>(chat.people());
    active.removeAll(chat.displayNames().deactivated());
    return Stream.concat(
            fitting(active.stream(), sign, word, after),
            active.stream()
                .filter(name -> chat.displayNames().isCalled(name, called))
                .map(name -> sign + name + after)
                .sorted())
        .distinct();
  }

  private static Stream<String> fitting(
      Stream<String> names, String sign, String word, String after) {
    String lower = word.toLowerCase(Locale.ROOT);
    return names
        .map(name -> name.startsWith(sign) ? name : sign + name)
        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(lower))
        .map(name -> name + after)
        .sorted();
  }

  public Completion next(int step) {
    return new Completion(head, candidates, Math.floorMod(at + step, candidates.size()));
  }

  /** Returns the completed text before the cursor. */
  String text() {
    return head + candidates.get(at);
  }
}

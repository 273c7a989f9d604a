package dchat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dchat.chat.mail.DueQueries.Item;
import dchat.chat.mail.MailAddress;
import dchat.mail.Mailer.Mail;
import java.net.URI;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Writes the mails. They say who wrote and where, but never what.
 *
 * @param origin the chat's public URL
 */
record MailTexts(String origin) {
  private static final int MAX_CONVERSATIONS = 10;
  private static final int MAX_AUTHORS = 3;

  /** Has nothing that a mail program could turn into a link, such as a dot inside a word. */
  private static final Pattern PLAIN_NAME =
      Pattern.compile("(?:[\\p{L}\\p{M}\\p{N}\\p{So} '’,()·・-]|\\.(?= |$))+");

  /** It may reach a stranger, so it contains no text that the account chooses freely. */
  Mail confirmation(MailAddress to, String name) {
    String text =
        """
        Open this link to get an e-mail when you miss a mention, reply or direct message on %s:

        %s

        If you didn't ask for this, ignore this e-mail. You won't get any notifications.
        """
            .formatted(host(), origin + to.confirmPath());
    return mail(to, name, "confirm", "Confirm your e-mail address for " + host(), text);
  }

  Mail messages(MailAddress to, String name, List<Item> items) {
    String count = count(items, "unread message");
    String text = "You have %s on %s.\n\n%s".formatted(count, host(), list(items));
    return mail(to, name, "messages " + first(items), count + " from " + authors(items), text);
  }

  /**
   * @param about the same if the next leader repeats the mail, so that mail programs drop the copy
   */
  private Mail mail(MailAddress to, String name, String about, String subject, String text) {
    String key = "%d %d %s".formatted(to.since(), to.atMillis(), about);
    String stop = origin + to.stopPath();
    return new Mail(
        UUID.nameUUIDFromBytes(key.getBytes(UTF_8)).toString(),
        to.address(),
        subject,
        "%s\n-- \nThis e-mail is for the account %s. Replies don't reach the chat.\nTo stop these e-mails: %s\n"
            .formatted(text, name, stop),
        Optional.of(URI.create(stop)));
  }

  /** A restored chat uses indexes again, but at other times. */
  private static String first(List<Item> items) {
    return items.getFirst().entry() + " " + items.getFirst().atMillis();
  }

  private String list(List<Item> items) {
    Collection<List<Item>> conversations =
        items.stream()
            .collect(groupingBy(Item::conversation, LinkedHashMap::new, toList()))
            .values();
    String shown =
        conversations.stream().limit(MAX_CONVERSATIONS).map(this::entry).collect(joining("\n"));
    int more = conversations.size() - MAX_CONVERSATIONS;
    return more > 0
        ? "%s\nAnd more in %s:\n%s/\n".formatted(shown, plural(more, "other conversation"), origin)
        : shown;
  }

  /** A message's link survives the renaming of its room, and opens a reply in its thread. */
  private String entry(List<Item> items) {
    Item first = items.getFirst();
    String what =
        first.room().isEmpty()
            ? count(items, "direct message")
            : count(items, "message") + " in #" + first.room();
    return "%s from %s:\n%s/#/message/%d\n"
        .formatted(what, authors(items), origin, first.message());
  }

  /** Anybody can choose any display name, so the account's name follows it. */
  private static String authors(List<Item> items) {
    List<String> names =
        items.stream()
            .map(
                it ->
                    it.displayName()
                        .filter(PLAIN_NAME.asMatchPredicate())
                        .map(shown -> shown + " (" + it.author() + ")")
                        .orElse(it.author()))
            .distinct()
            .toList();
    int listed = Math.min(names.size(), MAX_AUTHORS) - 1;
    String last = names.size() > MAX_AUTHORS ? names.size() - listed + " others" : names.getLast();
    return listed == 0 ? last : String.join(", ", names.subList(0, listed)) + " and " + last;
  }

  private static String count(List<Item> items, String noun) {
    return plural(items.stream().mapToLong(Item::message).distinct().count(), noun);
  }

  private static String plural(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private String host() {
    return URI.create(origin).getHost();
  }
}

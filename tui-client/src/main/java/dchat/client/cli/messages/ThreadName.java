package dchat.client.cli.messages;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.threads.ThreadLookup;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --thread}: a message of the thread. A number alone is an id, not a log index,
 * because scripts choose ids such as the number of a build.
 */
sealed interface ThreadName {
  /** A message's id. */
  record Id(String id) implements ThreadName {}

  /** A message's link. */
  record Link(MessageLink link) implements ThreadName {}

  /** A message's id with its conversation, as in the browser's URL while a thread is open. */
  record Found(ConversationId conversation, String id) implements ThreadName {}

  /**
   * Finds the message of a link. The cluster checks an id when it is used.
   *
   * @param expected the conversation that must have the message; may be empty only for a link
   */
  default Outcome<Found> find(ThreadLookup lookup, Optional<ConversationId> expected) {
    return switch (this) {
      case Id(String id) -> new Outcome.Done<>(new Found(expected.orElseThrow(), id));
      case Link(MessageLink link) ->
          lookup
              .message(link)
              .flatMap(
                  message ->
                      new Found(message.conversation(), message.id()).find(lookup, expected));
      case Found found -> within(lookup, found, expected);
    };
  }

  /** Returns advice for an unknown id that looks like a log index. */
  default Optional<String> hint() {
    return this instanceof Id(String id) && id.matches("\\d{1,18}")
        ? Optional.of("for the message at that log index, write --thread '#/message/" + id + "'")
        : Optional.empty();
  }

  private static Outcome<Found> within(
      ThreadLookup lookup, Found message, Optional<ConversationId> expected) {
    ConversationId actual = message.conversation();
    if (expected.filter(named -> !lookup.isSame(named, actual)).isPresent()) {
      return new Outcome.Rejected<>(
          "unknown-thread",
          "That message is in %s, not in %s.".formatted(actual.label(), expected.get().label()));
    }
    return new Outcome.Done<>(message);
  }

  /** Reads an id, or a link as people copy it. */
  final class Converter implements ITypeConverter<ThreadName> {
    private static final String INCOMPLETE = "the link is incomplete";
    private static final String LINK_MARK = "#/message/";
    private static final Pattern OPEN_THREAD =
        Pattern.compile("<?[^#\\s]*#/([^/]+)(?:/\\w+)?/thread/([^/>]+)>?");
    private static final Pattern ID = Pattern.compile("[!-~]{1,64}");

    /** Mail programs and sentences put these around a link. */
    private static final Pattern AROUND_LINK = Pattern.compile("^[<(]|[>).,/]{1,3}$");

    @Override
    public ThreadName convert(String given) {
      String text = given.strip();
      Matcher open = OPEN_THREAD.matcher(text);
      if (open.matches()) {
        ConversationId conversation = ConversationId.parse(decoded(open.group(1)));
        if (conversation.isValid()) {
          return new Found(conversation, decoded(open.group(2)));
        }
      }
      if (text.contains(LINK_MARK)) {
        return link(AROUND_LINK.matcher(text).replaceAll(""))
            .map(Link::new)
            .orElseThrow(() -> new TypeConversionException(INCOMPLETE));
      }
      if (text.matches("(?is)https?://.*")) {
        throw new TypeConversionException(
            "that isn't the link to a message, which ends with " + LINK_MARK + "NUMBER");
      }
      if (!ID.matcher(text).matches()) {
        throw new TypeConversionException("give a message's id or link");
      }
      return new Id(text);
    }

    private static String decoded(String part) {
      try {
        return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(INCOMPLETE);
      }
    }

    private static Optional<MessageLink> link(String text) {
      return MessageLink.parse(text.replaceFirst("^/?" + LINK_MARK, ""))
          .or(() -> MessageLink.parse("http://" + text));
    }
  }
}

package dchat.client.api.messages;

import dchat.client.api.files.SharedFile;
import dchat.client.api.threads.Threading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that belongs to a message besides its text.
 *
 * @param answered the message that it replies to
 * @param reactions names by emoji, in the order in which they were added
 * @param flags what is true or false about it, by its name in the API
 * @param files in the order in which people see them
 * @param mentions whom it addresses
 * @param threading its place in a thread
 */
public record MessageDetails(
    Optional<Quote> answered,
    Map<String, List<String>> reactions,
    Map<String, Boolean> flags,
    List<SharedFile> files,
    Mentions mentions,
    Threading threading) {
  public static final MessageDetails NONE =
      new MessageDetails(Optional.empty(), Map.of(), Map.of(), List.of(), Mentions.NONE);

  /** The author has changed the text. */
  public static final String EDITED = "edited";

  /** The reply appears in its conversation, too. */
  public static final String ALSO_IN_ROOM = "alsoInRoom";

  /** The reader follows this root's thread. Live events never have this flag. */
  public static final String FOLLOWING = "following";

  /** This root has replies that the reader hasn't seen. Live events never have this flag. */
  public static final String NEW_REPLIES = "newReplies";

  /** The cluster has posted this reply to repeat a page. */
  public static final String ROUND = "round";

  /** The cluster has posted this reply to say what became of a page. */
  public static final String PAGE_NOTICE = "pageNotice";

  /** This message or round pages the reader. */
  public static final String PAGED = "paged";

  public MessageDetails {
    flags = Map.copyOf(flags);
    files = List.copyOf(files);
  }

  /** Creates the details of a message outside threads. */
  public MessageDetails(
      Optional<Quote> answered,
      Map<String, List<String>> reactions,
      Map<String, Boolean> flags,
      List<SharedFile> files,
      Mentions mentions) {
    this(answered, reactions, flags, files, mentions, Threading.NONE);
  }

  /**
   * An earlier message.
   *
   * @param text its beginning; empty if it was deleted
   */
  public record Quote(String id, String user, String text) {}

  /** Creates the details of a new message. */
  public static MessageDetails answering(Optional<Quote> answered, List<SharedFile> files) {
    return new MessageDetails(answered, Map.of(), Map.of(), files, Mentions.NONE);
  }

  /** Returns these details with another beginning of the earlier message. */
  public MessageDetails answering(Quote quote) {
    return new MessageDetails(Optional.of(quote), reactions, flags, files, mentions, threading);
  }

  /** Returns these details with another place in a thread. */
  public MessageDetails in(Threading place) {
    return new MessageDetails(answered, reactions, flags, files, mentions, place);
  }

  /** Returns whether something is true about the message, such as {@code pinned}. */
  public boolean is(String flag) {
    return flags.getOrDefault(flag, false);
  }

  /** Returns these details after an edit, which replaces the mentions. */
  public MessageDetails afterEdit(Mentions now) {
    return new MessageDetails(answered, reactions, flags, files, now, threading)
        .flagged(Map.of(EDITED, true));
  }

  /** Returns these details after some flags have changed. */
  public MessageDetails flagged(Map<String, Boolean> changes) {
    Map<String, Boolean> changed = new HashMap<>(flags);
    changed.putAll(changes);
    return new MessageDetails(answered, reactions, changed, files, mentions, threading);
  }

  /** Returns these details after the message {@code id} was edited or deleted. */
  public MessageDetails quoting(String id, String text) {
    boolean meant = answered.filter(quote -> quote.id().equals(id)).isPresent();
    return meant
        ? new MessageDetails(
            answered.map(quote -> new Quote(id, quote.user(), text)),
            reactions,
            flags,
            files,
            mentions,
            threading)
        : this;
  }

  /** Returns these details after a reaction was added or removed. Safe to repeat. */
  public MessageDetails reacted(String user, String emoji, boolean added) {
    Map<String, List<String>> changed = new LinkedHashMap<>(reactions);
    List<String> names = new ArrayList<>(reactions.getOrDefault(emoji, List.of()));
    names.remove(user);
    if (added) {
      names.add(user);
    }
    if (names.isEmpty()) {
      changed.remove(emoji);
    } else {
      changed.put(emoji, List.copyOf(names));
    }
    return new MessageDetails(
        answered, Collections.unmodifiableMap(changed), flags, files, mentions, threading);
  }

  /** Returns whether {@code user} has reacted with this emoji. */
  public boolean has(String user, String emoji) {
    return reactions.getOrDefault(emoji, List.of()).contains(user);
  }
}

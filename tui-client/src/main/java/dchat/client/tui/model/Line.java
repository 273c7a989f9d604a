package dchat.client.tui.model;

import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.Threading;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A line of a timeline.
 *
 * @param index its log index; {@link #LOCAL} for notices of this program
 * @param text empty if the message was deleted
 * @param id of its command; empty for notices of this program
 * @param details replies, edits and reactions
 */
public record Line(
    long index,
    Instant at,
    Kind kind,
    String user,
    String text,
    String id,
    MessageDetails details) {
  public static final long LOCAL = -1;

  /** Creates a line without details. */
  public Line(long index, Instant at, Kind kind, String user, String text, String id) {
    this(index, at, kind, user, text, id, MessageDetails.NONE);
  }

  /** The kind of line: a message, an event or a notice. */
  public enum Kind {
    CHAT,
    /** A message from someone without an account, whose name anyone may use. */
    CHAT_OF_GUEST,
    CHAT_OF_WEBHOOK,
    CHAT_OF_BOT,
    /** Its author's account was deleted. */
    CHAT_OF_GONE,
    EVENT,
    NOTE,
    WARNING,
    ERROR
  }

  public static Line of(ChatEvent event) {
    if (event.type() == ChatEvent.Type.CHAT) {
      Line line =
          new Line(
              event.index(),
              event.at(),
              kind(event.standing()),
              event.user(),
              event.text(),
              event.id(),
              event.details());
      // Nodes still name what a deleted message has answered.
      return line.isTakenBack() ? line.takenBack() : line;
    }
    String user = event.standing() == ChatEvent.Standing.GUEST ? guest(event.user()) : event.user();
    String words = user + " " + event.deed();
    return new Line(event.index(), event.at(), Kind.EVENT, event.user(), words, event.id());
  }

  private static Kind kind(ChatEvent.Standing standing) {
    return switch (standing) {
      case GUEST -> Kind.CHAT_OF_GUEST;
      case WEBHOOK -> Kind.CHAT_OF_WEBHOOK;
      case MEMBER -> Kind.CHAT;
      case BOT -> Kind.CHAT_OF_BOT;
      case GONE -> Kind.CHAT_OF_GONE;
    };
  }

  /** Returns how a guest's name is shown. */
  public static String guest(String name) {
    return ChatEvent.Standing.GUEST.label(name, name);
  }

  /** Returns the author's name as it is shown. */
  public String author(DisplayNames names) {
    return standing().label(user, names.of(user));
  }

  public ChatEvent.Standing standing() {
    return switch (kind) {
      case CHAT_OF_GUEST -> ChatEvent.Standing.GUEST;
      case CHAT_OF_WEBHOOK -> ChatEvent.Standing.WEBHOOK;
      case CHAT_OF_BOT -> ChatEvent.Standing.BOT;
      case CHAT_OF_GONE -> ChatEvent.Standing.GONE;
      default -> ChatEvent.Standing.MEMBER;
    };
  }

  static Line note(Kind kind, Instant at, String text) {
    // Sanitize it, because it may contain typed text.
    return new Line(LOCAL, at, kind, "", Sanitizer.text(text), "");
  }

  public boolean isLocal() {
    return index == LOCAL;
  }

  /** Returns whether it is a message. */
  public boolean isSaid() {
    return kind == kind(standing());
  }

  public boolean isTakenBack() {
    return isSaid() && text.isEmpty();
  }

  /** Returns whether it is the message with this id. */
  boolean isMessage(String messageId) {
    return isSaid() && id.equals(messageId);
  }

  /** Returns what remains after deletion. A root keeps its thread. */
  private Line takenBack() {
    Map<String, Boolean> ofThread = new HashMap<>(details.flags());
    ofThread
        .keySet()
        .retainAll(
            Set.of(
                MessageDetails.ALSO_IN_ROOM, MessageDetails.FOLLOWING, MessageDetails.NEW_REPLIES));
    return new Line(
        index,
        at,
        kind,
        user,
        "",
        id,
        MessageDetails.NONE.in(details.threading()).flagged(ofThread));
  }

  /** Applies an edit, a deletion, a reaction or changed flags, of this or any other message. */
  Line changed(ChatEvent change) {
    boolean isMeant = isMessage(change.id());
    return switch (change.type()) {
      case MESSAGE_EDIT ->
          isMeant && !isTakenBack() ? edited(change) : quoting(change.id(), change.text());
      case MESSAGE_DELETE ->
          (isMeant ? takenBack() : quoting(change.id(), "")).afterDeletion(change);
      case MESSAGE_CHANGE -> isMeant ? details(details.flagged(change.details().flags())) : this;
      case REACTION_ADD, REACTION_DELETE ->
          isMeant
              ? details(
                  details.reacted(
                      change.user(), change.text(), change.type() == ChatEvent.Type.REACTION_ADD))
              : this;
      case CHAT, ROOM_ADD, ROOM_DELETE, ROOM_TOPIC, ROOM_CHANGE -> this;
    };
  }

  /** Deleting a root stops its page, and the event may have no summary that says so. */
  private Line afterDeletion(ChatEvent deletion) {
    UnaryOperator<ThreadSummary> next =
        old -> deletion.summary().map(old::updatedBy).orElseGet(old::withoutOpenPage);
    if (root().isEmpty()) {
      return isMessage(deletion.id()) ? summary(next.apply(summary())) : this;
    }
    return root()
        .filter(root -> root.id().equals(deletion.id()))
        .map(
            root ->
                new ThreadRoot(
                    root.id(), root.index(), root.user(), "", next.apply(root.summary())))
        .map(root -> details(details.in(Threading.replyTo(root))))
        .orElse(this);
  }

  /** Replaces the text of another message, where this one shows it as a quote or as its root. */
  private Line quoting(String other, String now) {
    MessageDetails quoted = details.quoting(other, now);
    return details(
        root()
            .filter(root -> root.id().equals(other))
            .map(root -> new ThreadRoot(other, root.index(), root.user(), now, root.summary()))
            .map(root -> quoted.in(Threading.replyTo(root)))
            .orElse(quoted));
  }

  /** Returns this reply with a newer summary of its thread, if its alert or page has changed. */
  Line afterAlert(String rootId, ThreadSummary next) {
    return root()
        .filter(root -> root.id().equals(rootId) && root.summary().version() < next.version())
        .filter(
            root ->
                !root.summary().state().equals(next.state())
                    || !root.summary().page().equals(next.page()))
        .map(root -> new ThreadRoot(rootId, root.index(), root.user(), root.text(), next))
        .map(root -> details(details.in(Threading.replyTo(root))))
        .orElse(this);
  }

  /**
   * Returns the present state of the alert that this message begins or replies to. Once its root is
   * deleted, the alert goes on in another thread.
   */
  public Optional<ThreadSummary.State> alertState() {
    if (root().isPresent()) {
      return root().filter(root -> !root.text().isEmpty()).flatMap(root -> root.summary().state());
    }
    return summary().state().filter(state -> !isTakenBack());
  }

  /** Returns the root of the thread, if this is a reply. */
  public Optional<ThreadRoot> root() {
    return details.threading().root();
  }

  /** Returns whether this is a reply that stays out of its conversation's messages. */
  public boolean isOnlyInThread() {
    return root().isPresent() && !details.is(MessageDetails.ALSO_IN_ROOM);
  }

  /** Returns the summary of the thread that this message has started. */
  public ThreadSummary summary() {
    return details.threading().summary().orElse(ThreadSummary.NONE);
  }

  Line summary(ThreadSummary next) {
    return next.equals(summary()) ? this : details(details.in(Threading.rootWith(next)));
  }

  Line flagged(String flag, boolean is) {
    return details.is(flag) == is ? this : details(details.flagged(Map.of(flag, is)));
  }

  /** Returns whether the reader can choose it: a message, or the deleted root of a thread. */
  public boolean isChoosable() {
    return isSaid() && (!isTakenBack() || summary().replies() > 0);
  }

  private Line edited(ChatEvent edit) {
    return text(edit.text()).details(details.afterEdit(edit.details().mentions()));
  }

  public Line text(String next) {
    return new Line(index, at, kind, user, next, id, details);
  }

  /** Returns why this message reaches the reader, if it does. */
  public Optional<Cause> cause() {
    return details.mentions().cause();
  }

  public Line details(MessageDetails next) {
    // The plain chat recognizes the notices that it has printed by their identity.
    return next == details ? this : new Line(index, at, kind, user, text, id, next);
  }

  /** Returns this message as others quote it. */
  public MessageDetails.Quote quoted() {
    return new MessageDetails.Quote(id, user, text);
  }
}

package dchat.webhook;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.NamedThread;
import dchat.chat.command.NamedThread.State;
import dchat.chat.command.WebhookCommand.PostByHook.Beyond;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.service.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * The fields with which a sender names a thread, in JSON, a form or the URL. A missing field is
 * empty.
 *
 * @param key a name that the sender has chosen
 * @param ts Slack's field: the id of a message, or else a key
 * @param alerts present for a group of alerts
 * @param broadcast whether a reply appears in the room, too
 */
record ThreadFields(
    String key, String ts, String state, Optional<Group> alerts, boolean broadcast) {
  static final String KEY = "thread_key";
  static final String TS = "thread_ts";
  static final String STATE = "state";
  static final String BROADCAST = "reply_broadcast";

  /**
   * A group of alerts from Alertmanager or Grafana.
   *
   * @param firing see {@link NamedThread#alerts}
   * @param truncated how many others may be firing
   * @param isWatchdog whether it has only the alert that always fires, to show that its sender
   *     works
   */
  record Group(List<String> firing, int truncated, boolean isWatchdog) {}

  static final ThreadFields NONE = of(name -> "");

  /**
   * @param field returns the value of the field with a name
   */
  static ThreadFields of(UnaryOperator<String> field) {
    return new ThreadFields(
        field.apply(KEY).strip(),
        field.apply(TS).strip(),
        field.apply(STATE).strip(),
        Optional.empty(),
        List.of("true", "True", "1").contains(field.apply(BROADCAST).strip()));
  }

  /** Ignores other parameters, because some senders add their own. */
  static ThreadFields inUrl(Uri url) {
    try {
      Query query = url.query();
      return of(name -> query.getOrElse(name, ""));
    } catch (IllegalUriException e) {
      throw ProblemType.BAD_REQUEST.exception("The query can't be read.");
    }
  }

  static Optional<State> state(String word) {
    return Stream.of(State.values())
        .filter(state -> state.name().equalsIgnoreCase(word.strip()))
        .findAny();
  }

  /**
   * Fills in what is missing here. Without a name beside it, an unknown state is another field of
   * that name, which many senders have.
   */
  ThreadFields or(ThreadFields other) {
    ThreadFields named = isNamed() ? this : other;
    boolean hasState = isNamed() ? !state.isEmpty() : state(state).isPresent();
    return new ThreadFields(
        named.key, named.ts, hasState ? state : other.state, alerts, broadcast || other.broadcast);
  }

  /** Returns what the command needs besides the thread. */
  Beyond beyond(List<String> omittedGroups) {
    return new Beyond(
        !isNamed() && state(state).equals(Optional.of(State.RESOLVED)),
        alerts.map(Group::truncated).orElse(0),
        omittedGroups);
  }

  /** Returns a text that differs between names and states; empty if both are missing. */
  String identity() {
    return isNamed() || !state.isEmpty() ? String.join("\n", "", key, ts, state) : "";
  }

  private boolean isNamed() {
    return !key.isEmpty() || !ts.isEmpty();
  }

  /**
   * Returns the thread for the command. Only a hash of the name is stored, so it may be any text.
   *
   * @throws dchat.http.message.ProblemException if the state is unknown
   */
  Optional<NamedThread> named() {
    if (!isNamed()) {
      return Optional.empty();
    }
    if (!state.isEmpty() && state(state).isEmpty()) {
      throw Problem.ofField(ProblemType.BAD_REQUEST, STATE, "state must be firing or resolved.")
          .asException();
    }
    return Optional.of(
        new NamedThread(
            Tokens.hash(key.isEmpty() ? ts : key),
            Optional.of(ts).filter(ChatSyntax::isId),
            state(state),
            alerts.map(Group::firing).orElse(List.of()),
            broadcast));
  }
}

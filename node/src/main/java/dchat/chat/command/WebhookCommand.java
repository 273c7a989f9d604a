package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/** Commands for incoming and outgoing webhooks. */
public sealed interface WebhookCommand extends LogCommand {

  /**
   * Creates a webhook, with which a program can post messages in one room.
   *
   * @param id the request's id; a repetition replaces the token, because the client may never have
   *     received it
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param target the program that gets messages of the room, if any
   * @param alarm whom it pages and what it expects, if there is no target
   */
  @Stored(name = "add_hook", format = 7)
  record AddHook(
      Origin origin,
      String id,
      String name,
      String room,
      String tokenHash,
      @JsonInclude(NON_EMPTY) Optional<Target> target,
      @JsonInclude(NON_EMPTY) Optional<AlarmChange> alarm)
      implements WebhookCommand, ByModerator {

    /**
     * A program that gets the messages that begin with a word.
     *
     * @param url the program's address
     */
    public record Target(String url, String word) {}

    /** Creates a webhook without an alarm. */
    public AddHook(
        Origin origin,
        String id,
        String name,
        String room,
        String tokenHash,
        Optional<Target> target) {
      this(origin, id, name, room, tokenHash, target, Optional.empty());
    }

    /** Creates a webhook without a target. */
    public AddHook(Origin origin, String id, String name, String room, String tokenHash) {
      this(origin, id, name, room, tokenHash, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a name isn't valid, or the target's word is empty
     */
    public AddHook {
      if (!ChatSyntax.isName(name) || !ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("the name of the webhook or the room isn't valid");
      }
      // Most webhooks have no target, and then their encoding has no such field.
      target = Optional.ofNullable(target).flatMap(given -> given);
      alarm = Optional.ofNullable(alarm).flatMap(given -> given);
      if (target.isPresent() && alarm.isPresent()) {
        throw new IllegalArgumentException("an outgoing webhook has no alarm");
      }
      if (target.filter(program -> program.word().isEmpty()).isPresent()) {
        throw new IllegalArgumentException("the word is empty");
      }
    }
  }

  /**
   * New settings of an incoming webhook. Empty ones stay unchanged.
   *
   * @param pages the group that each of its messages calls; an empty text for none
   * @param expectSeconds the longest time between two signs of life; 0 if it expects none
   */
  record AlarmChange(Optional<String> pages, Optional<Long> expectSeconds) {
    public static final long MIN_SECONDS = 10;
    public static final long MAX_SECONDS = 400 * 86_400;

    /** Refuses an invalid name, and an interval outside the limits. */
    public AlarmChange {
      if (pages.filter(name -> !name.isEmpty() && !ChatSyntax.isName(name)).isPresent()
          || expectSeconds
              .filter(s -> s != 0 && (s < MIN_SECONDS || s > MAX_SECONDS))
              .isPresent()) {
        throw new IllegalArgumentException("the group or the interval isn't valid");
      }
    }
  }

  /** Changes whom an incoming webhook pages, and how often it expects a request. */
  @Stored(name = "set_hook_alarm", format = LogCommand.RULES_OF_0_12_0)
  record SetHookAlarm(Origin origin, String name, AlarmChange change)
      implements WebhookCommand, ByModerator {}

  /** Records that the sender of a webhook is alive, and resolves its alarm. */
  @Stored(name = "sign_of_life", format = LogCommand.RULES_OF_0_12_0)
  record SignOfLife(String tokenHash) implements WebhookCommand, ByNode {}

  /** Raises a webhook's alarm, if its interval has passed at this entry's time. */
  @Stored(name = "check_silence", format = LogCommand.RULES_OF_0_12_0)
  record CheckSilence(String name) implements WebhookCommand, ByNode {}

  /** Replaces the token of a webhook. The old one ends. */
  @Stored(name = "renew_hook", format = 7)
  record RenewHook(Origin origin, String name, String tokenHash)
      implements WebhookCommand, ByModerator {}

  /** Decides whether messages of limited accounts reach the program of an outgoing webhook. */
  @Stored(name = "allow_limited_calls", format = LogCommand.RULES_OF_0_12_0)
  record AllowLimitedCalls(Origin origin, String name, boolean allowed)
      implements WebhookCommand, ByModerator {}

  /** Deletes a webhook. Its messages stay. */
  @Stored(name = "remove_hook", format = 7)
  record RemoveHook(Origin origin, String name) implements WebhookCommand, ByModerator {}

  /**
   * Posts a message of a program that knows the token of a webhook.
   *
   * @param id the message's id
   * @param user the author that the program wants; ignored if the name belongs to somebody
   * @param delivery distinguishes repetitions of this message from others
   * @param arrival where the request has arrived; earlier versions don't say
   * @param file the id of a file with the whole text, see {@link AddHookFilePart}
   * @param thread the thread that the sender names, if any
   * @param beyond present only if there is something, because 0.11.0 can't read it
   */
  @Stored(name = "post_by_hook", format = 7)
  record PostByHook(
      String tokenHash,
      String id,
      Optional<String> user,
      String text,
      Delivery delivery,
      @JsonInclude(NON_EMPTY) Optional<Arrival> arrival,
      @JsonInclude(NON_EMPTY) Optional<String> file,
      @JsonInclude(NON_EMPTY) Optional<NamedThread> thread,
      @JsonInclude(NON_EMPTY) Optional<Beyond> beyond)
      implements WebhookCommand, ByNode {

    /**
     * What matters for pages, but is neither in the text nor in the thread.
     *
     * @param resolved whether a message without a thread has that state
     * @param truncated how many alerts of its group are left out
     * @param groups those that only the omitted part of its text mentions
     */
    public record Beyond(boolean resolved, int truncated, List<String> groups) {
      public static final Beyond NOTHING = new Beyond(false, 0, List.of());

      /** Refuses a negative number, and more names than there can be groups. */
      public Beyond {
        groups = List.copyOf(groups);
        if (truncated < 0 || groups.size() > PeopleCommand.MAX_GROUPS) {
          throw new IllegalArgumentException("the alerts or the groups aren't valid");
        }
      }
    }

    /** Creates a command that has nothing beyond its text and its thread. */
    public PostByHook(
        String tokenHash,
        String id,
        Optional<String> user,
        String text,
        Delivery delivery,
        Optional<Arrival> arrival,
        Optional<String> file,
        Optional<NamedThread> thread) {
      this(tokenHash, id, user, text, delivery, arrival, file, thread, Optional.empty());
    }

    /**
     * What a program reports with a message.
     *
     * @param content a hash; the same for repetitions
     * @param subject what it is about, as far as that is known
     * @param state empty, or a word that changes when the subject breaks or recovers
     */
    public record Delivery(String content, String subject, String state) {
      /** Returns a delivery without a subject. */
      public static Delivery of(String content) {
        return of(content, "");
      }

      /**
       * Returns a delivery that any other content with this subject supersedes. Only 0.3.0 proposes
       * other kinds.
       */
      public static Delivery of(String content, String subject) {
        return new Delivery(content, subject, content);
      }
    }

    /**
     * What recognizes a copy that was sent to the URL of another node.
     *
     * @param host a hash of the URL's host and port
     * @param group a hash; the sender keeps the order of messages with the same one
     */
    public record Arrival(String host, String group) {
      /** Begins the group of messages that say when their alerts have started. */
      public static final String ALERTS = "alerts ";

      /** Returns the arrival of a message from Alertmanager or Grafana. */
      public static Arrival ofAlerts(String host, String group) {
        return new Arrival(host, ALERTS + group);
      }
    }

    /** Creates the command of earlier versions. */
    public PostByHook(
        String tokenHash, String id, Optional<String> user, String text, Delivery delivery) {
      this(
          tokenHash,
          id,
          user,
          text,
          delivery,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public PostByHook {
      // Earlier versions don't write these fields.
      arrival = Optional.ofNullable(arrival).flatMap(given -> given);
      file = Optional.ofNullable(file).flatMap(given -> given);
      thread = Optional.ofNullable(thread).flatMap(given -> given);
      beyond =
          Optional.ofNullable(beyond)
              .flatMap(given -> given)
              .filter(given -> !given.equals(Beyond.NOTHING));
      if (!ChatSyntax.isId(id) || !user.map(ChatSyntax::isName).orElse(true)) {
        throw new IllegalArgumentException("id or user isn't valid");
      }
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
    }

    @Override
    public String text() {
      return text;
    }

    public PostByHook withFile(Optional<String> stored) {
      return new PostByHook(tokenHash, id, user, text, delivery, arrival, stored, thread, beyond);
    }

    boolean needsRulesOf0120() {
      return beyond.isPresent()
          || thread
              .filter(named -> named.alerts().size() > NamedThread.MAX_ALERTS_BEFORE)
              .isPresent();
    }

    /** Returns whether 0.3.0 can read this command. */
    boolean isKnownBefore() {
      return arrival.isEmpty() && file.isEmpty() && thread.isEmpty();
    }
  }

  /**
   * Stores a part of the file with the whole text of a webhook's long message.
   *
   * @param number of the part, from 0
   */
  @Stored(name = "add_hook_file_part", format = 8)
  record AddHookFilePart(String tokenHash, SharedFile file, long number, byte[] bytes)
      implements WebhookCommand, ByNode {
    /** The owner of these files. No account has this id, and guests have 0. */
    public static final long ACCOUNT = -1;

    /**
     * @throws IllegalArgumentException if the file has no such part
     */
    public AddHookFilePart {
      if (bytes.length == 0 || bytes.length != file.bytesIn(number)) {
        throw new IllegalArgumentException("the bytes aren't this part of the file");
      }
    }
  }

  /**
   * Posts the answer of a program to a message that a webhook has sent to it.
   *
   * @param hook the webhook's name
   * @param message the log index of the message
   * @param id the answer's id
   * @param text the answer; empty to post nothing
   * @param failed whether the text only says why there is no answer
   */
  @Stored(name = "end_hook_call", format = 7)
  record EndHookCall(String hook, long message, String id, String text, boolean failed)
      implements WebhookCommand, ByNode {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public EndHookCall {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException(
            "the id isn't valid, or the text has forbidden characters");
      }
    }

    @Override
    public String text() {
      return text;
    }
  }
}

package dchat.client.tui.model;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.input.Secret;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * An effect that {@code Update} requests outside of the model. Results come back as {@link Msg}.
 */
public sealed interface Cmd {
  /** Sends a command to the cluster. Ends in exactly one {@link Msg.Answered}. */
  record Send(Command command) implements Cmd {}

  /** Stops sending a command. Its {@link Msg.Answered} still follows. */
  record Withdraw(String id) implements Cmd {}

  /** Asks all nodes for the cluster's state. */
  record Poll() implements Cmd {}

  /** Asks only the node that serves the stream. */
  record PollHome() implements Cmd {}

  /**
   * Signs in, after setting a new password if there is one. Ends in exactly one {@link
   * Msg.SignInEnded}.
   *
   * @param enrolment if the password is a new one
   * @param key identifies repetitions of the same attempt
   */
  record SignIn(
      String name, Secret password, boolean takeover, Optional<Enrolment> enrolment, String key)
      implements Cmd {}

  /** Allows sending passwords over unencrypted connections. */
  record AllowUnencrypted() implements Cmd {}

  /** Switches to this session, or to none, and reads everything again. */
  record Use(String name, Optional<Session> session) implements Cmd {}

  /** Deletes the stored session of a chat that no longer exists. */
  record Forget(Session session) implements Cmd {}

  /** Ends the session. Has no result. */
  record SignOut(Session session) implements Cmd {}

  /** Changes the password. Ends in exactly one {@link Msg.AccountChanged}. */
  record ChangePassword(Session session, Secret old, Secret fresh, String key) implements Cmd {}

  /** Deletes the account. Ends in exactly one {@link Msg.AccountChanged}. */
  record DeleteAccount(Session session, Secret password) implements Cmd {}

  /** Notifies the others in a conversation that the reader is typing. Has no result. */
  record ReportTyping(String user, Place place) implements Cmd {}

  /** Stores one of the reader's settings. */
  record KeepSetting(String name, String value) implements Cmd {}

  /**
   * Adds a conversation to one of the reader's lists, or removes it.
   *
   * @param list {@code muted} or {@code closed}
   */
  record KeepName(String list, ConversationId conversation, boolean isIn) implements Cmd {}

  /** Disconnects from the current node and connects to the given or the next one. */
  record Reconnect(Optional<URI> node) implements Cmd {}

  /** Lets the stream carry these rooms besides those that the reader has joined. */
  record Visit(Set<ConversationId> rooms) implements Cmd {}

  /**
   * Sends a request whose answer changes the model. Ends in exactly one {@link Msg.Replied}.
   *
   * @param then applies the outcome to the model of that moment
   */
  record Query<T>(Request<T> request, BiFunction<Model, Outcome<T>, Step> then) implements Cmd {
    /** Applies an outcome, and on top of it the events that have arrived since the request. */
    public interface Replay<T> {
      Step apply(Model model, Outcome<T> outcome, List<ChatEvent> later);
    }

    /** Returns a query whose answer is dropped if somebody else has taken the seat meanwhile. */
    public static <T> Query<T> of(
        Model asking, Request<T> request, BiFunction<Model, Outcome<T>, Step> then) {
      Optional<String> me = asking.me();
      return new Query<>(
          request,
          (model, outcome) -> model.me().equals(me) ? then.apply(model, outcome) : Step.of(model));
    }

    public static <T> Query<T> of(
        Model asking, Call<T> call, BiFunction<Model, Outcome<T>, Step> then) {
      return of(asking, new Request.Api<>(call), then);
    }

    /**
     * Returns a query that the event stream may overtake. Its answer reflects at least the events
     * that the client had when it asked. It may reflect later ones, too, so replaying must be
     * idempotent. If those events aren't known any more, the request is repeated.
     */
    public static <T> Query<T> replaying(Model asking, Request<T> request, Replay<T> then) {
      long asked = asking.chat().lastIndex();
      return new Query<>(
          request,
          (model, outcome) ->
              model
                  .chat()
                  .recent()
                  .after(asked)
                  .map(later -> then.apply(model, outcome, later))
                  .orElseGet(() -> Step.of(model, replaying(model, request, then))));
    }

    public Msg.Replied replied(Outcome<T> outcome) {
      return new Msg.Replied(request, outcome, model -> then.apply(model, outcome));
    }
  }

  /** Reads the whole state of the chat again. */
  record StartOver() implements Cmd {}

  /** Loads the stored messages of that name. Ends in one {@link Msg.Recalled}, at once. */
  record Recall(String name) implements Cmd {}

  /** Stores the reader's name. */
  record Remember(String name) implements Cmd {}

  record Bell() implements Cmd {}

  /**
   * Shows a notification on the desktop.
   *
   * @param command the reader's own command for that
   */
  record Notify(String title, String text, Optional<String> command) implements Cmd {}

  /**
   * Sends files. Ends in {@link Msg.Uploaded} or {@link Msg.NotUploaded}, unless it is withdrawn.
   *
   * @param id of their message
   * @param typed the names as the reader has written them
   */
  record Upload(String id, String typed) implements Cmd {}

  /** Completes the name of a local file. Ends in exactly one {@link Msg.PathsFound}. */
  record FindPaths(String before, String typed) implements Cmd {}

  /** Sends a text as a file, in the same way. */
  record UploadText(String id, String text) implements Cmd {}

  /**
   * Saves files. Ends in exactly one {@link Msg.Ended}.
   *
   * @param open whether to open them, too
   * @param folder the reader's choice
   */
  record Save(List<SharedFile> files, boolean open, Optional<String> folder) implements Cmd {
    public Save {
      files = List.copyOf(files);
    }
  }

  /** Opens a web address. */
  record Open(String url) implements Cmd {}

  /**
   * Shows a message's link, and puts it on the clipboard if there is a screen. Ends in {@link
   * Msg.Ended}.
   */
  record CopyLink(long index) implements Cmd {}

  /** Puts a text on the clipboard if there is a screen. */
  record Copy(String text) implements Cmd {}

  /** Puts a text on the clipboard if there is a screen, without showing it. */
  record CopySecret(Secret secret) implements Cmd {}

  /** Draws the whole screen again. */
  record Redraw() implements Cmd {}

  /** Shows a link and a code, and waits. Ends in {@link Msg.CodeEnded}, unless it is given up. */
  record ShowCode() implements Cmd {}

  /** Runs a command of the surrounding program. */
  record Extra(String name, String arguments) implements Cmd {
    /** Asks for an account with the name in the arguments. */
    public static final String JOIN = "join";
  }

  /** Opens a draft in the user's editor. Ends in {@link Msg.Edited} or {@link Msg.NotEdited}. */
  record Edit(LentDraft draft) implements Cmd {}

  /** Returns to the shell until it continues this program. */
  record Suspend() implements Cmd {}

  record Quit() implements Cmd {}
}

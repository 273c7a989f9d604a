package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.AccountCalls.Account;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.text.AccountText;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Presence;
import dchat.client.tui.model.Quotes;
import dchat.client.tui.model.Renames;
import dchat.client.tui.model.Reports;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.model.Typing;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.view.RoomsPane;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.View;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Computes the next model and the commands to run from each message. Has no side effects: even new
 * ids are passed in.
 */
public final class Update {
  private final Keys keys;
  private final Timeline timeline;
  private final ReadingPosition position;
  private final Scrolling scrolling;
  private final boolean asksForPasswords;
  private final boolean isTyped;

  /**
   * @param view the layout, for scrolling
   * @param newId returns a new command id, a UUID, at each call
   * @param asksForPasswords whether someone can enter one when a session has ended
   */
  public Update(View view, Supplier<String> newId, boolean asksForPasswords) {
    this(view, newId, asksForPasswords, true, true, true);
  }

  /**
   * Creates the update of the plain chat.
   *
   * @param isWatched whether anybody sees the screen; otherwise nothing on it counts as read
   * @param isTyped whether a person writes the input; a pipe's text is posted without a question
   */
  public static Update plain(
      View view,
      Supplier<String> newId,
      boolean asksForPasswords,
      boolean isWatched,
      boolean isTyped) {
    return new Update(view, newId, asksForPasswords, isWatched, isTyped, false);
  }

  private Update(
      View view,
      Supplier<String> newId,
      boolean asksForPasswords,
      boolean isWatched,
      boolean isTyped,
      boolean hasScreen) {
    this.timeline = view.timeline();
    this.asksForPasswords = asksForPasswords;
    this.isTyped = isTyped;
    Picker picker = new Picker(timeline, newId, hasScreen);
    this.scrolling = new Scrolling(timeline, picker);
    this.position = new ReadingPosition(timeline, scrolling, isWatched, hasScreen);
    this.keys =
        new Keys(
            timeline,
            new SlashCommands(newId, picker),
            new SigningIn(newId),
            picker,
            newId,
            isTyped);
  }

  public Step apply(Model model, Msg msg) {
    boolean isKey = msg instanceof Msg.Pressed || msg instanceof Msg.Pasted;
    Step step =
        (isKey ? attend(model, model.ui().gaze().hasFocus()) : Step.of(model))
            .then(m -> react(m, msg))
            .then(m -> isTyped ? Step.of(m) : Actions.goOnInScript(m))
            .then(after -> Step.of(Transient.sweep(model, after)))
            .then(m -> Step.of(asksForPasswords ? SigningIn.askWhenDue(m) : m))
            .then(m -> Step.of(Audiences.askWhenDue(m)))
            .then(OwnRooms::visit)
            .then(after -> position.update(model, after))
            .then(Marks::update)
            .then(Badges::update)
            .then(PageWatch::update)
            .then(after -> AwayNotes.follow(model, after))
            .then(after -> Step.of(RoomsPane.follow(model, after, msg)))
            .then(after -> Typing.report(model, after))
            .then(after -> Preferences.keepList(model, after));
    for (Pane pane : step.model().chat().panes().all()) {
      step = step.then(m -> scrolling.load(m, pane.place()));
    }
    // A busy room shouldn't cost another layout for each message.
    return msg instanceof Msg.Streamed(StreamEvent.Happened(ChatEvent event))
            && Quotes.linksIn(Line.of(event)).isEmpty()
        ? step
        : step.then(m -> QuoteLookup.update(m, timeline));
  }

  private Step attend(Model model, boolean hasFocus) {
    return position
        .attend(model, hasFocus)
        .then(m -> Step.of(Notifications.cancelSeen(m, timeline)));
  }

  private Step react(Model model, Msg msg) {
    return switch (msg) {
      case Msg.Pressed(Key key) -> keys.press(model, key);
      case Msg.Pasted(String text) -> Pasting.paste(model, text);
      case Msg.Focused(boolean here, boolean isReliable) ->
          here ? attend(model, isReliable) : Step.of(model.ui(model.ui().gaze(Gaze.AWAY)));
      case Msg.Edited(LentDraft draft, String text) ->
          Step.of(draft.returned(Moves.touched(model), text));
      case Msg.NotEdited(String reason) -> Step.of(model.hint(reason + "; the draft is unchanged"));
      case Msg.Drawn() -> Step.of(Seen.drawn(model));
      case Msg.Resized(int columns, int rows) -> Step.of(scrolling.resize(model, columns, rows));
      case Msg.Tick(Instant now) -> onTick(Notifications.cancelSeen(model, timeline), now);
      case Msg.Streamed(StreamEvent event) -> onStream(model, event);
      case Msg.ServedBy(String chat) -> onServed(model, chat);
      case Msg.Answered answered -> Outgoing.onAnswer(model, answered);
      case Msg.Waiting waiting -> Outgoing.onWaiting(model, waiting);
      case Msg.Uploading progress -> Step.of(Attachments.onProgress(model, progress));
      case Msg.Uploaded uploaded -> Attachments.onUploaded(model, uploaded);
      case Msg.PathsFound found -> Step.of(Attachments.onPaths(model, found));
      case Msg.Ended e -> Step.of(model);
      case Msg.NotUploaded(String id, String reason) -> Attachments.onFailed(model, id, reason);
      case Msg.Polled(Survey survey) -> onPolled(model, survey);
      case Msg.HomePolled(Survey survey) -> onHomePolled(model, survey);
      case Msg.Recalled recalled -> Outgoing.onRecalled(model, recalled);
      case Msg.Keeping(Optional<String> reason) -> Step.of(Outgoing.onKeeping(model, reason));
      case Msg.SignInEnded ended -> SigningIn.onEnded(model, ended).then(Outgoing::pump);
      case Msg.CodeEnded ended -> Pairing.onEnded(model, ended.outcome()).then(Outgoing::pump);
      case Msg.Exposed exposed ->
          SigningIn.checked(model, false, m -> Step.of(SigningIn.onExposed(m, exposed)));
      case Msg.AccountChanged changed -> SigningIn.onAccountChanged(model, changed);
      case Msg.Replied replied -> replied.next().apply(model);
      case Msg.PeopleCame(ActivePeople people) ->
          Step.of(model.chat(model.chat().presence(model.chat().presence().with(people))));
      case Msg.Told(String text, boolean bad) ->
          Step.of(bad ? model.error(text).link(model.link().notStarted()) : model.note(text));
      case Msg.BoardChanged changed -> Step.of(model.board(changed.board()));
      case Msg.Closed() -> Step.of(model, new Cmd.Quit());
    };
  }

  /** Returns whether {@link Msg.Drawn} has to follow the next frame. */
  public static boolean awaitsFrame(Model model) {
    return Seen.drawn(model) != model;
  }

  /** Returns how soon the next tick is needed: rarely for the clock, often during an election. */
  public static Duration untilTick(Model model) {
    boolean waits = model.outbox().waiting() > 0 && model.identity().maySend();
    boolean calm = model.link().health() == Link.Health.LIVE && !waits;
    return Duration.ofMillis(calm && !model.chat().attention().refresh().stale() ? 1_000 : 100);
  }

  private Step onTick(Model model, Instant now) {
    Model later = SessionEnd.warnWhenDue(model.now(now));
    for (Pane pane : model.chat().panes().all()) {
      later = later.change(pane.place(), state -> state.loaded(Lines::wantingAgain));
    }
    if (isOver(model, now, Link.LONG_ELECTION) && !(model.identity() instanceof Identity.Joining)) {
      later =
          Transient.NO_LEADER.show(
              later, "no leader for 3 s; your messages wait here and are sent automatically");
    }
    Step step = Outgoing.pump(ReadingPosition.markMissed(later)).then(Notifications::onTick);
    if (isDue(model, now, SessionEnd.BAN_PAUSE)
        && model.identity().locked().equals(Optional.of(Identity.Why.GUEST_BANNED))) {
      step = step.then(m -> Step.of(m, new Cmd.Reconnect(Optional.empty())));
    }
    if (model.link().isConnected() && isDue(model, now, Link.RETRY)) {
      step = step.then(RoomLookup::retry).then(People::retry).then(Lists::retry);
      step = model.ui().role().hasFailed() ? step.then(Update::readRole) : step;
    }
    Optional<Cmd> poll = later.link().duePoll(now, later.pane().mode() instanceof Mode.ClusterView);
    if (poll.isEmpty()) {
      return step;
    }
    return step.then(m -> Step.of(m.link(m.link().polled(now)), poll.get()));
  }

  /** Returns whether a new period has begun since the last tick. */
  private static boolean isDue(Model model, Instant now, Duration period) {
    long seconds = period.toSeconds();
    return now.getEpochSecond() / seconds != model.now().getEpochSecond() / seconds;
  }

  /**
   * Returns whether the time without a leader passed {@code limit} between the last tick and {@code
   * now}.
   */
  private static boolean isOver(Model model, Instant now, Duration limit) {
    return model.link().leaderless(model.now()).compareTo(limit) <= 0
        && model.link().leaderless(now).compareTo(limit) > 0;
  }

  private Step onStream(Model model, StreamEvent event) {
    return switch (event) {
      case StreamEvent.Connecting c -> Step.of(model.link(model.link().trying(model.now())));
      case StreamEvent.Live(URI node, boolean isComplete) -> onLive(model, isComplete);
      case StreamEvent.Offline(List<StreamEvent.Failure> failures, Duration retryIn) ->
          Step.of(model.link(model.link().offline(failures, retryIn, model.now())));
      case StreamEvent.Heartbeat beat -> onHeartbeat(model, beat);
      case StreamEvent.OtherChat o -> onOtherChat(model);
      case StreamEvent.Snapshot snapshot ->
          onSnapshot(Renames.follow(model, snapshot.rooms()), snapshot);
      case StreamEvent.Happened(ChatEvent happened) -> Events.apply(model, happened, timeline);
      case StreamEvent.Typing(String user, ConversationId conversation, Optional<String> thread) ->
          Step.of(onTyping(model, user, new Place(conversation, thread)));
      case StreamEvent.PeopleChanged(boolean authors) ->
          (authors ? Forgetting.onAuthorsChanged(model) : Step.of(model))
              .then(People::read)
              .then(Posting::recheck);
      case StreamEvent.Erased erased -> Forgetting.onErased(model, erased);
      case StreamEvent.ReportsChanged(boolean added) ->
          Step.of(added ? model.note("a message was reported: /reports shows it") : model);
      case StreamEvent.RoomChanged(ConversationId room) ->
          Lists.reload(Badges.stale(model), Source.Saved.class)
              .then(m -> RoomLookup.check(m, Stream.of(room).filter(m.chat()::has)));
      case StreamEvent.RoleChanged(String role) ->
          // The answer says what the role is good for.
          Actions.ask(
                  model.note("your role is now: " + role),
                  new ApiAction<>(AccountCalls.me(), AccountText::welcome))
              .then(Update::readRole)
              .then(Posting::recheck);
      case StreamEvent.Read read -> Step.of(Badges.onRead(model, read));
      case StreamEvent.PreferencesChanged(long index) ->
          // Another event with the same index may follow.
          Lists.reload(
              PageWatch.staleIfPaged(Badges.stale(model.chat(model.chat().passed(index - 1)))),
              Source.Saved.class);
      case StreamEvent.Reminded(long index, long message) ->
          Reminders.onDue(Badges.stale(model.chat(model.chat().passed(index))), message);
      case StreamEvent.SessionOver over -> SessionEnd.onSessionOver(model, over);
    };
  }

  /** Looks for messages that were written for this chat while it had other addresses. */
  private static Step onServed(Model model, String chat) {
    boolean known = model.outbox().chat().equals(Optional.of(chat));
    Step served = Step.of(model.outbox(model.outbox().in(chat)));
    return known || model.me().isEmpty()
        ? served
        : served.then(m -> Step.of(m, new Cmd.Recall(m.me().get())));
  }

  private Step onLive(Model model, boolean isCompleteReplay) {
    boolean wasOffline = model.link().stage() == Link.Stage.OFFLINE;
    Model live =
        SessionEnd.admitted(
            model.link(model.link().live(model.now())).outbox(model.outbox().hurry()));
    // The last connection may have broken off between the events of one entry.
    Step step =
        Outgoing.pump(
                Badges.stale(wasOffline ? Transient.RECOVERY.show(live, "connected again") : live))
            .then(Attachments::resumeView);
    return isCompleteReplay && !wasOffline ? step : step.then(People::read);
  }

  /** Owners see more in the status line. The answer also says when the session expires. */
  private static Step readRole(Model model) {
    Model asking =
        model.ui(model.ui().role(model.ui().role().owner(model.ui().role().isOwner(), false)));
    return model.identity() instanceof Identity.Member
        ? Step.of(
            asking,
            Cmd.Query.of(
                model,
                AccountCalls.me(),
                (m, me) ->
                    onRole(
                        SessionEnd.onExpiry(model, m, me.answer().flatMap(Account::session)),
                        me.map(account -> "owner".equals(account.role())))))
        : Step.of(asking);
  }

  private static Step onRole(Model model, Outcome<Boolean> owns) {
    boolean hasFailed = owns instanceof Outcome.Failed && !(owns instanceof Outcome.Rejected);
    boolean isOwner = owns.answer().orElse(hasFailed && model.ui().role().isOwner());
    return Step.of(model.ui(model.ui().role(model.ui().role().owner(isOwner, hasFailed))));
  }

  private static Step onHeartbeat(Model model, StreamEvent.Heartbeat beat) {
    List<Cmd> catchUp =
        model.link().hasMissedMuch(beat, model.chat().lastIndex())
            ? List.of(new Cmd.StartOver())
            : List.of();
    boolean longWithout = model.link().leaderless(model.now()).compareTo(Link.LONG_ELECTION) > 0;
    Model heard = model.link(model.link().heard(beat, model.now()));
    if (longWithout && beat.leader().isPresent()) {
      heard =
          Transient.RECOVERY.show(
              heard,
              beat.leader().get()
                  + " leads now"
                  + (model.showsFigures() ? ", term " + beat.term() : ""));
    }
    return new Step(heard, catchUp).then(Outgoing::pump);
  }

  /**
   * Starts again with an empty state, because this is a different chat, in which the reader isn't
   * signed in yet.
   */
  private static Step onOtherChat(Model model) {
    Model other =
        model
            .chat(RoomChanges.afterMove(model.chat()))
            .identity(new Identity.Guest())
            .marks(Marks.START)
            .ui(model.ui().gaze(Gaze.AWAY))
            .outbox(model.outbox().heldBack(Outbox.OTHER_CHAT));
    Model settled = other.warning("a different chat runs here now; the previous one is gone");
    List<Cmd> commands = new ArrayList<>();
    model.identity().signedIn().ifPresent(session -> commands.add(new Cmd.Forget(session)));
    model.outbox().inFlight().forEach(flight -> commands.add(new Cmd.Withdraw(flight.id())));
    model.me().ifPresent(name -> commands.add(FoundNames.check(name)));
    return new Step(settled, commands);
  }

  private static Step onSnapshot(Model model, StreamEvent.Snapshot snapshot) {
    // Private rooms are only hidden while the reader isn't signed in.
    boolean seesAll = model.identity().maySend();
    Model after = model.chat(Reports.snapshot(model.chat(), snapshot, model.me(), seesAll));
    for (ChatEvent line : snapshot.lines()) {
      after = after.outbox(after.outbox().without(line.id()));
    }
    Chat chat = after.chat();
    after = Rooms.reopen(after, id -> chat.room(id).main().unread() > 0);
    Stream<ConversationId> unlisted =
        chat.ids().stream()
            .filter(id -> chat.room(id).isArchived() || chat.room(id).gone().isPresent());
    return RoomLookup.check(Rooms.settle(model, after, Optional.empty()), unlisted)
        .then(m -> Forgetting.recheck(model, m))
        .then(OwnRooms::moveToAccount)
        .then(Update::readRole)
        .then(EmailCommand::check)
        .then(Outgoing::pump);
  }

  private static Model onTyping(Model model, String user, Place place) {
    if (model.me().filter(user::equals).isPresent()) {
      return model;
    }
    Presence presence = model.chat().presence();
    return model.chat(
        model.chat().presence(presence.typing(presence.typing().with(place, user, model.now()))));
  }

  /** One node's report must not replace a complete survey that is on the screen. */
  private static Step onHomePolled(Model model, Survey survey) {
    if (!survey.hasLeader() || model.pane().mode() instanceof Mode.ClusterView) {
      return Step.of(model);
    }
    Model next = model.link(model.link().learned(survey));
    return next.link().health() == Link.Health.BEHIND
        ? Step.of(next, new Cmd.Poll())
        : Step.of(next);
  }

  private static Step onPolled(Model model, Survey survey) {
    Optional<URI> fresher = model.link().fresherNode(survey);
    List<Cmd> commands =
        fresher.isPresent() || model.link().shouldReconnect(survey, model.now())
            ? List.of(new Cmd.Reconnect(fresher))
            : List.of();
    return new Step(model.link(model.link().learned(survey)), commands);
  }
}

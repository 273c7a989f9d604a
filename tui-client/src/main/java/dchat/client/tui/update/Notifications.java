package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.QuietHours;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.text.Formats;
import dchat.client.text.TypedTime;
import dchat.client.tui.model.Alerts;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Settings;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import dchat.preview.Previews;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Decides which messages ring, and has the commands that change it. */
final class Notifications {
  /** The maximum length of a notification, in columns. */
  private static final int LONGEST_TEXT = 200;

  private static final int LONGEST_GROUP = 40;

  /** Older messages don't ring, for example after a laptop has slept. */
  private static final Duration YOUNG = Duration.ofMinutes(1);

  private static final Duration BETWEEN_RINGS = Duration.ofSeconds(1);

  private Notifications() {}

  /** Rings for an event if it should. It has been applied to {@code model} already. */
  static Step onEvent(Model before, Model model, ChatEvent event, Predicate<Model> isOnScreen) {
    // Being on call overrides every setting, and seeing a page doesn't answer it.
    if (event.pagesReader()) {
      Step rung = ring(model, "PAGE: ", event);
      // The room may not be listed, and a round doesn't show outside its thread.
      String hint = "you are paged in " + event.conversation().label() + ": /pages, /take";
      return rung.commands().isEmpty() ? rung : rung.then(m -> Step.of(m.warning(hint)));
    }
    // The demo's sample chat mentions the reader while the account is being set up.
    if (model.identity() instanceof Identity.Joining
        || !isWanted(before, event)
        || !isNews(before, event)) {
      return Step.of(model);
    }
    if (!isOnScreen.test(model)) {
      return announce(model, event);
    }
    List<Alerts.Delayed> delayed = new ArrayList<>(model.ui().alerts().delayed());
    delayed.add(new Alerts.Delayed(event, model.now().plus(Seen.GRACE)));
    boolean isSeen = event.index() <= Seen.drawn(model).ui().gaze().index();
    return Step.of(isSeen ? model : delaying(model, delayed));
  }

  /** Cancels the delayed notifications of the messages that the user sees. */
  static Model cancelSeen(Model model, Timeline timeline) {
    List<Alerts.Delayed> rest = new ArrayList<>(model.ui().alerts().delayed());
    return rest.removeIf(one -> Seen.includes(timeline, model, one.event()))
        ? delaying(model, rest)
        : model;
  }

  /** Sends the delayed notifications that are due. */
  static Step onTick(Model model) {
    List<Alerts.Delayed> all = model.ui().alerts().delayed();
    List<Alerts.Delayed> due =
        all.stream().takeWhile(one -> !one.due().isAfter(model.now())).toList();
    Step step =
        Step.of(due.isEmpty() ? model : delaying(model, all.subList(due.size(), all.size())));
    for (Alerts.Delayed one : due) {
      boolean isOff = model.listing().level(one.event().conversation()) == Level.NOTHING;
      step = !isOff && isNews(model, one.event()) ? step.then(m -> announce(m, one.event())) : step;
    }
    return step;
  }

  private static Model delaying(Model model, List<Alerts.Delayed> delayed) {
    return model.ui(model.ui().alerts(new Alerts(model.ui().alerts().rang(), delayed)));
  }

  private static Step announce(Model model, ChatEvent event) {
    return model.ui().settings().ringing() == Settings.Ringing.NONE
        ? offer(model)
        : ring(model, "", event);
  }

  private static boolean isWanted(Model model, ChatEvent event) {
    Optional<Conversation> room =
        Optional.of(event.conversation()).filter(model.chat()::has).map(model.chat()::room);
    boolean calls =
        switch (event.type()) {
          case CHAT -> event.cause().isPresent() || model.reader().isCalledBy(Line.of(event));
          case MESSAGE_EDIT ->
              event.cause().filter(cause -> cause != Cause.THREAD).isPresent()
                  && room.flatMap(known -> edited(known, event.id()))
                      .flatMap(Line::cause)
                      .filter(cause -> cause != Cause.THREAD)
                      .isEmpty();
          default -> event.cause().isPresent();
        };
    boolean isMessage =
        event.type() == ChatEvent.Type.CHAT
            && !event.isOnlyInThread()
            && room.map(Conversation::isJoined).orElse(true);
    return !model.reader().is(event.user())
        && !event.isTakenBack()
        && !event.details().is(MessageDetails.ROUND)
        && !(event.details().is(MessageDetails.PAGE_NOTICE) && event.isOnlyInThread())
        && switch (model.listing().level(event.conversation())) {
          case ALL -> calls || isMessage;
          case MENTIONS ->
              calls || isMessage && model.ui().settings().ringing() == Settings.Ringing.ALL;
          case MUTED -> calls;
          case NOTHING -> false;
        };
  }

  private static Optional<Line> edited(Conversation room, String id) {
    return room.main()
        .message(id)
        .or(
            () ->
                room.places().values().stream()
                    .flatMap(state -> state.message(id).stream())
                    .findFirst());
  }

  /**
   * Returns whether an event may draw attention: it is young, unread on all devices, and the reader
   * has neither a pause nor quiet hours.
   */
  private static boolean isNews(Model model, ChatEvent event) {
    ConversationId conversation = event.conversation();
    boolean young =
        model.link().isNew(event.index())
            || model.chat().presence().age(event.at(), model.now()).compareTo(YOUNG) < 0;
    // The marker of an empty room may be past the entry that has added the reader.
    boolean read =
        event.type() != ChatEvent.Type.ROOM_ADD
            && !event.isOnlyInThread()
            && model.chat().has(conversation)
            && model.chat().room(conversation).main().isMarked(event.index());

    return young
        && !read
        && model.chat().attention().pause(model.now()).isEmpty()
        && !isQuiet(model, conversation);
  }

  private static boolean isQuiet(Model model, ConversationId id) {
    QuietHours quiet = model.chat().attention().quietHours();
    OptionalLong permanentId =
        model.chat().has(id) ? model.chat().room(id).permanentId() : OptionalLong.empty();
    return quiet.include(model.now()) && !quiet.allow(id, permanentId);
  }

  /** The reader has chosen the time, so only a pause or a silent device keeps a reminder quiet. */
  static Step onReminder(Model model, ChatEvent message) {
    return model.chat().attention().pause(model.now()).isPresent()
            || model.ui().settings().ringing() == Settings.Ringing.NONE
        ? Step.of(model)
        : Step.of(model, new Cmd.Bell(), notification(model, "reminder: ", message));
  }

  /** Limits the bell to one a second, and notifications to one for each sender and conversation. */
  private static Step ring(Model model, String kind, ChatEvent event) {
    String source = kind + event.conversation().key() + "/" + event.user();
    Map<String, Instant> rang = new HashMap<>(model.ui().alerts().rang());
    rang.values().removeIf(at -> !at.plus(BETWEEN_RINGS).isAfter(model.now()));
    if (rang.putIfAbsent(source, model.now()) != null) {
      return Step.of(model);
    }
    Cmd notification = notification(model, kind, event);
    boolean rings = rang.putIfAbsent("bell", model.now()) == null;
    return new Step(
        model.ui(model.ui().alerts(new Alerts(rang, model.ui().alerts().delayed()))),
        rings ? List.of(new Cmd.Bell(), notification) : List.of(notification));
  }

  private static Cmd notification(Model model, String kind, ChatEvent event) {
    ConversationId id = event.conversation();
    String room =
        id.isDirect() && !id.isGroup() ? "" : DisplayNames.NONE.label(id, LONGEST_GROUP) + " ";
    String text =
        event.type() == ChatEvent.Type.ROOM_ADD
            ? event.deed()
            : Previews.of(
                event.text(),
                model.me().orElse(""),
                event.details().mentions().names(),
                event.cause().map(Cause::wireName).orElse(""));
    Optional<ThreadRoot> repeated = event.repeated();
    return new Cmd.Notify(
        kind
            + room
            + repeated.map(ThreadRoot::roundPrefix).orElse("")
            + model.chat().displayNames().of(repeated.map(ThreadRoot::user).orElse(event.user()))
            + (event.root().isPresent() && repeated.isEmpty() ? " in a thread" : ""),
        Grapheme.fit(Sanitizer.line(repeated.map(ThreadRoot::text).orElse(text)), LONGEST_TEXT),
        model.ui().settings().notifyCommand());
  }

  /** Says how to turn notifications on, at the first message that would have rung. */
  private static Step offer(Model model) {
    Settings settings = model.ui().settings();
    return settings.offered()
        ? Step.of(model)
        : Step.of(
            model
                .ui(model.ui().settings(settings.offered(true)))
                .note(
                    "a message for you has arrived, but notifications are off on this device; /set"
                        + " notify mentions turns them on"),
            new Cmd.KeepSetting("notify-offered", "true"));
  }

  /**
   * {@code /notify}: the level of this conversation. For guests, and with "none", this device's.
   */
  static Step level(Model model, String word) {
    if (!model.hasOwnRooms() || "none".equalsIgnoreCase(word)) {
      return Preferences.bell(model, word);
    }
    ConversationId id = model.chat().current();
    boolean isOff = model.ui().settings().ringing() == Settings.Ringing.NONE;
    Optional<Level> level = Level.named(word);
    if (level.isEmpty()) {
      String choices =
          "/notify takes all, mentions, muted or nothing; /set notify is for this device";
      return Step.of(
          word.isEmpty()
              ? model.note(
                  describe(id, model.listing().level(id))
                      + (isOff ? ", but this device is silent. " : ". ")
                      + choices)
              : model.error(choices));
    }
    return store(model, id, level.get())
        .then(m -> isOff && !level.get().isMuted() ? Preferences.bell(m, "mentions") : Step.of(m));
  }

  /** {@code /mute} and {@code /unmute} without a name, and {@code /ignore}. */
  static Step mute(Model model, ConversationId id, boolean muted) {
    // The nodes have no direct conversation before its first message.
    boolean exists =
        model.chat().has(id)
            && (!id.isDirect()
                || model.chat().room(id).subscription().level().isPresent()
                || model.chat().room(id).main().loaded().last().isPresent());
    return model.hasOwnRooms() && exists
        ? store(model, id, muted ? Level.MUTED : Level.usual(id))
        : Step.of(Preferences.mute(model, id, muted));
  }

  private static Step store(Model model, ConversationId id, Level level) {
    Settings settings = model.ui().settings();
    return Actions.ask(
        model.ui(model.ui().settings(settings.muted(Settings.with(settings.muted(), id, false)))),
        ApiAction.of(AttentionCalls.setLevel(id, level), describe(id, level)));
  }

  private static String describe(ConversationId id, Level level) {
    return id.label()
        + switch (level) {
          case ALL -> " notifies you of every message";
          case MENTIONS -> " notifies you of mentions and replies";
          case MUTED -> " is muted: only your name, your groups and replies reach you";
          case NOTHING -> " never notifies you; mentions still show a badge";
        };
  }

  /** {@code /pause}. */
  static Step pause(Model model, String word) {
    String usage =
        "/pause 30m, 2h, 3d, 17:00 or 2027-01-04 pauses notifications; /pause off ends it";
    if (!model.hasOwnRooms()) {
      return Step.of(OwnRooms.unavailable(model));
    }
    if (word.isEmpty()) {
      return Step.of(
          model.note(
              model
                  .chat()
                  .attention()
                  .pause(model.now())
                  .map(Notifications::paused)
                  .orElse(usage)));
    }
    if ("off".equalsIgnoreCase(word)) {
      return Actions.ask(
          model, ApiAction.of(ProfileCalls.resume(), "notifications are no longer paused"));
    }
    return TypedTime.end(word, model.now().atZone(ZoneId.systemDefault()))
        .map(end -> Actions.ask(model, ApiAction.of(ProfileCalls.pause(end), paused(end))))
        .orElseGet(() -> Step.of(model.error(TypedTime.question(word).orElse(usage))));
  }

  private static String paused(Instant end) {
    return "notifications are paused on all your devices until "
        + Formats.time(end)
        + "; /pause off ends it";
  }
}

package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.outbox.Pending;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The complete state of the client. Immutable; {@code Update} creates the next one.
 *
 * @param me the reader's name; empty until it is entered
 * @param identity whether the reader is signed in
 * @param marks movement of read markers
 * @param desks what other people have left here, by name
 * @param now this machine's clock at the last tick
 */
public record Model(
    Optional<String> me,
    Identity identity,
    Chat chat,
    Outbox outbox,
    Link link,
    Marks marks,
    Ui ui,
    Hosting hosting,
    Map<String, Desk> desks,
    Instant now) {

  private static final int COLUMNS_FOR_TWO_PANES = 100;

  public Model {
    desks = Map.copyOf(desks);
  }

  /**
   * What the surrounding program adds, for example a demo.
   *
   * @param loss what leaving deletes and how to keep it; empty if nothing
   */
  public record Hosting(List<ExtraCommand> extras, Optional<String> loss, Board board) {}

  /** A slash command of the surrounding program. */
  public record ExtraCommand(String name, String usage, String help) {}

  /**
   * Returns the state in which a client starts.
   *
   * @param session stored by an earlier run
   */
  public static Model start(
      Optional<String> me,
      Optional<Session> session,
      Optional<ConversationId> room,
      Settings settings,
      List<ExtraCommand> extras,
      int columns,
      int rows,
      Instant now) {

    Model model =
        new Model(
            me,
            session.<Identity>map(s -> new Identity.Member(s, now)).orElseGet(Identity.Guest::new),
            // If the room doesn't exist, the first snapshot switches to general.
            room.map(r -> PaneChanges.entering(Chat.EMPTY.withRoom(r), r)).orElse(Chat.EMPTY),
            Outbox.EMPTY,
            Link.connecting(now),
            Marks.START,
            Ui.of(columns, rows, settings, now),
            new Hosting(List.copyOf(extras), Optional.empty(), Board.NONE),
            Map.of(),
            now);
    if (me.isPresent()) {
      return model;
    }
    Model naming =
        model
            .mode(new Mode.Naming(""))
            .note("Welcome to DChat. Which name should others see? Type it and press Enter.");
    // Only the demo has extra commands, and a newcomer has no account there.
    return extras.isEmpty()
        ? naming.note(
            "If you have an account, type its name; its password comes next. /users al lists"
                + " the names that begin with al.")
        : naming;
  }

  public Listing listing() {
    return new Listing(chat, ui.settings());
  }

  public Reader reader() {
    return new Reader(me, chat.attention().kept());
  }

  public Model attention(UnaryOperator<Attention> change) {
    return chat(chat.attention(change.apply(chat.attention())));
  }

  /** Returns whether the nodes keep the reader's rooms, levels and Activity, and can be asked. */
  public boolean hasOwnRooms() {
    return identity instanceof Identity.Member && chat.attention().kept();
  }

  /** Returns whether terms and log indexes are shown: to owners, and in the demo. */
  public boolean showsFigures() {
    return !extras().isEmpty() || identity instanceof Identity.Member && ui.role().isOwner();
  }

  public Model me(String name) {
    return new Model(
        Optional.of(name), identity, chat, outbox, link, marks, ui, hosting, desks, now);
  }

  public Model identity(Identity next) {
    return new Model(me, next, chat, outbox, link, marks, ui, hosting, desks, now);
  }

  public Model chat(Chat next) {
    return new Model(me, identity, next, outbox, link, marks, ui, hosting, desks, now);
  }

  public Model outbox(Outbox next) {
    return new Model(me, identity, chat, next, link, marks, ui, hosting, desks, now);
  }

  public Model link(Link next) {
    return new Model(me, identity, chat, outbox, next, marks, ui, hosting, desks, now);
  }

  public Model marks(Marks next) {
    return new Model(me, identity, chat, outbox, link, next, ui, hosting, desks, now);
  }

  public Model ui(Ui next) {
    return new Model(me, identity, chat, outbox, link, marks, next, hosting, desks, now);
  }

  /** Returns the pane that has the keyboard. */
  public Pane pane() {
    return chat.pane();
  }

  public Model pane(Pane next) {
    return chat(chat.pane(next));
  }

  public Model mode(Mode next) {
    return pane(pane().mode(next));
  }

  /** Returns the model as it is with the keyboard in the pane of a place, if that is open. */
  public Model focus(Place place) {
    return chat(chat.panes(chat.panes().focusing(place)));
  }

  /** Applies a change with the focus on the pane of a place, and then restores the focus. */
  public Model inPaneOf(Place place, UnaryOperator<Model> change) {
    return change.apply(focus(place)).focus(chat.place());
  }

  /** Returns whether a thread is shown beside its conversation. */
  public boolean isSplit() {
    return chat.panes().thread().isPresent() && ui.size().columns() >= COLUMNS_FOR_TWO_PANES;
  }

  /** Returns the panes on the screen. */
  public List<Pane> visible() {
    return isSplit() ? chat.panes().all() : List.of(pane());
  }

  public boolean isVisible(Place place) {
    return visible().stream().anyMatch(pane -> pane.place().equals(place));
  }

  /** Changes the lines of a conversation or a thread, if it is known. */
  public Model change(Place place, UnaryOperator<PlaceState> change) {
    return chat(chat.change(place, change));
  }

  /** Changes the lines of the pane that has the keyboard. */
  public Model changeShown(UnaryOperator<PlaceState> change) {
    return change(chat.place(), change);
  }

  /** Changes a conversation, if it exists. */
  public Model change(ConversationId conversation, UnaryOperator<Conversation> change) {
    return chat(chat.change(conversation, change));
  }

  public List<ExtraCommand> extras() {
    return hosting.extras();
  }

  public Optional<String> loss() {
    return hosting.loss();
  }

  public Model loss(Optional<String> next) {
    return hosting(new Hosting(extras(), next, board()));
  }

  public Board board() {
    return hosting.board();
  }

  public Model board(Board next) {
    return hosting(new Hosting(extras(), loss(), next));
  }

  private Model hosting(Hosting next) {
    return new Model(me, identity, chat, outbox, link, marks, ui, next, desks, now);
  }

  public Model now(Instant time) {
    return new Model(me, identity, chat, outbox, link, marks, ui, hosting, desks, time);
  }

  Model desks(Map<String, Desk> next) {
    return new Model(me, identity, chat, outbox, link, marks, ui, hosting, next, now);
  }

  /**
   * Puts away what the present person has typed, and everything that only they may read, because
   * somebody else may take the seat.
   */
  public Model away() {
    Map<String, Desk> more = new HashMap<>(desks);
    more.merge(me.orElse(""), new Desk(Drafts.kept(chat), outbox.pending()), Desk::and);
    return desks(more)
        .chat(Chat.EMPTY.presence(chat.presence()))
        .outbox(outbox.pending(List.of()))
        .ui(ui.search(Optional.empty()).chord(Optional.empty()).alerts(Alerts.NONE))
        .marks(Marks.START)
        .mode(pane().draft(Draft.EMPTY).mode());
  }

  /**
   * Changes the name of a guest, who takes along what they have typed. Messages from an earlier
   * time stay with the name they were written under, which may be somebody else's account.
   */
  public Model renamed(String name) {
    List<Pending> stay = outbox.pending().stream().filter(Pending::isStored).toList();
    List<Pending> along =
        outbox.pending().stream()
            .filter(p -> !p.isStored())
            .map(p -> p.mayBeCommitted() || outbox.isUnderWay(p) ? p : p.by(name))
            .toList();
    Map<String, Desk> more = new HashMap<>(desks);
    if (!stay.isEmpty()) {
      more.merge(me.orElse(""), new Desk(Map.of(), stay), Desk::and);
    }
    return desks(more).outbox(outbox.pending(along)).marks(Marks.START).me(name);
  }

  /** Returns everything that this person has left here. */
  public Model back(String name) {
    Desk desk = desks.getOrDefault(name, Desk.EMPTY);
    Map<String, Desk> others = new HashMap<>(desks);
    others.remove(name);
    return desks(others)
        .me(name)
        .chat(Drafts.restored(chat, desk.drafts()))
        .outbox(outbox.recalled(desk.pending()));
  }

  /** Returns all unfinished messages to store, by user and place. */
  public Map<String, Map<String, StoredDraft>> unfinished() {
    Map<String, Map<String, StoredDraft>> all = new HashMap<>();
    desks.forEach((name, desk) -> all.put(name, Drafts.stored(desk.drafts())));
    me.ifPresent(name -> all.put(name, Drafts.stored(Drafts.kept(chat))));
    return all;
  }

  /** Returns all waiting commands, also those of people who have left. */
  public Outbox everything() {
    return outbox.pending(
        Stream.concat(
                outbox.pending().stream(),
                desks.values().stream().flatMap(desk -> desk.pending().stream()))
            .toList());
  }

  /** Forgets a command of somebody who has left, because it has been committed or has failed. */
  public Model settled(String id) {
    boolean waits =
        desks.values().stream().flatMap(d -> d.pending().stream()).anyMatch(p -> p.id().equals(id));
    if (!waits) {
      return this;
    }
    Map<String, Desk> changed = new HashMap<>();
    desks.forEach(
        (name, desk) ->
            changed.put(
                name,
                new Desk(
                    desk.drafts(),
                    desk.pending().stream().filter(p -> !p.id().equals(id)).toList())));
    return desks(changed);
  }

  /** Says why an input had no effect. Repeated attempts leave only one line. */
  public Model hint(String text) {
    return Transient.HINT.show(this, text);
  }

  /** Adds a notice of this program to the pane that has the keyboard. */
  public Model note(String text) {
    return note(Line.Kind.NOTE, text);
  }

  public Model warning(String text) {
    return note(Line.Kind.WARNING, text);
  }

  public Model error(String text) {
    return note(Line.Kind.ERROR, text);
  }

  public Model note(Line.Kind kind, String text) {
    return changeShown(there -> there.with(Line.note(kind, now, text), true));
  }

  /** Adds a notice that quotes a message, so that it can be removed with that message. */
  public Model noteAbout(ChatEvent message, Line.Kind kind, String text) {
    return changeShown(there -> there.with(Excerpt.of(message).note(kind, now, text), true));
  }

  /** Returns whether the reader sees only the rooms that they were added to. */
  public boolean isLimited() {
    return identity() instanceof Identity.Member
        && me().filter(chat().displayNames().limited()::containsKey).isPresent();
  }

  /** Returns the other limited accounts in the open conversation. */
  public List<String> externals() {
    return externals(chat().current());
  }

  public List<String> externals(ConversationId id) {
    return chat().displayNames().externals(chat().withRoom(id).room(id), me());
  }
}

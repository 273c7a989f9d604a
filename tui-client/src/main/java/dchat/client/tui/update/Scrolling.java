package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Part;
import dchat.client.api.threads.ThreadPage;
import dchat.client.tui.model.Bookmark;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PageChanges;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Moves through a conversation, and requests the pages that are needed. */
final class Scrolling {
  private final Timeline timeline;
  private final Picker picker;

  Scrolling(Timeline timeline, Picker picker) {
    this.timeline = timeline;
    this.picker = picker;
  }

  /** Returns how many rows notices cover. They weren't seen, so the next page begins with them. */
  int covered(Model model) {
    return Viewport.of(timeline, model).notices().size();
  }

  int page(Model model) {
    return Math.max(1, Viewport.of(timeline, model).height() - 2);
  }

  /** Scrolls back by {@code rows}. Near the oldest line, older messages are requested. */
  Model scroll(Model model, int rows) {
    Viewport port = Viewport.of(timeline, model.pane(model.pane().visiting(false))).scrolled(rows);
    return rows > 0 && port.isNearStart() ? Keys.wantOlder(port.anchored()) : port.anchored();
  }

  Model toStart(Model model) {
    Model jumping = model.pane(model.pane().jumping().visiting(false));
    return Keys.wantOlder(Viewport.of(timeline, jumping).atStart().anchored());
  }

  /** Returns to the position before the last jump. {@link #settle} loads it if necessary. */
  static Model back(Model model) {
    List<Optional<Pane.Anchor>> origins = model.pane().origins();
    if (origins.isEmpty()) {
      return model.hint("there is no jump to go back from");
    }
    Model there = origins.getLast().isEmpty() ? Keys.toNow(model) : model;
    boolean keepsPlace = there.chat().shown().bookmark().filter(Bookmark::isAmongNew).isPresent();
    Optional<Pane.Anchor> origin = origins.getLast();
    // The reader leaves the end anew, so what has arrived since the jump no longer counts.
    if (model.pane().anchor().isEmpty()) {
      origin = origin.map(old -> new Pane.Anchor(old.index(), old.row(), model.chat().lastIndex()));
    }
    return there.pane(
        there
            .pane()
            .atEnd()
            .anchor(origin)
            .visiting(keepsPlace)
            .origins(origins.subList(0, origins.size() - 1)));
  }

  /** Changes the size of the screen. Each pane keeps its chosen message, or its topmost ones. */
  Model resize(Model model, int columns, int rows) {
    Model resized = model.ui(model.ui().size(columns, rows));
    for (Pane pane : model.chat().panes().all()) {
      List<Line> shown = Viewport.of(timeline, model.focus(pane.place())).shown();
      resized = resized.inPaneOf(pane.place(), m -> shown.isEmpty() ? m : keepInSight(m, shown));
    }
    return resized;
  }

  private Model keepInSight(Model model, List<Line> shown) {
    if (shown.stream().anyMatch(line -> line.index() == model.pane().chosen().orElse(Line.LOCAL))) {
      return picker.seek(model);
    }
    Viewport port = Viewport.of(timeline, model);
    return model.pane().anchor().isEmpty()
            || shown.stream().limit(2).anyMatch(port.shown()::contains)
        ? model
        : port.startingAt(shown.getFirst().index()).anchored();
  }

  /**
   * Ends the anchor of the pane if that has reached the end, and loads its message if that is
   * missing.
   */
  Model settle(Model model) {
    Lines loaded = model.chat().shown().loaded();
    Optional<Pane.Anchor> anchor = model.pane().anchor();
    if (loaded.isJumping() || anchor.isEmpty() && loaded.live()) {
      return model;
    }
    return anchor
        .map(Pane.Anchor::index)
        .filter(
            index ->
                index != Line.LOCAL
                    && !loaded.covers(index)
                    && model.chat().currentRoom().gone().isEmpty())
        .map(index -> model.changeShown(state -> state.loaded(all -> all.at(index))))
        .orElseGet(() -> awaitsRest(model) ? model : Viewport.of(timeline, model).anchored());
  }

  /** A page may end within the screen at the reader's place, which must not move up for that. */
  private static boolean awaitsRest(Model model) {
    PlaceState room = model.chat().shown();
    return !room.loaded().live()
        && room.bookmark()
            .filter(place -> model.pane().anchor().equals(Optional.of(place.anchor())))
            .filter(place -> !room.loaded().covers(place.bottom()))
            .isPresent();
  }

  /**
   * Requests what the reader needs next in a pane, if a node can answer. Not before the stream has
   * begun, because it sends the newer messages.
   */
  Step load(Model model, Place place) {
    Conversation conversation = model.chat().room(place.conversation());
    boolean mayRead = !conversation.id().isDirect() || model.identity() instanceof Identity.Member;
    boolean possible =
        mayRead
            && conversation.gone().isEmpty()
            && model.link().isConnected()
            && model.chat().lastIndex() != Line.LOCAL;
    return Optional.of(model.chat().in(place).loaded())
        .filter(loaded -> possible)
        .flatMap(
            loaded ->
                loaded.due(
                    Layout.of(model).height(),
                    () -> Viewport.of(timeline, model.focus(place)).isNearEnd()))
        .map(
            part ->
                ask(
                    model.change(place, state -> state.loaded(all -> all.asked(part))),
                    place,
                    part))
        .orElseGet(() -> Step.of(model));
  }

  private Step ask(Model model, Place place, Part part) {
    ConversationId id = place.conversation();
    PlaceState asking = model.chat().in(place);
    if (!place.isThread()) {
      // A direct conversation goes on with a new account of the same name.
      OptionalLong expected = id.isDirect() ? OptionalLong.empty() : model.chat().permanentId(id);
      return Step.of(
          model,
          Cmd.Query.replaying(
              model,
              new Request.Page(id, part, expected),
              (m, outcome, later) ->
                  Step.of(
                      onPage(
                          m,
                          place,
                          asking,
                          part,
                          outcome,
                          room ->
                              PageChanges.messages(
                                  room,
                                  part,
                                  outcome,
                                  later,
                                  m.reader(),
                                  m.chat().attention().threads())))));
    }
    // A page or a link can be ahead of the stream, and so of the node that answers this request.
    // Until the root is loaded, the conversation's pane has its index.
    OptionalLong highlighted =
        model.chat().panes().showing(Place.of(id)).map(Pane::chosen).orElse(OptionalLong.empty());
    boolean isEarly =
        asking.root().map(Line::index).orElse(highlighted.orElse(0)) > model.chat().lastIndex();
    return Step.of(
        model,
        Cmd.Query.replaying(
            model,
            new Request.Replies(id, place.thread().orElseThrow(), part),
            (m, answer, later) -> {
              Outcome<ThreadPage> outcome =
                  isEarly && answer instanceof Outcome.Rejected<ThreadPage> refusal
                      ? new Outcome.Unavailable<>(refusal.detail())
                      : answer;
              return Step.of(
                  onPage(
                      m,
                      place,
                      asking,
                      part,
                      outcome,
                      room -> PageChanges.replies(room, place, part, outcome, later, m)));
            }));
  }

  /**
   * Adds a page, and goes to the message that the reader has waited for, or says why there is none.
   */
  private Model onPage(
      Model model,
      Place place,
      PlaceState asking,
      Part part,
      Outcome<?> outcome,
      UnaryOperator<Conversation> add) {
    if (model
        .chat()
        .find(place)
        .filter(now -> now.loaded().awaitsSameAs(asking.loaded()))
        .isEmpty()) {
      return model;
    }
    Model next = model.change(place.conversation(), add);
    if (next.chat().panes().showing(place).isEmpty()) {
      return next;
    }
    return next.inPaneOf(
        place,
        m ->
            switch (outcome) {
              case Outcome.Failed<?> failed when part instanceof Part.Around ->
                  m.pane(m.pane().atEnd()).error(failed.detail());
              case Outcome.Rejected(String code, String detail)
                  when "unknown-account".equals(code) && !place.isThread() ->
                  m.chat(RoomChanges.nobody(m.chat(), place.conversation()))
                      .error(
                          m.isLimited()
                              ? "you can only write to people in your rooms"
                              : detail + " /whois finds people by their names");
              // The stream reports deleted rooms.
              case Outcome.Rejected<?> refusal
                  when place.isThread() || place.conversation().isDirect() ->
                  m.error(refusal.detail());
              default ->
                  part instanceof Part.Around && m.pane().anchor().isEmpty() ? picker.seek(m) : m;
            });
  }
}

package dchat.client.tui.update;

import dchat.client.tui.model.Bookmark;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps the reader's place in each conversation. What is new comes first: a place wins only if it
 * is among new messages, or if nothing is new. The cases are in {@code places.json}.
 */
final class Bookmarks {
  private Bookmarks() {}

  /**
   * Moves the place to the pane's position, unless a lookup has led there.
   *
   * @param skipped the overlooked messages before this screen was read. They count once the reader
   *     has arrived at the first of them
   */
  static Model follow(Model model, Timeline timeline, Optional<Reading.Overlooked> skipped) {
    PlaceState room = model.chat().shown();
    Pane pane = model.pane();
    Reading.Phase phase = room.reading().phase();
    if (pane.place().isThread() || room.loaded().isJumping()) {
      return model;
    }
    if (phase == Reading.Phase.HELD || phase == Reading.Phase.READING && pane.anchor().isEmpty()) {
      return with(model, Optional.empty());
    }
    Optional<Bookmark> old = room.bookmark();
    if (pane.anchor().isEmpty()
        || pane.scroll().isVisiting()
        || pane.anchor().equals(old.map(Bookmark::anchor))) {
      return model;
    }
    long bottom =
        Viewport.of(timeline, model).touched().stream().mapToLong(Line::index).max().orElse(0);
    long skippedAfter =
        Math.min(
            old.map(Bookmark::skippedAfter).orElse(Long.MAX_VALUE),
            skipped
                .filter(any -> room.reading().overlooked().isEmpty())
                .map(Reading.Overlooked::after)
                .orElse(Long.MAX_VALUE));
    boolean isAmongNew = reachesNew(model, bottom, skippedAfter);
    boolean isOnlyLooking =
        pane.scroll().highlight().isPresent()
            && !isAmongNew
            && old.filter(Bookmark::isAmongNew).isPresent();
    var here = new Bookmark(pane.anchor().get(), bottom, skippedAfter, isAmongNew, left(model));
    return isOnlyLooking ? model : with(model, Optional.of(here));
  }

  /** Returns whether the new messages go on directly below a screen. */
  private static boolean reachesNew(Model model, long bottom, long skippedAfter) {
    PlaceState room = model.chat().shown();
    return bottom > skippedAfter
        || room.unread() > 0
            && room.reading().seen() < room.firstAfter(bottom, model.reader()).orElse(bottom + 1);
  }

  private static Bookmark.Left left(Model model) {
    PlaceState room = model.chat().shown();
    long seen = room.reading().seen();
    return room.unread() > 0
        ? new Bookmark.Left(seen, room.firstUnread(model.reader()).orElse(seen + 1) - 1, true)
        : new Bookmark.Left(seen, model.chat().lastIndex(), false);
  }

  /** Records how far the open conversation is read, just before the reader leaves it. */
  static Model leave(Model model) {
    return model.inPaneOf(
        model.chat().panes().room().place(),
        m -> with(m, m.chat().shown().bookmark().map(place -> leftAt(m, place))));
  }

  private static Bookmark leftAt(Model model, Bookmark place) {
    boolean isAmongNew =
        place.isAmongNew() && reachesNew(model, place.bottom(), place.skippedAfter());
    return new Bookmark(
        place.anchor(), place.bottom(), place.skippedAfter(), isAmongNew, left(model));
  }

  /** Returns to the place in a conversation that has just opened, or makes it the way back. */
  static Model resume(Model entered) {
    PlaceState room = entered.chat().shown();
    Optional<Bookmark> place = room.bookmark().filter(one -> !isOutdated(entered, one));
    Model model = with(entered, place);
    if (place.isEmpty()) {
      return model;
    }
    Pane there = model.pane().anchor(Optional.of(place.get().anchor()));
    if (!model.listing().isMuted(model.chat().current())) {
      boolean wins = place.get().isAmongNew() || !room.reading().hasNews();
      return model.pane(wins ? there : there.jumping().atEnd());
    }
    // In a muted conversation, only mentions are new.
    OptionalLong mention = room.reading().firstMention();
    var top = new Pane.Anchor(mention.orElse(0), 2, model.chat().lastIndex());
    return model.pane(
        mention.isEmpty() ? there : there.jumping().anchor(Optional.of(top)).visiting(true));
  }

  /**
   * Returns whether the reader has read on elsewhere, or marked messages as unread. A marker also
   * passes replies and own messages, so only the messages of others show that.
   */
  private static boolean isOutdated(Model model, Bookmark place) {
    PlaceState room = model.chat().shown();
    Bookmark.Left left = place.left();
    long seen = room.reading().seen();
    long next =
        left.hadUnread()
            ? left.readTo() + 1
            : room.firstAfter(left.readTo(), model.reader()).orElse(Long.MAX_VALUE);
    boolean isUnreadAgain = room.unread() > 0 && seen < Math.min(left.seen(), place.bottom());
    return seen >= Math.max(next, place.bottom()) || isUnreadAgain;
  }

  private static Model with(Model model, Optional<Bookmark> place) {
    return place.equals(model.chat().shown().bookmark())
        ? model
        : model.changeShown(room -> room.bookmark(place));
  }
}

package dchat.client.tui.update;

import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.View;
import dchat.client.tui.view.Viewport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Decides which messages the user has seen. All others stay unread, and notify. */
final class Seen {
  /** A window keeps the focus when the user walks away, and a page may load long after a key. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** How long the next key may take to show that the user saw a message arrive. */
  static final Duration GRACE = Duration.ofSeconds(3);

  /** The time for the click or key with which a returning user may leave the conversation. */
  private static final Duration RETURN = Duration.ofSeconds(2);

  private Seen() {}

  /** Returns whether the user has done more than give the window the focus a moment ago. */
  static boolean isStaying(Model model) {
    Instant at = model.ui().gaze().at();
    return !model.ui().touched().isBefore(at) || !at.plus(RETURN).isAfter(model.now());
  }

  /** Returns whether the user may be on the way to another conversation, or to the shell. */
  static boolean isLeaving(Model model) {
    return model.ui().gaze().isLeaving()
        || switch (model.pane().mode()) {
          case Mode.Typing _ -> Slash.command(model.pane().editor().text()).isPresent();
          case Mode.Picking _ -> false;
          default -> true;
        };
  }

  /** Records whether the user is on the way out. The next key or a new focus resets it. */
  static Model leaving(Model model, boolean isLeaving) {
    return model.ui(model.ui().gaze(model.ui().gaze().leaving(isLeaving)));
  }

  static boolean isActive(Model model) {
    return model.ui().gaze().at().plus(GRACE).isAfter(model.now());
  }

  /** Returns the state after the next frame. */
  static Model drawn(Model model) {
    Gaze gaze = model.ui().gaze();
    long last = model.chat().lastIndex();
    return gaze.hasFocus() && gaze.index() != last
        ? model.ui(model.ui().gaze(new Gaze(gaze.at(), last, true, gaze.isLeaving())))
        : model;
  }

  /** Returns the last log index that the user can have seen in a place, or {@link Line#LOCAL}. */
  static long upTo(Model model, Place place) {

    // A page can be ahead of the stream, but its messages aren't counted yet.
    return isPresent(model, place)
        ? Math.min(model.chat().lastIndex(), model.ui().gaze().index())
        : Line.LOCAL;
  }

  private static boolean isPresent(Model model, Place place) {
    return model.ui().gaze().at().plus(TIMEOUT).isAfter(model.now())
        && model.isVisible(place)
        && View.showsPanes(model);
  }

  /** Returns the messages of a place that are on the screen and count as seen, oldest first. */
  static List<Line> messages(Timeline timeline, Model model, Place place) {
    long upTo = upTo(model, place);
    return Viewport.of(timeline, model.focus(place)).seen().stream()
        .filter(line -> line.index() <= upTo)
        .toList();
  }

  /** Returns whether the user sees a message or an edit. */
  static boolean includes(Timeline timeline, Model model, ChatEvent event) {
    return event.index() <= model.ui().gaze().index() && isOnScreen(timeline, model, event);
  }

  /** Returns whether a message is on the screen of a user who may still be there. */
  static boolean isOnScreen(Timeline timeline, Model model, ChatEvent event) {
    return model.visible().stream()
        .map(Pane::place)
        .filter(place -> isPresent(model, place))
        .flatMap(place -> Viewport.of(timeline, model.focus(place)).seen().stream())
        .anyMatch(line -> line.id().equals(event.id()));
  }
}

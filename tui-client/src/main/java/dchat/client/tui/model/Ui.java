package dchat.client.tui.model;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The reader's window, apart from its panes.
 *
 * @param touched when a key was last pressed, or the client started
 * @param quitAsked when the reader last tried to leave
 * @param rang the times of the latest notifications, by what they are limited for
 * @param awaited the request that may still move the keyboard, because no key was pressed since
 * @param isOwner whether the reader owns the chat
 * @param search the results from which the reader last opened a message
 * @param firstRoom where the wheel has scrolled the list of conversations to, until the next key
 */
public record Ui(
    Size size,
    Sidebars sidebars,
    Settings settings,
    Instant touched,
    Instant quitAsked,
    Map<String, Instant> rang,
    Optional<String> awaited,
    boolean isOwner,
    Gaze gaze,
    Optional<Mode.Choosing> search,
    Optional<Integer> firstRoom) {
  /** The size of the screen in cells; at least 1 each. */
  public record Size(int columns, int rows) {
    public Size {
      columns = Math.max(1, columns);
      rows = Math.max(1, rows);
    }
  }

  /** Which sidebars to show if there is room. */
  public record Sidebars(boolean rooms, boolean people) {}

  static Ui of(int columns, int rows, Settings settings, Instant now) {
    return new Ui(
        new Size(columns, rows),
        new Sidebars(true, true),
        settings,
        now,
        Instant.EPOCH,
        Map.of(),
        Optional.empty(),
        false,
        Gaze.AWAY,
        Optional.empty(),
        Optional.empty());
  }

  public Ui size(int columns, int rows) {
    Size next = new Size(columns, rows);
    return new Ui(
        next, sidebars, settings, touched, quitAsked, rang, awaited, isOwner, gaze, search,
        firstRoom);
  }

  public Ui sidebars(Sidebars next) {
    return new Ui(
        size, next, settings, touched, quitAsked, rang, awaited, isOwner, gaze, search, firstRoom);
  }

  public Ui quitAsked(Instant asked) {
    return new Ui(
        size, sidebars, settings, touched, asked, rang, awaited, isOwner, gaze, search, firstRoom);
  }

  public Ui rang(Map<String, Instant> at) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, at, awaited, isOwner, gaze, search,
        firstRoom);
  }

  public Ui touched(Instant at) {
    return new Ui(
        size, sidebars, settings, at, quitAsked, rang, awaited, isOwner, gaze, search, firstRoom);
  }

  public Ui settings(Settings next) {
    return new Ui(
        size, sidebars, next, touched, quitAsked, rang, awaited, isOwner, gaze, search, firstRoom);
  }

  public Ui owner(boolean is) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, rang, awaited, is, gaze, search, firstRoom);
  }

  public Ui awaited(Optional<String> request) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, rang, request, isOwner, gaze, search,
        firstRoom);
  }

  public Ui gaze(Gaze next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, rang, awaited, isOwner, next, search,
        firstRoom);
  }

  public Ui search(Optional<Mode.Choosing> next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, rang, awaited, isOwner, gaze, next,
        firstRoom);
  }

  public Ui firstRoom(Optional<Integer> next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, rang, awaited, isOwner, gaze, search, next);
  }
}

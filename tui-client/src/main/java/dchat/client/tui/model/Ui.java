package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The reader's window, apart from its panes.
 *
 * @param touched when a key was last pressed, or the client started
 * @param quitAsked when the reader last tried to leave
 * @param awaited the request that may still move the keyboard, because no key was pressed since
 * @param search the results from which the reader last opened a message
 * @param rooms the rows of the list of conversations when the mouse was last used there
 * @param chord the pane as it was before the last key, if that was {@code ^X}
 */
public record Ui(
    Size size,
    Sidebars sidebars,
    Settings settings,
    Instant touched,
    Instant quitAsked,
    Alerts alerts,
    Optional<String> awaited,
    Role role,
    Gaze gaze,
    Optional<Mode.Choosing> search,
    List<ConversationId> rooms,
    Optional<Pane> chord) {
  /** A second attempt to leave within this time ends the chat. */
  private static final Duration CHANGE_OF_MIND = Duration.ofSeconds(10);

  /** The size of the screen in cells; at least 1 each. */
  public record Size(int columns, int rows) {
    public Size {
      columns = Math.max(1, columns);
      rows = Math.max(1, rows);
    }
  }

  /** Which sidebars to show if there is room. */
  public record Sidebars(boolean rooms, boolean people) {}

  /**
   * Whether the reader owns the chat, and whether the last request for that has failed.
   *
   * @param hasMail whether the reader can have an e-mail address
   */
  public record Role(boolean isOwner, boolean hasFailed, boolean hasMail) {
    public Role owner(boolean owns, boolean failed) {
      return new Role(owns, failed, hasMail);
    }

    public Role withMail() {
      return new Role(isOwner, hasFailed, true);
    }
  }

  static Ui of(int columns, int rows, Settings settings, Instant now) {
    return new Ui(
        new Size(columns, rows),
        new Sidebars(true, true),
        settings,
        now,
        Instant.EPOCH,
        Alerts.NONE,
        Optional.empty(),
        new Role(false, false, false),
        Gaze.AWAY,
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  /** Returns whether another attempt to leave would end the chat. */
  public boolean isQuitting(Instant now) {
    return quitAsked.plus(CHANGE_OF_MIND).isAfter(now);
  }

  public Ui size(int columns, int rows) {
    Size next = new Size(columns, rows);
    return new Ui(
        next, sidebars, settings, touched, quitAsked, alerts, awaited, role, gaze, search, rooms,
        chord);
  }

  public Ui sidebars(Sidebars next) {
    return new Ui(
        size, next, settings, touched, quitAsked, alerts, awaited, role, gaze, search, rooms,
        chord);
  }

  public Ui quitAsked(Instant asked) {
    return new Ui(
        size, sidebars, settings, touched, asked, alerts, awaited, role, gaze, search, rooms,
        chord);
  }

  public Ui alerts(Alerts next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, next, awaited, role, gaze, search, rooms,
        chord);
  }

  public Ui touched(Instant at) {
    return new Ui(
        size, sidebars, settings, at, quitAsked, alerts, awaited, role, gaze, search, rooms, chord);
  }

  public Ui settings(Settings next) {
    return new Ui(
        size, sidebars, next, touched, quitAsked, alerts, awaited, role, gaze, search, rooms,
        chord);
  }

  public Ui role(Role next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, awaited, next, gaze, search, rooms,
        chord);
  }

  public Ui awaited(Optional<String> request) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, request, role, gaze, search, rooms,
        chord);
  }

  public Ui gaze(Gaze next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, awaited, role, next, search, rooms,
        chord);
  }

  public Ui search(Optional<Mode.Choosing> next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, awaited, role, gaze, next, rooms,
        chord);
  }

  public Ui chord(Optional<Pane> next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, awaited, role, gaze, search, rooms,
        next);
  }

  public Ui rooms(List<ConversationId> next) {
    return new Ui(
        size, sidebars, settings, touched, quitAsked, alerts, awaited, role, gaze, search, next,
        chord);
  }
}

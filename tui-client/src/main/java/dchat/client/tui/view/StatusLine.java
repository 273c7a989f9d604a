package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import dchat.client.tui.model.Board;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Model;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes connection, cluster and outbox in one line. */
public final class StatusLine {
  /** The space for reasons on a screen of 80 columns, beside the outbox and the clock. */
  private static final int LONGEST_REASONS = 40;

  private static final int LONGEST_LABEL = 20;

  private StatusLine() {}

  static Tone tone(Model model) {
    if (isPaged(model) || model.identity().locked().isPresent() || cutQuorum(model).isPresent()) {
      return Tone.BAR_ERROR;
    }
    return showsRisk(model) ? Tone.BAR_WARNING : tone(model.link());
  }

  static boolean isPaged(Model model) {
    return model.hasOwnRooms() && model.chat().attention().paged().isOpen();
  }

  /** In the demo, which has extra commands, people kill nodes on purpose. */
  private static boolean showsRisk(Model model) {
    return model.showsFigures()
        && model.extras().isEmpty()
        && model.link().health() == Link.Health.LIVE
        && model.link().heartbeat().filter(StreamEvent.Heartbeat::isAtRisk).isPresent();
  }

  /**
   * Counts the connected nodes if the demo's partition leaves no majority. Polls can't detect that,
   * because nodes that are cut off from each other still answer clients.
   */
  private static Optional<String> cutQuorum(Model model) {
    List<Board.Node> nodes = model.board().nodes();
    long connected =
        nodes.stream()
            .filter(node -> !node.isCutOff() && !List.of("stopped", "paused").contains(node.role()))
            .count();
    boolean isCut = nodes.stream().anyMatch(Board.Node::isCutOff);
    return isCut && model.link().lacksLeader() && connected <= nodes.size() / 2
        ? Optional.of(connected + "/" + nodes.size() + " connected")
        : Optional.empty();
  }

  private static Tone tone(Link link) {
    return switch (link.health()) {
      case LIVE -> Tone.BAR;
      case STARTING, CONNECTING, ELECTING, BEHIND -> Tone.BAR_WARNING;
      case NO_QUORUM, OFFLINE -> Tone.BAR_ERROR;
    };
  }

  /** Returns the state in words. The reason why nothing is sent comes first. */
  static String words(Model model, boolean narrow) {
    Optional<Identity.Why> locked = model.identity().locked();
    if (locked.isEmpty()) {
      return cluster(model, narrow);
    }
    String title = locked.get().title();
    if (locked.get() == Identity.Why.REQUIRED) {
      // Show only the title: without a session there is no stream, so the cluster's state is
      // unknown.
      return title + (narrow ? "" : " (/login, /register)");
    }
    boolean canSignIn = locked.get() != Identity.Why.GUEST_BANNED;
    return narrow ? title : title + (canSignIn ? " (/login)  " : "  ") + cluster(model, true);
  }

  /** Shows the serving node, the leader and the state; to owners also the progress. */
  public static String cluster(Model model, boolean narrow) {
    Link link = model.link();
    Instant now = model.now();
    boolean figures = model.showsFigures();
    if (showsRisk(model)) {
      return served(link, "*") + " LIVE, AT RISK" + (narrow ? "" : " (/health)");
    }
    Optional<String> cut = cutQuorum(model);
    return switch (cut.isPresent() ? Link.Health.NO_QUORUM : link.health()) {
      case STARTING ->
          "STARTING the nodes, " + seconds(Duration.between(link.phase().since(), now));
      case CONNECTING -> link.node().map(n -> n + " lost, ").orElse("") + "CONNECTING";
      case LIVE -> served(link, "*") + (narrow || !figures ? "" : figures(link)) + " LIVE";
      case BEHIND -> served(link, "*") + " STALE +" + link.lag();
      case ELECTING ->
          served(link, "")
              + (figures ? term(link) : "")
              + " ELECTING "
              + tenths(link.leaderless(now));
      case NO_QUORUM ->
          served(link, "")
              + " NO QUORUM "
              + cut.orElse(up(link))
              + ", "
              + rounded(link.leaderless(now));
      case OFFLINE -> "OFFLINE retry in " + rounded(link.untilRetry(now)) + reasons(link, narrow);
    };
  }

  private static String served(Link link, String star) {
    String leader = link.leader().map(l -> l + star).orElse("?");
    String via = link.forwarder().map(node -> " via " + node).orElse("");
    return link.node().orElse("?") + ">" + leader + via;
  }

  /** Shortens a line of {@link #words} where there is little room. */
  static String withoutNodes(String words) {
    return words.replaceFirst("\\S+>\\S+ (via \\S+ )?", "");
  }

  private static String term(Link link) {
    return link.heartbeat().map(h -> " t" + h.term()).orElse("");
  }

  private static String figures(Link link) {
    Optional<StreamEvent.Heartbeat> beat = link.heartbeat();
    return term(link)
        + beat.map(h -> " i" + h.appliedIndex() + " +" + link.lag()).orElse("")
        + link.roundTrip().map(r -> " " + Math.max(1, r.toMillis()) + "ms").orElse("");
  }

  private static String up(Link link) {
    return link.survey().map(s -> s.votersUp() + "/" + s.voters() + " up").orElse("");
  }

  private static String reasons(Link link, boolean narrow) {
    List<StreamEvent.Failure> failures = link.phase().failures();
    if (failures.isEmpty() || narrow) {
      return "";
    }
    String each =
        failures.stream()
            .map(f -> name(link, f) + " " + f.reason())
            .collect(Collectors.joining(", ", " (", ")"));
    return each.length() <= LONGEST_REASONS ? each : counted(failures);
  }

  /** Counts the nodes by kind of failure, if there is no room for their names. */
  private static String counted(List<StreamEvent.Failure> failures) {
    Map<String, Long> counts =
        failures.stream()
            .collect(
                Collectors.groupingBy(
                    StreamEvent.Failure::reason, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(c -> c.getValue() + (c.getValue() == 1 ? " node " : " nodes ") + c.getKey())
        .collect(Collectors.joining(", ", " (", ")"));
  }

  /**
   * Returns the node's id or, if it isn't known, its port, which distinguishes nodes on one
   * machine.
   */
  private static String name(Link link, StreamEvent.Failure failure) {
    return link.survey()
        .flatMap(Survey::best)
        .flatMap(best -> id(best.status(), failure))
        .orElseGet(
            () ->
                failure.node().getPort() < 0
                    ? failure.node().getHost()
                    : failure.node().getHost() + ":" + failure.node().getPort());
  }

  private static Optional<String> id(ClusterStatus status, StreamEvent.Failure failure) {
    return status.members().stream()
        .filter(m -> List.of(m.http(), m.publicUrl()).contains(Optional.of(failure.node())))
        .map(ClusterStatus.Member::id)
        .findFirst();
  }

  /** Returns the title of the window: the sum of the badges or a star, and the conversation. */
  public static String title(Model model) {
    Listing listing = model.listing();
    int badges = listing.badges() + listing.threads().size();
    String unread = badges > 0 ? "(" + badges + ") " : listing.unread().isEmpty() ? "" : "* ";
    return unread + model.chat().displayNames().label(model.chat().current()) + " - DChat";
  }

  /** Shows what isn't committed yet. */
  static String outbox(Outbox outbox, boolean narrow) {
    String waiting = outbox.waiting() + (narrow ? " pend" : " pending");
    String failed = outbox.rejected() + (narrow ? " fail" : " failed");
    return Stream.of(outbox.waiting() == 0 ? "" : waiting, outbox.rejected() == 0 ? "" : failed)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /**
   * Names the conversations with unread messages, those with a badge first, and sums up those that
   * don't fit. The shortest form is returned even if it doesn't fit.
   */
  static String activity(Listing listing, int width) {
    List<ConversationId> unread = listing.unread();
    if (unread.isEmpty()) {
      return "";
    }
    StringBuilder named = new StringBuilder("act:");
    int waiting = listing.badges();
    String fitting = named + (waiting > 0 ? " " + RoomsPane.badge(waiting) : " +" + unread.size());
    for (int i = 0; i < unread.size() && named.length() < width; i++) {
      int badge = listing.badge(unread.get(i));
      waiting -= badge;
      named
          .append(' ')
          .append(DisplayNames.NONE.label(unread.get(i), LONGEST_LABEL))
          .append(badge > 0 ? " " + RoomsPane.badge(badge) : "");
      int left = unread.size() - i - 1;
      String whole =
          named + (waiting > 0 ? " +" + RoomsPane.badge(waiting) : left > 0 ? " +" + left : "");
      fitting = Grapheme.width(whole) <= width ? whole : fitting;
    }
    return fitting;
  }

  /** Names up to two people who are typing in the current conversation or thread. */
  static String typing(Model model) {
    Chat chat = model.chat();
    List<String> users =
        chat.presence().typing().in(chat.place(), model.now()).stream()
            .map(chat.displayNames()::of)
            .toList();
    return switch (users.size()) {
      case 0 -> "";
      case 1 -> users.getFirst() + " is typing";
      case 2 -> users.getFirst() + " and " + users.getLast() + " are typing";
      default -> users.size() + " people are typing";
    };
  }

  private static String tenths(Duration duration) {
    return String.format(Locale.ROOT, "%.1fs", duration.toMillis() / 1000.0);
  }

  private static String seconds(Duration duration) {
    return Math.max(0, duration.toSeconds()) + "s";
  }

  private static String rounded(Duration duration) {
    return (duration.toMillis() + 999) / 1000 + "s";
  }
}

package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Tone;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Draws the list of conversations. If it is too long, those that need the reader stay in sight. */
public final class RoomsPane {
  private static final String STARRED = "STARRED";
  private static final String ROOMS = "ROOMS";
  private static final String DIRECT = "DIRECT";

  private RoomsPane() {}

  static void draw(Canvas canvas, Model model, Layout layout) {
    if (layout.roomsWidth() == 0) {
      return;
    }
    int end = layout.roomsWidth() - 2;
    Listing listing = model.listing();
    List<ConversationId> all = listing.ids();
    boolean browsing = model.pane().mode() instanceof Mode.Browsing;
    View.border(canvas, layout, end, browsing);
    ConversationId marked = marked(model);
    List<ConversationId> shown = shown(model, all);
    int row = layout.top();
    String section = "";
    for (ConversationId id : shown) {
      if (!section.equals(section(listing, id))) {
        section = section(listing, id);
        canvas.put(
            row++,
            1,
            section,
            browsing && section.equals(section(listing, marked)) ? Tone.SELECTED : Tone.HEADING);
      }
      entry(canvas, model, row++, end, id, id.equals(marked));
    }
    canvas.putBefore(layout.top(), end, model.isLimited() ? "" : "[+] [-]", Tone.QUIET);
    if (shown.size() < all.size()) {
      List<ConversationId> hidden = all.stream().filter(id -> !shown.contains(id)).toList();
      int waiting = hidden.stream().mapToInt(listing::badge).sum();
      long unread = hidden.stream().filter(listing::isUnread).count();
      String more =
          " +"
              + (unread > 0 ? unread + " unread" : hidden.size() + " more")
              + (waiting > 0 ? " " + badge(waiting) : ": Tab");
      canvas.put(
          row, 0, end, more, waiting > 0 ? Tone.MENTION : unread > 0 ? Tone.HEADING : Tone.QUIET);
    }
  }

  /** Returns the conversation in a row of the screen. */
  public static Optional<ConversationId> at(Model model, int row) {
    Set<String> headings = new HashSet<>();
    int entry = Layout.of(model).top();
    for (ConversationId id : shown(model, model.listing().ids())) {
      headings.add(section(model.listing(), id));
      if (entry++ + headings.size() == row) {
        return Optional.of(id);
      }
    }
    return Optional.empty();
  }

  /** Scrolls the list, if it doesn't fit. */
  public static Model scrolled(Model model, int rows) {
    List<ConversationId> all = model.listing().ids();
    List<ConversationId> shown = shown(model, all);
    int first = Math.clamp(all.indexOf(shown.getFirst()) + rows, 0, all.size() - shown.size());
    return model.ui(model.ui().rooms(all.subList(first, first + shown.size())));
  }

  /** Keeps the present rows, so that none moves away under the pointer. */
  public static Model pinned(Model model) {
    return model.ui(model.ui().rooms(shown(model, model.listing().ids())));
  }

  /** Releases the kept rows after a key or a move, if they hide the open room or a badge. */
  public static Model follow(Model before, Model after, Msg msg) {
    List<ConversationId> kept = after.ui().rooms();
    boolean mayMove =
        msg instanceof Msg.Pressed(Key key)
            ? key.pointer().isEmpty()
            : !marked(before).equals(marked(after));
    Predicate<ConversationId> isNeeded =
        id -> id.equals(marked(after)) || after.listing().badge(id) > 0;
    return !mayMove
            || kept.isEmpty()
            || after.chat().ids().stream().filter(isNeeded).allMatch(kept::contains)
        ? after
        : after.ui(after.ui().rooms(List.of()));
  }

  private static ConversationId marked(Model model) {
    return model.pane().mode() instanceof Mode.Browsing(ConversationId room)
        ? room
        : model.chat().current();
  }

  private static List<ConversationId> shown(Model model, List<ConversationId> all) {
    Listing listing = model.listing();
    int space =
        Layout.of(model).height()
            - (int) all.stream().map(id -> section(listing, id)).distinct().count();
    return all.size() <= space ? all : mostNeeded(model, all, space - 1);
  }

  private static String section(Listing listing, ConversationId id) {
    return listing.isStarred(id) ? STARRED : id.isDirect() ? DIRECT : ROOMS;
  }

  /**
   * Chooses the kept rows, the marked conversation, those with a badge, starred ones, unread ones,
   * and then the nearest. While the reader goes through the list, neighbours come right after the
   * badges.
   */
  private static List<ConversationId> mostNeeded(Model model, List<ConversationId> all, int space) {
    Listing listing = model.listing();
    boolean browsing = model.pane().mode() instanceof Mode.Browsing;
    int at = all.indexOf(marked(model));
    return IntStream.range(0, all.size())
        .boxed()
        .sorted(
            Comparator.comparing((Integer i) -> !model.ui().rooms().contains(all.get(i)))
                .thenComparing(i -> i != at)
                .thenComparing(i -> listing.badge(all.get(i)) == 0)
                .thenComparing(i -> browsing || !listing.isStarred(all.get(i)))
                .thenComparing(i -> browsing || !listing.isUnread(all.get(i)))
                .thenComparing(i -> Math.abs(i - at)))
        .limit(Math.max(1, space))
        .sorted()
        .map(all::get)
        .toList();
  }

  private static void entry(
      Canvas canvas, Model model, int row, int end, ConversationId id, boolean marked) {
    Conversation room = model.chat().room(id);
    int badge = model.listing().badge(id);
    Tone tone = marked ? Tone.SELECTED : tone(model.listing(), room);
    String count =
        room.gone().isPresent()
            ? " x"
            : room.isArchived()
                ? " ro"
                : badge > 0 ? " " + badge(badge) : room.isPrivate() ? " priv" : "";
    canvas.fill(row, 0, end, marked ? tone : Tone.NORMAL);
    String number = (id.equals(model.chat().current()) ? ">" : " ") + model.chat().number(id) + " ";
    int space = end - count.length() - number.length();
    canvas.put(row, 0, number + model.chat().displayNames().label(id, space), tone);
    canvas.putBefore(row, end, count, tone);
  }

  private static Tone tone(Listing listing, Conversation room) {
    if (room.gone().isPresent() || room.isArchived()) {
      return Tone.QUIET;
    }
    if (listing.isUnread(room.id())) {
      return listing.badge(room.id()) > 0 ? Tone.MENTION : Tone.HEADING;
    }
    return listing.isMuted(room.id()) || !room.isJoined() ? Tone.QUIET : Tone.NORMAL;
  }

  /** Formats a number of mentions or direct messages. */
  static String badge(int count) {
    return (count < 1_000 ? "" + count : "999+") + "!";
  }
}

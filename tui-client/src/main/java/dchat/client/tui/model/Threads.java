package dchat.client.tui.model;

import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What is known about the threads of one conversation, besides the summaries on its lines.
 *
 * @param states by the ids of their roots
 * @param recent the latest changes, oldest first, for a page that was read before them
 */
public record Threads(Map<String, ThreadState> states, List<News> recent) {
  static final Threads NONE = new Threads(Map.of(), List.of());

  /** More threads than this hardly change while one page is on its way. */
  private static final int MAX_RECENT = 200;

  /** Copies the collections. */
  public Threads {
    states = Map.copyOf(states);
    recent = List.copyOf(recent);
  }

  /** What events have said about the thread of a root. */
  record News(String root, ThreadSummary summary, boolean isNew, boolean follows) {
    static News of(ThreadRoot root, ChatEvent event, Reader reader) {
      boolean isReply = event.type() == ChatEvent.Type.CHAT && !event.isTakenBack();
      boolean isOwn = reader.is(event.user());
      boolean isNamed =
          event.cause().filter(cause -> cause != Cause.HERE && cause != Cause.CHANNEL).isPresent();
      return new News(
          root.id(),
          root.summary(),
          isReply && !isOwn,
          isReply && reader.getsCauses() && (isOwn || isNamed));
    }

    private News after(News earlier) {
      return new News(
          root,
          earlier.summary.updatedBy(summary),
          isNew || earlier.isNew,
          follows || earlier.follows);
    }

    /** Returns the root after these events, unless it is from a later time. */
    Line applyTo(Line line) {
      if (line.summary().version() > summary.version()) {
        return line;
      }
      return line.summary(summary)
          .flagged(
              MessageDetails.NEW_REPLIES, isNew || line.details().is(MessageDetails.NEW_REPLIES))
          .flagged(
              MessageDetails.FOLLOWING, follows || line.details().is(MessageDetails.FOLLOWING));
    }
  }

  /** Returns the state of the thread with this root, if it has one. */
  public Optional<ThreadState> get(String root) {
    return Optional.ofNullable(states.get(root));
  }

  /** Returns whether a root has replies that the reader hasn't seen. */
  public boolean isNew(Line root) {
    return root.summary().replies() > 0
        && get(root.id())
            .filter(ThreadState::isCounted)
            .map(state -> state.replies().unread() > 0)
            .orElse(root.details().is(MessageDetails.NEW_REPLIES));
  }

  /** Returns whether the reader has seen all replies here, although the nodes may not know yet. */
  boolean isRead(String root) {
    return get(root)
        .filter(state -> state.isCounted() && state.replies().unread() == 0)
        .isPresent();
  }

  /** Returns whether the thread of a root is among those that have changed lately. */
  public boolean hasChanged(String root) {
    return recent.stream().anyMatch(news -> news.root().equals(root));
  }

  boolean hasDraft() {
    return states.values().stream().anyMatch(state -> !state.replies().draft().isEmpty());
  }

  /** Returns the root of a thread whose read marker has to be moved. */
  Optional<String> dueMarker() {
    return states.keySet().stream()
        .filter(root -> states.get(root).replies().isWorthMarking())
        .findFirst();
  }

  Threads with(String root, ThreadState state) {
    if (states.get(root) == state) {
      return this;
    }
    Map<String, ThreadState> all = new HashMap<>(states);
    all.put(root, state);
    return new Threads(all, recent);
  }

  Threads without(String root) {
    Map<String, ThreadState> all = new HashMap<>(states);
    all.remove(root);
    return new Threads(all, recent);
  }

  Threads change(String root, UnaryOperator<ThreadState> change) {
    return get(root).map(state -> with(root, change.apply(state))).orElse(this);
  }

  Threads each(UnaryOperator<ThreadState> change) {
    Threads changed = this;
    for (String root : states.keySet()) {
      changed = changed.change(root, change);
    }
    return changed;
  }

  /** Forgets what events have said, because a snapshot replaces it. */
  Threads reloaded() {
    return new Threads(states, List.of()).each(ThreadState::reloaded);
  }

  Threads remembering(News news) {
    List<News> all = new ArrayList<>(recent);
    Optional<News> earlier = all.stream().filter(one -> one.root().equals(news.root())).findFirst();
    earlier.ifPresent(all::remove);
    all.add(earlier.map(news::after).orElse(news));
    return new Threads(states, all.subList(Math.max(0, all.size() - MAX_RECENT), all.size()));
  }

  /** Returns a line of a page after the events that have overtaken that page. */
  Line updated(Line line) {
    if (line.alertState().isPresent() && line.root().isPresent()) {
      Line reply = line;
      for (News news : recent) {
        reply = reply.afterAlert(news.root(), news.summary());
      }
      return reply;
    }
    return recent.stream()
        .filter(
            news ->
                line.isMessage(news.root()) && news.summary().version() > line.summary().version())
        .findFirst()
        .map(news -> news.applyTo(line))
        .orElse(line);
  }
}

package dchat.chat.webhook;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.NamedThread;
import dchat.chat.command.WebhookCommand.PostByHook.Beyond;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.paging.Alert;
import dchat.chat.paging.PageRules;
import dchat.chat.thread.ReplyRules;
import dchat.chat.thread.ThreadTables;
import dchat.chat.thread.Threading;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The rules that move a webhook's message into a thread. They run after it was posted, so no thread
 * can make it fail, and a retry is recognized even if its key leads elsewhere by then.
 */
public class HookThreadRules {
  private final CommandBatch batch;
  protected final HookThreadTables keys;
  private final ThreadTables threads;
  private final ReplyRules replies;

  public HookThreadRules(CommandBatch batch) {
    this.batch = batch;
    keys = new HookThreadTables(batch.tables().sql());
    threads = batch.tables().threads();
    replies = new ReplyRules(batch);
  }

  /**
   * Returns whether this is the plain notice of an oversized request, and the room just had one.
   */
  boolean isRecentNotice(Hook hook, Optional<NamedThread> thread, Moment now) throws SQLException {
    return batch.ruleSet().pagesWithoutSurprises()
        && thread.filter(OversizedRequests::isNotice).isPresent()
        && keys.begunAt(hook, thread.get().key())
            .filter(at -> OversizedRequests.isRecent(at, now.atMillis()))
            .isPresent();
  }

  /** Makes the message that was just stored a reply or the root of a thread, if it names one. */
  void posted(Hook hook, Room room, Optional<NamedThread> thread, Beyond beyond, long index)
      throws SQLException {
    Place place = Place.of(room);
    boolean isNew = true;
    if (thread.isPresent()) {
      // A sender cuts off only a group in which something fires, or has just been firing.
      NamedThread named = beyond.truncated() > 0 ? thread.get().firingUnlessStated() : thread.get();
      boolean isNotice =
          batch.ruleSet().pagesWithoutSurprises() && OversizedRequests.isNotice(named);
      Optional<Message> root = isNotice ? Optional.empty() : root(hook, place, named);
      isNew =
          root.isPresent()
              ? reply(hook, place, root.get(), named, beyond.truncated(), index)
              : begin(hook, place, named, beyond.truncated(), index);
    }
    List<String> groups = new ArrayList<>(beyond.groups());
    if (!hook.alarm().pages().isEmpty()) {
      groups.add(hook.alarm().pages());
    }
    batch.describeLast(new Alert(kind(thread, beyond, isNew), groups));
  }

  private static Alert.Kind kind(Optional<NamedThread> thread, Beyond beyond, boolean isNew) {
    Optional<NamedThread.State> state = thread.flatMap(NamedThread::state);
    if (beyond.resolved() || state.equals(Optional.of(NamedThread.State.RESOLVED))) {
      return Alert.Kind.RESOLVED;
    }
    if (isNew || state.isEmpty() && beyond.truncated() == 0) {
      return Alert.Kind.NEWS;
    }
    return state.isPresent() ? Alert.Kind.REPEAT : Alert.Kind.UNCERTAIN;
  }

  /** People may go on below a deleted root, but an alert needs one that says what is broken. */
  private Optional<Message> root(Hook hook, Place place, NamedThread named) throws SQLException {
    Optional<Long> known = keys.root(hook, named.key());
    Optional<Message> root =
        known.isPresent()
            ? replies.openRoot(known.get(), place)
            : named.message().isPresent()
                ? replies.openRoot(named.message().get(), Optional.of(place), 0)
                : Optional.empty();
    return root.filter(found -> found.text().isPresent());
  }

  /** Returns whether the message fires. */
  private boolean begin(Hook hook, Place place, NamedThread named, int truncated, long index)
      throws SQLException {
    keys.forget(hook, named.key());
    makeRoom(hook);
    keys.add(hook, named.key(), index, after(Reported.NOTHING, named, truncated));
    if (named.state().isPresent()) {
      setState(index, place, named.state().get(), index);
      var root = new Threading.Root(threads.summary(index, index), false, false);
      batch.replaceLast(batch.addedAt(index).orElseThrow().event().with(root));
    }
    return named.fires();
  }

  /**
   * Without its key, an alert's repeat would page again, and its end wouldn't stop the page. Kept
   * keys count again when they are used, so two go at a time.
   */
  protected void makeRoom(Hook hook) throws SQLException {
    for (long root : keys.surplus(hook, 2)) {
      if (new PageRules(batch).isInUse(root)) {
        keys.keep(root);
      } else {
        batch.tables().hooks().forgetThread(root);
      }
    }
  }

  /**
   * A webhook doesn't change the state of a thread that somebody else has begun.
   *
   * @return whether something fires that the thread didn't know
   */
  private boolean reply(
      Hook hook, Place place, Message root, NamedThread named, int truncated, long index)
      throws SQLException {
    Optional<Reported> before = keys.reported(hook, root.index());
    if (before.isPresent()) {
      keys.update(root.index(), after(before.get(), named, truncated), index);
      if (named.state().isPresent()) {
        setState(root.index(), place, named.state().get(), index);
      }
    }
    Reported known = before.orElse(Reported.NOTHING);
    boolean isNew =
        batch.ruleSet().pagesWithoutSurprises() && OversizedRequests.isAlert(named)
            ? OversizedRequests.isNews(named, known)
            : known.lacks(named, truncated);
    replies.posted(root, isNew || named.alsoInRoom(), index);
    return isNew;
  }

  protected Reported after(Reported before, NamedThread named, int truncated) {
    return before.after(named, truncated);
  }

  private void setState(long root, Place place, NamedThread.State state, long index)
      throws SQLException {
    threads.setState(root, place.id(), state.name().toLowerCase(Locale.ROOT), index);
  }

  /** Puts the answer that was just stored where the message is that has called the program. */
  void answered(Room room, Hook.Call call, long index) throws SQLException {
    Optional<ThreadTables.Position> asked = threads.position(call.message());
    Optional<Message> root =
        asked.isPresent() ? replies.openRoot(asked.get().root(), Place.of(room)) : Optional.empty();
    if (root.isPresent()) {
      replies.posted(root.get(), !asked.get().threadOnly(), index);
    }
  }
}

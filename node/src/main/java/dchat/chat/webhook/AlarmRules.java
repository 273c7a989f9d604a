package dchat.chat.webhook;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.attention.ActivityRules;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.NamedThread;
import dchat.chat.command.NamedThread.State;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.PostByHook.Beyond;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.message.ClusterPosts;
import dchat.chat.paging.PageRules;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The rules for a webhook that expects requests. DChat itself posts the alarm, so that a stopped or
 * muted webhook raises it too.
 */
final class AlarmRules {
  /** The keys of senders are hashes, so none has this one. */
  private static final String KEY = "silence";

  private final CommandBatch batch;
  private final HookThreadRules threads;

  AlarmRules(CommandBatch batch, HookThreadRules threads) {
    this.batch = batch;
    this.threads = threads;
  }

  /** Returns whether a change names a group that doesn't page. */
  boolean lacksGroup(AlarmChange change) throws SQLException {
    String group = change.pages().orElse("");
    return !group.isEmpty() && !new PageRules(batch).pages(group);
  }

  /** Returns false if nothing changes. So a script that sets it often doesn't put off an alarm. */
  boolean change(Hook hook, AlarmChange change, Moment now) throws SQLException {
    Alarm before = hook.alarm();
    Alarm paging = change.pages().map(before::paging).orElse(before);
    Alarm after =
        change
            .expectSeconds()
            .map(seconds -> 1_000 * seconds)
            .filter(millis -> millis != before.expectMillis())
            .map(millis -> paging.expecting(millis, batch.clockMillis()))
            .orElse(paging);
    if (after.equals(before)) {
      return false;
    }
    if (!after.expects()) {
      resolve(hook, "no longer expects requests", now);
    }
    save(hook, after);
    return true;
  }

  ChatResult heard(Hook hook, Moment now) throws SQLException {
    if (hook.alarm().expects()) {
      resolve(hook, "has been heard again", now);
      save(hook, hook.alarm().heardAt(batch.clockMillis()));
    }
    return new Accepted(now.index(), false);
  }

  /** A repeated or early proposal has no effect. */
  ChatResult check(Hook hook, Moment now) throws SQLException {
    Alarm alarm = hook.alarm();
    long clock = batch.clockMillis();
    if (alarm.needsStartAt(clock)) {
      save(hook, alarm.expecting(alarm.expectMillis(), clock));
    } else if (alarm.isOverdueAt(clock) && openRoom(hook).isPresent()) {
      post(
          hook,
          State.FIRING,
          "🔴 The webhook `%s` has given no sign of life for %s."
              .formatted(hook.name(), ClusterPosts.inWords(clock - alarm.sinceMillis())),
          now);
      save(hook, alarm.reported());
    } else {
      return new Accepted(now.index(), true);
    }
    return new Accepted(now.index(), false);
  }

  /** Ends the alarm, if it fires. */
  void resolve(Hook hook, String why, Moment now) throws SQLException {
    if (hook.alarm().isSilent() && openRoom(hook).isPresent()) {
      post(hook, State.RESOLVED, "🟢 The webhook `" + hook.name() + "` " + why + ".", now);
    }
  }

  private Optional<Room> openRoom(Hook hook) {
    return batch.roomMadeAt(hook.room()).filter(room -> !room.isArchived());
  }

  private void post(Hook hook, State state, String text, Moment now) throws SQLException {
    Room room = openRoom(hook).orElseThrow();
    ClusterPosts.post(batch, KEY, text, List.of(), Place.of(room), now);
    // Each silence is another alert, so that it is news even if the last was never resolved.
    List<String> alerts =
        state == State.FIRING ? List.of(HexFormat.of().toHexDigits((int) now.index())) : List.of();
    var thread = new NamedThread(KEY, Optional.empty(), Optional.of(state), alerts, false);
    threads.posted(hook, room, Optional.of(thread), Beyond.NOTHING, now.index());
    if (state == State.RESOLVED && batch.ruleSet().pagesWithoutSurprises()) {
      // If the alarm was deleted, this message has begun a thread, which the next must not join.
      batch.tables().hooks().forgetThread(now.index());
    }
    new ActivityRules(batch).alarmPosted(now);
  }

  private void save(Hook hook, Alarm alarm) throws SQLException {
    batch.tables().hooks().saveAlarm(hook, alarm);
    batch.change(batch.moderation().with(hook.with(alarm)));
  }
}

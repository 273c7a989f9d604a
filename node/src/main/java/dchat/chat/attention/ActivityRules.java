package dchat.chat.attention;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.PosterRules;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.event.ChatEvent;
import dchat.chat.thread.ThreadTables;
import dchat.chat.thread.Threading;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The rules that fill each account's activity, and mark it as read when a read marker moves. */
public class ActivityRules {
  private final CommandBatch batch;
  private final ActivityTables tables;

  public ActivityRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().activity();
  }

  /** Called after a command has taken effect. Messages of the past reach nobody. */
  public void applied(LogCommand command, Mentions mentions, Moment now) throws SQLException {
    if (command instanceof RoomCommand.AddToRoom add) {
      added(Place.of(batch.room(add.room()).orElseThrow()), add.account(), now);
    } else if (command instanceof RoomCommand.AddToPublicRoom add) {
      if (add.sender().filter(sender -> sender.account() == add.account()).isEmpty()) {
        added(Place.of(batch.room(add.room()).orElseThrow()), add.account(), now);
      }
    } else if (command.writesMessage()) {
      Optional<CommandBatch.Added> added = batch.addedAt(now.index());
      if (added.isPresent()) {
        written(added.get(), permitted(added.get(), mentions));
      }
    } else if (command instanceof MessageCommand.Recover) {
      batch.ruleSet().followers(batch).recovered(now.index());
    }
  }

  /** Delivers an alarm that was just stored to the followers of its thread. */
  public void alarmPosted(Moment now) throws SQLException {
    written(batch.addedAt(now.index()).orElseThrow(), Mentions.NONE);
  }

  /** Whoever may only reply in a room can't alert all of it that way. */
  protected Mentions permitted(CommandBatch.Added added, Mentions mentions) throws SQLException {
    Optional<Room> room = added.place().where().room().flatMap(batch::room);
    // Webhooks may post, and guests can't mention a room.
    return mentions.names().isEmpty()
            || room.isEmpty()
            || added.author() == 0
            || new PosterRules(batch).refusal(room.get(), Optional.of(added.author())).isEmpty()
        ? mentions
        : mentions.withoutRoom();
  }

  private void added(Place place, long account, Moment now) throws SQLException {
    tables.forgetBeingAdded(place, account);
    tables.add(List.of(account), place, now.index(), Cause.ADDED, now.index());
  }

  private void written(CommandBatch.Added added, Mentions given) throws SQLException {
    ChatEvent event = added.event();
    boolean isReply = event.details().threading() instanceof Threading.Within;
    if (given.names().isEmpty() && event.details().about().isEmpty() && !isReply) {
      return;
    }
    VisiblePeople known =
        given.names().isEmpty() ? VisiblePeople.ALL : VisiblePeople.of(batch, added.author());
    Mentions mentions = known.filter(given, batch.accounts()::named);
    boolean isEdit = event.type() == ChatEvent.Type.MESSAGE_EDIT;
    long message =
        isEdit ? tables.referredBy(event.index()).orElseThrow().message() : event.index();
    Mentioned before = isEdit ? tables.of(message) : Mentioned.NOBODY;
    Place place = added.place();
    Predicate<Long> isReachable =
        account ->
            account != added.author()
                && batch.account(account).isPresent()
                && !batch.moderation().isDeactivated(account)
                && place.isReadBy(account);
    Map<Long, Cause> reached = audience(place, message, mentions, before).causes(isReachable);
    reached.entrySet().removeIf(to -> to.getValue() == Cause.GROUP && !known.includes(to.getKey()));
    // No edit ends a page.
    having(before.reached(), Cause.PAGE).stream()
        .filter(isReachable)
        .forEach(called -> reached.put(called, Cause.PAGE));
    if (!mentions.names().equals(before.names())) {
      tables.setNames(message, mentions.names(), event.index());
    }
    store(place, message, before.reached(), reached, event.index());
    Optional<ThreadTables.Position> position =
        isReply || isEdit ? batch.tables().threads().position(message) : Optional.empty();
    if (position.isPresent()) {
      batch.ruleSet().followers(batch).written(added, message, position.get().root()).stream()
          .filter(isReachable)
          .forEach(follower -> reached.putIfAbsent(follower, Cause.THREAD));
    }
    batch.replaceLast(
        event.with(new Mentioned(mentions.names(), Map.copyOf(reached), Optional.empty())));
    announceRemovals(place, before.reached(), reached, event.index());
  }

  /** Streams leave out the edit for those who haven't joined, but their badge has to change. */
  private void announceRemovals(
      Place place, Map<Long, Cause> before, Map<Long, Cause> after, long index)
      throws SQLException {
    if (place.readers().isPresent()) {
      return;
    }
    Set<Long> removed = new TreeSet<>(before.keySet());
    removed.removeAll(after.keySet());
    if (!removed.isEmpty()) {
      // One query for most of them, because @channel may have reached thousands.
      tables.listeners(place).forEach(removed::remove);
    }
    for (long account : removed) {
      if (!batch.tables().subscriptions().hasJoined(place, account)) {
        batch.tell(batch.tables().preferences().changed(account, index));
      }
    }
  }

  /**
   * A group, {@code @here} or {@code @channel} that an edit keeps reaches nobody new. Otherwise a
   * corrected typo would notify whoever has come since.
   */
  private Audience audience(Place place, long message, Mentions mentions, Mentioned before)
      throws SQLException {
    List<Long> earlier = List.copyOf(before.reached().keySet());
    List<Long> members = new ArrayList<>();
    for (String group : mentions.groups()) {
      members.addAll(
          before.names().contains(group)
              ? having(before.reached(), Cause.GROUP)
              : tables.membersOf(group));
    }
    boolean keepsHere =
        before.names().contains(Mentions.HERE) && mentions.names().contains(Mentions.HERE);
    boolean keepsChannel =
        mentions.channel() && !Collections.disjoint(before.names(), Mentions.CHANNEL);
    var effective =
        new Mentions(
            mentions.names(),
            mentions.accounts(),
            mentions.groups(),
            keepsHere ? having(before.reached(), Cause.HERE) : mentions.present(),
            mentions.channel());
    List<Long> listeners = List.of();
    if (Audience.needsListeners(effective)) {
      listeners = keepsChannel ? earlier : tables.listeners(place);
    }
    OptionalLong answered =
        tables.referredBy(message).stream().mapToLong(ActivityTables.Referred::author).findAny();
    return new Audience(effective, answered, members, listeners);
  }

  /** An item stays as read as it was, unless the edit has added the account's name. */
  private void store(
      Place place, long message, Map<Long, Cause> before, Map<Long, Cause> after, long index)
      throws SQLException {
    Map<Long, Cause> kept = new HashMap<>(before);
    kept.entrySet()
        .removeIf(
            item ->
                !after.containsKey(item.getKey())
                    || item.getValue() != Cause.MENTION
                        && after.get(item.getKey()) == Cause.MENTION);
    tables.remove(
        before.keySet().stream().filter(account -> !kept.containsKey(account)).toList(), message);
    for (Cause cause : Cause.values()) {
      List<Long> accounts = having(after, cause);
      tables.add(
          accounts.stream().filter(account -> !kept.containsKey(account)).toList(),
          place,
          message,
          cause,
          index);
      tables.setCause(
          accounts.stream().filter(account -> kept.getOrDefault(account, cause) != cause).toList(),
          message,
          cause);
    }
  }

  private static List<Long> having(Map<Long, Cause> causes, Cause cause) {
    return causes.keySet().stream().filter(account -> causes.get(account) == cause).toList();
  }

  /** Called before a read marker is moved. */
  public void reading(MessageCommand.MoveMarker command, Moment now) throws SQLException {
    long account = command.session().account();
    Optional<Place> place = batch.place(command.conversation(), account);
    if (place.isPresent()) {
      long before = batch.tables().memberships().marker(place.get(), account);
      long marker = Math.min(command.marker(), now.index());
      if (marker > before) {
        tables.readBetween(place.get(), account, before, marker, command.seen());
      }
    }
  }
}

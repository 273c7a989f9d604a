package dchat.http.endpoint.moderation;

import dchat.chat.ChatView;
import dchat.chat.account.Account;
import dchat.chat.account.HoldingQueries;
import dchat.chat.account.Holdings;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.paging.PageQueries;
import dchat.chat.webhook.Hook;
import dchat.service.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Says which alerts an action against an account would silence.
 *
 * @param room where a mute or a ban applies; empty for everywhere
 * @param reader who asks; the names of other people's private rooms and their webhooks stay secret
 */
record Consequences(Services services, Account account, Optional<Room> room, OptionalLong reader) {

  /** What is about to be done to the account. */
  enum Action {
    MUTE,
    BAN,
    KICK,
    DEACTIVATE,
    LIMIT
  }

  /** Returns a sentence for each consequence. Blocks on the disk. */
  List<String> of(Action action) {
    ChatView chat = services.chat().get();
    Holdings held =
        new HoldingQueries(services.history()).of(account.id(), chat.moderation(), now());
    Stream<String> hooks =
        held.hooks().stream()
            .filter(hook -> !hook.isStopped())
            .filter(hook -> isAffected(hook.room()))
            .map(hook -> describe(hook, chat));
    Stream<String> bots =
        held.bots().stream()
            .filter(bot -> !bot.isStopped() && action != Action.MUTE && room.isEmpty())
            .map(bot -> "The bot " + bot.name() + " stops until an owner renews it.");
    // A muted person is still paged, and can take the page.
    Stream<String> onCall = action == Action.MUTE ? Stream.empty() : onCall(action, chat);
    return Stream.of(onCall, hooks, bots).flatMap(lines -> lines).distinct().toList();
  }

  private String describe(Hook hook, ChatView chat) {
    if (chat.room(hook.room()).filter(found -> !found.isVisibleTo(reader)).isPresent()) {
      return "Webhooks in private rooms that you aren't in stop until a moderator there renews"
          + " them.";
    }
    String pages =
        hook.alarm().pages().isEmpty() ? "" : ", which pages @" + hook.alarm().pages() + ",";
    return "The webhook " + hook.name() + pages + " stops until a moderator renews it.";
  }

  private Stream<String> onCall(Action action, ChatView chat) {
    Map<String, List<String>> members = new PeopleQueries(services.history()).groups();
    String result =
        action == Action.LIMIT
            ? "A limited account gets only the pages of its rooms."
            : "Nobody else in that group can take a page.";
    return PageQueries.Paging.calledGroups(new PageQueries(services.history()).groups())
        .flatMap(
            group ->
                places(group, chat)
                    .filter(place -> isAlone(members.getOrDefault(group, List.of()), place, chat))
                    .limit(1)
                    .map(place -> place.map(one -> " for #" + one.name()).orElse(""))
                    .map(
                        place ->
                            "%s is the only person on call in @%s%s. %s"
                                .formatted(account.name(), group, place, result)));
  }

  /** The group's other members may be unable to read the room in which a webhook pages it. */
  private Stream<Optional<Room>> places(String group, ChatView chat) {
    Stream<Optional<Room>> ofHooks =
        chat.moderation().hooksPaging(group).stream()
            .flatMap(hook -> chat.room(hook.room()).stream())
            .filter(one -> isAffected(one.createdIndex()) && one.isVisibleTo(reader))
            .sorted(Room.BY_AGE)
            .map(Optional::of);
    return room.isEmpty() ? Stream.concat(Stream.of(room), ofHooks) : ofHooks;
  }

  private boolean isAffected(long roomIndex) {
    return room.stream().allMatch(one -> one.createdIndex() == roomIndex);
  }

  /** Returns whether no other member could take a page there. */
  private boolean isAlone(List<String> members, Optional<Room> place, ChatView chat) {
    return members.stream()
        .flatMap(name -> services.accounts().named(name).stream())
        .map(Account::id)
        .filter(id -> chat.moderation().role(id) != Role.BOT)
        .filter(id -> place.stream().allMatch(one -> one.isVisibleTo(OptionalLong.of(id))))
        .filter(
            id ->
                chat.moderation()
                    .ban(who -> who.account() == id, place.map(Room::name), now())
                    .isEmpty())
        .toList()
        .equals(List.of(account.id()));
  }

  private long now() {
    return services.clock().millis();
  }
}

package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.LimitCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.transport.Json;
import dchat.client.tui.model.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Somebody who writes and changes rooms during a {@link Simulation}. Each version of a message
 * begins with a unique word, and each room has a unique topic, so that checks can recognize them.
 */
final class Colleague {
  final String name;

  /** The names that rooms take in turn. */
  final List<String> roomNames;

  /** The log indexes of the messages. */
  final List<Long> indexes = new ArrayList<>();

  /** The log index of each version of a message, by its first word. */
  final Map<String, Long> versions = new HashMap<>();

  private final SimulationCluster cluster;
  private final Random random;
  private final String reader;
  private final String suffix;
  private final List<Where> places = new ArrayList<>();
  private final Set<Ingredient> ingredients;
  private int ids;
  private boolean isReaderLimited;

  /** Where the last message was written. Races need several actions in one place. */
  private int busy;

  private static final class Where {
    private final List<Command.Say> messages = new ArrayList<>();
    private ConversationId id;
    private boolean isPrivate;

    private Where(ConversationId id) {
      this.id = id;
    }
  }

  /**
   * @param suffix keeps names and ids apart from those of other runs in the same cluster
   */
  Colleague(SimulationCluster cluster, Random random, String suffix, Set<Ingredient> ingredients) {
    this.ingredients = ingredients;
    this.cluster = cluster;
    this.random = random;
    this.suffix = suffix;
    name = "bob" + suffix;
    reader = "ann" + suffix;
    roomNames = Stream.of("ops", "far", "pricing", "spare").map(room -> room + suffix).toList();
    places.add(new Where(ConversationId.GENERAL));
    places.add(new Where(ConversationId.direct(reader)));
    for (String room : roomNames.subList(0, 3)) {
      places.add(create(room, room.startsWith("pricing")));
    }
    cluster.change(reader, AttentionCalls.setJoined(ConversationId.room(roomNames.get(1)), false));
  }

  private Where create(String room, boolean isPrivate) {
    Where where = new Where(ConversationId.room(room));
    where.isPrivate = isPrivate;
    cluster.change(name, Call.of("PUT", where.id.path(), Json.object().put("private", isPrivate)));
    cluster.send(Command.Change.topic(newId(), name, where.id, "topic " + newId()));
    if (isPrivate) {
      cluster.change(name, RoomCalls.addMember(room, reader));
    }
    return where;
  }

  private String newId() {
    return "m" + ++ids + suffix;
  }

  /** Notes a message of the reader, so that it gets replies and reactions, too. */
  void notice(Command.Say say) {
    for (int i = 0; i < places.size(); i++) {
      if (seenBy(reader, places.get(i)).equals(say.conversation())) {
        places.get(i).messages.add(say);
        busy = i;
      }
    }
  }

  /** Returns the indexes of two new messages, or none in a room that the reader has created. */
  List<Long> postTwice(ConversationId id) {
    int first = indexes.size();
    for (Where where : places) {
      for (int i = 0; i < 2 && seenBy(reader, where).equals(id); i++) {
        cluster
            .send(new Command.Say(newId(), name, where.id, text("m", false)))
            .answer()
            .ifPresent(reply -> indexes.add(reply.index()));
      }
    }
    return List.copyOf(indexes.subList(first, indexes.size()));
  }

  /** The reader leaves a public room on another device, misses a message, and joins again. */
  void postWhileReaderIsOut(Runnable stream) {
    Where where = places.get(2 + random.nextInt(places.size() - 2));
    if (!where.isPrivate) {
      setJoined(where.id, false);
      post(where, Optional.empty(), Optional.empty());
      stream.run();
      setJoined(where.id, true);
    }
  }

  private ConversationId seenBy(String user, Where where) {
    return where.id.isDirect() && user.equals(reader) ? ConversationId.direct(name) : where.id;
  }

  void act() {
    busy = random.nextBoolean() ? busy : random.nextInt(places.size());
    Where where = places.get(busy);
    int dice = random.nextInt(28);
    if (dice < 2 && ingredients.contains(Ingredient.ROOM_CHANGES)) {
      changeRoom(2 + random.nextInt(places.size() - 2));
    } else if (dice == 2 || dice == 3) {
      burst(where, Optional.empty());
    } else if (dice == 4 && ingredients.contains(Ingredient.LIMITS)) {
      changeLimit();
    } else if (dice < 10 || where.messages.isEmpty()) {
      post(where, Optional.empty(), Optional.empty());
    } else {
      int back = random.nextInt(Math.min(where.messages.size(), random.nextBoolean() ? 3 : 30));
      follow(where, where.messages.reversed().get(back));
    }
  }

  /** A limited reader can't come and go, so the colleague adds and removes them. */
  private void setJoined(ConversationId room, boolean isIn) {
    if (isReaderLimited) {
      cluster.change(
          name,
          isIn
              ? RoomCalls.addMember(room.name(), reader)
              : RoomCalls.removeMember(room.name(), reader));
    } else {
      cluster.change(reader, AttentionCalls.setJoined(room, isIn));
    }
  }

  private void changeLimit() {
    List<String> rooms =
        places.stream()
            .filter(where -> !where.id.isDirect() && !where.isPrivate && random.nextBoolean())
            .map(where -> where.id.name())
            .toList();
    isReaderLimited = random.nextInt(3) > 0;
    cluster.change(
        name,
        !isReaderLimited
            ? LimitCalls.lift(reader)
            : LimitCalls.limit(reader, Optional.of(rooms)).returning(Reply.class));
  }

  private void burst(Where where, Optional<ThreadRef> thread) {
    // A conversation in the background drops old messages when it has more than 120.
    int length = random.nextInt(25) == 0 ? 125 : random.nextInt(25);
    for (int i = ingredients.contains(Ingredient.BURSTS) ? length : 1; i >= 0; i--) {
      post(where, thread, Optional.empty());
    }
  }

  private void follow(Where where, Command.Say earlier) {
    String id = earlier.id();
    Optional<ThreadRef> thread =
        Optional.of(
                new ThreadRef(
                    earlier.thread().map(ThreadRef::id).orElse(id), random.nextInt(6) == 0))
            .filter(any -> ingredients.contains(Ingredient.THREADS));
    String author = earlier.user();
    switch (random.nextInt(13)) {
      case 0 -> burst(where, thread);
      case 1, 2, 3 -> post(where, thread, Optional.empty());
      case 4 -> post(where, earlier.thread(), Optional.of(id));
      case 5, 6 -> {
        String text = text(id, random.nextInt(3) == 0);
        if (ingredients.contains(Ingredient.EDITS)) {
          note(
              text,
              cluster.send(Command.Change.edit(newId(), author, seenBy(author, where), id, text)));
        }
      }
      case 7, 8 -> {
        if (ingredients.contains(Ingredient.DELETIONS)) {
          cluster.send(Command.Change.delete(newId(), author, seenBy(author, where), id));
        }
      }
      case 9 ->
          cluster.change(
              name, Call.of(random.nextInt(3) > 0 ? "PUT" : "DELETE", where.id.path(id) + "/pin"));
      default ->
          cluster.send(
              Command.Change.react(
                  newId(),
                  name,
                  where.id,
                  id,
                  Mode.Picking.REACTIONS.get(random.nextInt(2)),
                  random.nextInt(3) > 0));
    }
  }

  private void post(Where where, Optional<ThreadRef> thread, Optional<String> quoted) {
    String id = newId();
    String author =
        ingredients.contains(Ingredient.OTHER_DEVICE) && random.nextInt(8) == 0 ? reader : name;
    Command.Say say =
        new Command.Say(id, author, seenBy(author, where), text(id, random.nextInt(6) == 0), quoted)
            .in(thread);
    Outcome<Reply> outcome = cluster.send(say);
    note(say.text(), outcome);
    outcome
        .answer()
        .ifPresent(
            reply -> {
              where.messages.add(say);
              indexes.add(reply.index());
            });
  }

  private String text(String id, boolean mentions) {
    return id
        + "v"
        + ++ids
        + "."
        + (mentions ? " @" + reader : "")
        + " word".repeat(random.nextInt(5) == 0 ? random.nextInt(30) : 0);
  }

  private void note(String text, Outcome<Reply> outcome) {
    outcome.answer().ifPresent(reply -> versions.put(text.split(" ")[0], reply.index()));
  }

  private void changeRoom(int at) {
    Where where = places.get(at);
    String room = where.id.name();
    int dice = random.nextInt(4);
    if (dice == 0) {
      cluster.change(name, Call.of("DELETE", where.id.path()));
      places.set(at, create(room, random.nextBoolean()));
    } else if (dice == 1 || !where.isPrivate) {
      ConversationId free =
          roomNames.stream()
              .map(ConversationId::room)
              .filter(id -> places.stream().noneMatch(place -> place.id.equals(id)))
              .findFirst()
              .orElseThrow();
      cluster
          .change(name, RoomCalls.rename(room, free.name()))
          .answer()
          .ifPresent(reply -> where.id = free);
    } else {
      cluster.change(
          name,
          random.nextBoolean()
              ? RoomCalls.addMember(room, reader)
              : RoomCalls.removeMember(room, reader));
    }
  }
}

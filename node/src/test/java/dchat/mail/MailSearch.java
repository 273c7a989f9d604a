package dchat.mail;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.mail.MailPromise.MINUTE;
import static dchat.mail.MailedChat.GENERAL;

import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PushCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.ThreadRef;
import dchat.mail.MailPromise.Note;
import dchat.mail.MailPromise.Why;
import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One random history, in which Ann writes to three people who come and go. */
final class MailSearch {
  private static final int STEPS = 400;

  /** A mistake that the search has to notice. */
  enum Fault {
    NONE,
    RECORDS_NOTHING,
    TAKES_FAILURE_FOR_SUCCESS,
    RETRIES_REFUSALS,
    DOES_NOT_PAUSE,
    IGNORES_CONNECTIONS,
    IGNORES_LOST_ACCESS,
    RESTORE_LEAVES_INDEXES,
    NEW_ID_EACH_TIME
  }

  /** How the server treats one person, until a time. */
  private record Mood(Result answer, long until) {}

  private final Random random;
  private final Fault fault;
  private final Set<String> reached;
  private final MailedChat chat;
  private final List<MailPromise> people;
  private final Map<Long, String> ids = new HashMap<>();
  private final List<String> trace = new ArrayList<>();
  private long serverDownUntil;
  private long logDownUntil;
  private long failedAt;
  private final Map<String, Mood> moods = new HashMap<>();

  private MailSearch(long seed, Fault fault, Set<String> reached, MailedChat chat) {
    random = new Random(seed * 7_919);
    this.fault = fault;
    this.reached = reached;
    this.chat = chat;
    people = Stream.of("bob", "carl", "dora").map(name -> new MailPromise(name, reached)).toList();
  }

  static void run(long seed, Fault fault, Set<String> reached, Path folder)
      throws IOException, SQLException {
    try (var chat = new MailedChat(folder.resolve("seed" + seed))) {
      var search = new MailSearch(seed, fault, reached, chat);
      try {
        search.run();
      } catch (MailPromise.Broken e) {
        List<String> last =
            search.trace.subList(Math.max(0, search.trace.size() - 60), search.trace.size());
        throw new MailPromise.Broken(
            "seed %d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", last)));
      }
    }
  }

  private void run() throws IOException, SQLException {
    chat.register("ann");
    chat.accepted(new RoomCommand.AddPrivateRoom(chat.by("ann"), "staff"));
    for (MailPromise one : people) {
      chat.register(one.name);
      chat.accepted(new RoomCommand.AddToRoom(chat.by("ann"), "staff", chat.account(one.name)));
      chat.accepted(chat.direct(chat.id(), one.name, "ann"));
      chat.accepted(chat.post(one.name, one.name, "general"));
      setAddress(one);
      confirm(one);
    }
    chat.putOnCall(List.of("bob", "carl"));
    elect();
    int restoreAt = random.nextInt(2 * STEPS);
    for (int step = 0; step < STEPS; step++) {
      if (step == restoreAt) {
        restore();
      }
      step(people.get(random.nextInt(people.size())));
      people.forEach(MailPromise::markOptional);
    }
  }

  private void step(MailPromise one) {
    int choice = random.nextInt(100);
    if (choice < 30) {
      write(one);
    } else if (choice < 55) {
      if (!one.isOut(chat.now)) {
        act(one);
      }
    } else if (choice < 67) {
      happen(one);
    } else if (choice < 71) {
      chat.now += random.nextInt(30 * 60) * MINUTE;
    } else {
      for (int minutes = random.nextInt(25); minutes >= 0; minutes--) {
        tick();
      }
    }
  }

  private void write(MailPromise to) {
    String id = chat.id();
    String room = random.nextBoolean() ? "general" : "staff";
    switch (random.nextInt(10)) {
      case 0, 1, 2 ->
          send(
              id, chat.naming(to.name, chat.post(id, "ann", room)), room, Why.MENTION, List.of(to));
      case 3, 4 -> send(id, chat.direct(id, "ann", to.name), "direct", Why.DIRECT, List.of(to));
      case 5 ->
          send(id, chat.naming("channel", chat.post(id, "ann", room)), room, Why.CHANNEL, people);
      case 6 -> {
        var reply =
            new InThread(new ThreadRef(to.name, false), chat.post(id, "ann", "general").encoded());
        send(id, reply, "general", Why.REPLY, List.of(to));
      }
      case 7 -> {
        long message = chat.accepted(chat.post(id, "ann", room));
        var edit =
            new MessageCommand.EditMessage(
                chat.session("ann"), new Conversation.InRoom(room), id, "secret text!");
        apply(chat.naming(to.name, edit));
        ids.put(message, id);
        reach(to, new Note(chat.index(), message, chat.now, room, Why.MENTION));
      }
      case 8 ->
          send(
              id,
              chat.naming("oncall", chat.post(id, "ann", "general")),
              "general",
              Why.PAGE,
              people.subList(0, 2));
      default ->
          to.notes.stream()
              .filter(note -> note.why != Why.PAGE)
              .findFirst()
              .ifPresent(note -> delete(to, note));
    }
  }

  private void send(String id, LogCommand message, String where, Why why, List<MailPromise> to) {
    if (apply(message)) {
      ids.put(chat.index(), id);
      to.forEach(one -> reach(one, new Note(chat.index(), chat.index(), chat.now, where, why)));
    }
  }

  private void reach(MailPromise one, Note note) {
    note.isOptional = one.isDeactivated;
    one.notes.add(note);
  }

  private void delete(MailPromise to, Note note) {
    String id = ids.get(note.message);
    if (apply(
        note.why == Why.DIRECT
            ? new MessageCommand.DeleteDirect(chat.session("ann"), chat.account(to.name), id)
            : new MessageCommand.DeleteMessage(chat.session("ann"), note.where, id))) {
      people.forEach(one -> one.notes.removeIf(other -> other.message == note.message));
    }
  }

  /** Lets the person do something. */
  private void act(MailPromise one) {
    String where = List.of("general", "staff", "direct").get(random.nextInt(3));
    Conversation conversation =
        where.equals("direct") ? chat.with("ann") : new Conversation.InRoom(where);
    var session = chat.session(one.name);
    switch (random.nextInt(16)) {
      case 0, 1, 2 -> {
        if (apply(chat.read(one.name, conversation))) {
          one.notes.removeIf(note -> note.where.equals(where) && note.why != Why.REPLY);
          // Leaving a room drops its marker.
          one.readIndex = where.equals("staff") ? one.readIndex : chat.index();
        }
      }
      case 3 -> {
        apply(
            new AttentionCommand.ReadThread(
                session, GENERAL, one.name, chat.index(), chat.index()));
        if (one.notes.removeIf(note -> note.why == Why.REPLY)) {
          one.readIndex = chat.index();
        }
      }
      case 4, 5 -> {
        String level = List.of("all", "all", "mentions", "muted", "nothing").get(random.nextInt(5));
        if (apply(new AttentionCommand.SetLevel(session, conversation, level))) {
          one.levels.put(where, level);
        }
      }
      case 6 -> {
        one.pausedUntil = chat.now + (1 + random.nextInt(90)) * MINUTE;
        chat.accepted(
            new PeopleCommand.SetPause(chat.by(one.name), OptionalLong.of(one.pausedUntil)));
      }
      case 7 -> {
        one.hasQuietNights = !one.hasQuietNights;
        chat.accepted(
            new AttentionCommand.SetQuietHours(
                session, "UTC", one.hasQuietNights ? "mon-sun 00:00-08:00" : ""));
      }
      default -> {
        actUnnoticed(one);
        return;
      }
    }
    one.activeIndex = chat.index();
  }

  /** These don't end the day's wait. */
  private void actUnnoticed(MailPromise one) {
    switch (random.nextInt(16)) {
      case 0 -> {
        apply(
            new PushCommand.SetPush(chat.signIn(one.name), List.of(), chat.id(), "key", "secret"));
        one.deviceUntil = chat.now + MailedChat.SESSION.toMillis();
      }
      case 1, 2 -> setAddress(one);
      case 3 -> {
        if (apply(new MailCommand.StopMail(chat.account(one.name), one.since))) {
          one.stop();
        }
      }
      default -> confirm(one);
    }
  }

  private void setAddress(MailPromise one) {
    String address = one.name + "@" + chat.id() + ".example.org";
    if (apply(new MailCommand.SetAddress(chat.session(one.name), address, chat.id()))) {
      one.setAddress(address, chat.index(), chat.now);
    }
  }

  private void confirm(MailPromise one) {
    if (chat.apply(new MailCommand.ConfirmAddress(chat.account(one.name), one.since))
            instanceof Accepted done
        && !done.replayed()) {
      trace("confirm " + one.name);
      one.confirm(chat.index());
    }
  }

  /** Lets something happen to the person or the servers. */
  private void happen(MailPromise one) {
    long account = chat.account(one.name);
    switch (random.nextInt(14)) {
      case 12 ->
          moods.put(
              one.name,
              new Mood(
                  new Result.Deferred("450 greylisted"), chat.now + random.nextInt(600) * MINUTE));
      case 13 ->
          moods.put(
              one.name,
              new Mood(new Result.Refused("552 full"), chat.now + random.nextInt(3_000) * MINUTE));
      case 0, 1, 2 -> {
        one.isConnected = !one.isConnected && random.nextBoolean();
        trace(one.name + " is connected: " + one.isConnected);
      }
      case 3, 4, 5 -> changeAccess(one, account);
      case 6, 7 ->
          serverDownUntil = chat.now + random.nextInt(random.nextBoolean() ? 60 : 3_000) * MINUTE;
      case 8 -> logDownUntil = chat.now + random.nextInt(30) * MINUTE;
      case 9 -> {
        long millis = (1 + random.nextInt(120)) * MINUTE;
        var subject = Restriction.Subject.account(account, one.name);
        if (!one.isOut(chat.now)
            && apply(
                new ModerationCommand.Restrict(
                    ADMINISTRATOR,
                    chat.id(),
                    Restriction.Kind.BAN,
                    subject,
                    Optional.empty(),
                    "",
                    millis))) {
          one.bannedUntil = chat.now + millis;
          one.deviceUntil = 0;
        }
      }
      default -> {
        MailPromise dora = people.getLast();
        if (apply(
            new PeopleCommand.SetDeactivated(
                ADMINISTRATOR, chat.account(dora.name), !dora.isDeactivated))) {
          dora.isDeactivated = !dora.isDeactivated;
          dora.deviceUntil = 0;
        }
      }
    }
  }

  private void changeAccess(MailPromise one, long account) {
    LogCommand change =
        one.isInStaff
            ? new RoomCommand.RemoveFromRoom(chat.by("ann"), "staff", account)
            : new RoomCommand.AddToRoom(chat.by("ann"), "staff", account);
    if (fault == Fault.IGNORES_LOST_ACCESS || apply(change)) {
      one.isInStaff = !one.isInStaff;
    }
  }

  private void restore() throws IOException, SQLException {
    trace("restore");
    chat.restore();
    if (fault == Fault.RESTORE_LEAVES_INDEXES) {
      chat.node.sql("UPDATE chat_mail SET mailed_index = since");
    }
    people.forEach(MailPromise::restored);
    elect();
  }

  private void elect() {
    trace("new leader");
    failedAt = 0;
    people.forEach(MailPromise::leaderKilled);
    chat.elect(this::deliver, this::connected);
  }

  private Set<Long> connected() {
    return people.stream()
        .filter(one -> one.isConnected && fault != Fault.IGNORES_CONNECTIONS)
        .map(one -> chat.account(one.name))
        .collect(Collectors.toSet());
  }

  /** Lets a minute pass. Things may change between the look, the sending and the record. */
  private void tick() {
    chat.now += MINUTE;
    chat.outbox.look(this::commit);
    boolean isSending = !chat.tasks.isEmpty();
    if (isSending && random.nextInt(4) == 0) {
      happen(people.get(random.nextInt(people.size())));
      people.forEach(MailPromise::markOptional);
    }
    chat.runTasks();
    people.forEach(one -> one.looked(chat.now, failedAt));
    if (random.nextInt(isSending ? 6 : 200) == 0) {
      elect();
    }
  }

  private boolean commit(LogCommand record) {
    if (chat.now < logDownUntil) {
      return false;
    }
    people.forEach(one -> one.recorded(chat.now));
    return fault == Fault.RECORDS_NOTHING || apply(record);
  }

  /** While the server is down, it stands for one that has another password, too. */
  private Result deliver(Mail mail) {
    MailPromise to =
        people.stream().filter(one -> mail.to().startsWith(one.name)).findAny().orElseThrow();
    Mood mood = moods.getOrDefault(to.name, new Mood(null, 0));
    Result result =
        chat.now < serverDownUntil
            ? new Result.Failed("535")
            : chat.now < mood.until() ? mood.answer() : new Result.Sent("250");
    trace("mail to %s, %s, %s".formatted(mail.to(), result, mail.subject()));
    if (failedAt == chat.now) {
      throw new MailPromise.Broken("a server that has just failed gets another attempt");
    }
    failedAt = result instanceof Result.Failed ? chat.now : 0;
    Mail seen =
        fault == Fault.NEW_ID_EACH_TIME
            ? new Mail(chat.id(), mail.to(), mail.subject(), mail.text(), mail.stopLink())
            : mail;
    to.attempted(seen, result, chat.index(), chat.now);
    if (result instanceof Result.Sent && random.nextInt(4) == 0) {
      // The leader looks again while the server takes its time.
      reached.add("slow");
      chat.outbox.look(_ -> false);
    }
    return switch (fault) {
      case TAKES_FAILURE_FOR_SUCCESS -> new Result.Sent("250");
      case RETRIES_REFUSALS -> result instanceof Result.Refused ? new Result.Deferred("") : result;
      case DOES_NOT_PAUSE -> result instanceof Result.Failed ? new Result.Deferred("") : result;
      default -> result;
    };
  }

  private boolean apply(LogCommand command) {
    boolean isAccepted = chat.apply(command) instanceof Accepted;
    trace((isAccepted ? "" : "refused: ") + command);
    return isAccepted;
  }

  private void trace(String what) {
    trace.add("%s #%d %s".formatted(chat.clock.instant(), chat.index(), what));
  }
}

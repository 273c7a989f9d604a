package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.service.PagingModel.FIRST;
import static dchat.service.PagingModel.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand;
import dchat.chat.paging.PageQueries;
import dchat.service.AlertGroup.Mention;
import dchat.service.AlertGroup.Notification;
import dchat.service.AlertGroup.Outage;
import dchat.service.PagingRun.Entry;
import dchat.webhook.HookRequests;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Five people and Alertmanager, who act at random in a private room. One person is an outsider, and
 * one is always in the second group and never pages, so that each page has somebody to call.
 */
final class PagingUsers implements PagingRun.Cast {
  private static final String ROOM = "ops";
  private static final String HOOK = "alerts";

  /** Low, so that thirty alerts push the mention out of the text. */
  private static final int MAX_TEXT_LENGTH = 1_000;

  private record Source(AlertGroup alerts, OutagePromise promise) {}

  /** A notification on its way to each URL. */
  private static final class Sending {
    private final Source source;
    private final Notification notification;
    private boolean hasArrived;

    Sending(Source source, Notification notification) {
      this.source = source;
      this.notification = notification;
    }
  }

  /** Somebody has read a page's thread, and is about to answer. */
  private record Look(long thread, long page, Set<Outage> seen) {}

  private final PagingRun run;
  private final PagingModel model;
  private final int intervalSeconds;
  private final int secondsPerLook;
  private final boolean hookPages;
  private final List<SessionRef> people = new ArrayList<>();
  private final List<Source> sources = new ArrayList<>();
  private final List<Deque<Sending>> urls = new ArrayList<>();
  private final Deque<Look> looks = new ArrayDeque<>();
  private final Map<Long, String> messageIds = new HashMap<>();
  private final Map<Long, Long> newestMessages = new HashMap<>();
  private final List<Long> threadsOfPeople = new ArrayList<>();

  /** Those whose newest message, or a repeat of it, hasn't reached every URL and never will. */
  private final Set<Source> missed = new HashSet<>();

  PagingUsers(PagingRun run) {
    this.run = run;
    intervalSeconds = 10 + run.random.nextInt(6);
    secondsPerLook = run.oneOf(List.of(3, 10, 200));
    hookPages = run.oneIn(3);
    model = new PagingModel(1_000L * intervalSeconds, run.situations);
    for (String name : List.of("web", "db", "mail")) {
      Mention mention =
          hookPages
              ? Mention.NOWHERE
              : run.oneOf(List.of(Mention.IN_SUMMARY, Mention.IN_COMMON_ANNOTATION));
      sources.add(
          new Source(new AlertGroup(run, name, mention), new OutagePromise(model, run.situations)));
    }
    IntStream.rangeClosed(0, run.random.nextInt(2)).forEach(any -> urls.add(new ArrayDeque<>()));
  }

  @Override
  public void setUp() {
    while (people.size() < 5) {
      people.add(run.register("user" + people.size()));
    }
    run.commit(new RoomCommand.AddPrivateRoom(owner(), ROOM));
    for (SessionRef member : people.subList(0, 4)) {
      run.commit(new RoomCommand.AddToRoom(owner(), ROOM, member.account()));
      model.readers.add(member.account());
    }
    shift(FIRST);
    shift(SECOND);
    turnOn();
    run.commit(new WebhookCommand.AddHook(owner(), run.id(), HOOK, ROOM, "the hash of a token"));
    if (hookPages) {
      var change = new WebhookCommand.AlarmChange(Optional.of(FIRST), Optional.empty());
      run.commit(new WebhookCommand.SetHookAlarm(owner(), HOOK, change));
    }
  }

  @Override
  public Runnable timer(PagingRun.Node node) {
    return new DueTimer(
        node::leads,
        () -> node.replica.chat.lastAppliedIndex(),
        node.replica.queries,
        node,
        node::submit);
  }

  @Override
  public void act() {
    sendAlerts();
    List<Long> threads = List.copyOf(model.open().keySet());
    if (!threads.isEmpty() && run.oneIn(secondsPerLook)) {
      long thread = run.oneOf(threads);
      Set<Outage> seen = promise(thread).map(OutagePromise::shown).findAny().orElse(Set.of());
      looks.add(new Look(thread, model.open().get(thread), seen));
    }
    if (!looks.isEmpty() && run.oneIn(3)) {
      answer(looks.remove());
    }
    switch (run.random.nextInt(300)) {
      case 0, 1, 2 -> mention(Optional.empty());
      case 3 -> IntStream.range(0, 4).forEach(any -> mention(Optional.empty()));
      case 4, 5, 6 ->
          mention(
              threadsOfPeople.stream()
                  .skip(run.random.nextInt(3))
                  .findFirst()
                  .map(messageIds::get));
      case 7, 8, 9 -> shift(run.oneOf(List.of(FIRST, SECOND)));
      case 10, 11 ->
          threads.stream().filter(threadsOfPeople::contains).limit(1).forEach(this::delete);
      case 12 -> archiveAndRestore();
      case 13 -> turnOffAndOn();
      default -> {}
    }
  }

  // --- Alertmanager

  /** Each URL gets all notifications in order, and either may be behind. */
  private void sendAlerts() {
    for (Source source : sources) {
      source
          .alerts()
          .next()
          .map(notification -> new Sending(source, notification))
          .ifPresent(sending -> urls.forEach(url -> url.add(sending)));
    }
    for (int url = 0; url < urls.size(); url++) {
      boolean isAwake = urls.size() == 1 || run.oneIn(url == 0 ? 3 : 12);
      while (isAwake && !urls.get(url).isEmpty()) {
        deliver(urls.get(url).remove(), "node" + url);
      }
    }
  }

  /**
   * Sends no copy that the manual allows to be posted again: one that comes five minutes after its
   * message, or one of a repeat that the URLs haven't received equally often (see HookCopiesTest).
   */
  private void deliver(Sending sending, String host) {
    Notification sent = sending.notification;
    run.note(
        "%s gets %s: %d firing, %d of them listed, %d cut off"
            .formatted(
                host,
                sending.hasArrived ? "a copy" : "a notification",
                sent.firing().size(),
                sent.listed().size(),
                sent.truncated()));
    Entry entry =
        commit(
            HookRequests.command(run.chat().chat.view(), HOOK, sent.json(), host, MAX_TEXT_LENGTH));
    if (sending.hasArrived) {
      run.situations.count("a copy arrives");
      assertThat(entry.text()).as("what a copy posts").isEmpty();
    } else {
      sending.source.promise().arrived(sent, entry);
      entry.posted().ifPresent(any -> missed.remove(sending.source));
      if (missed.contains(sending.source)
          || entry.at() - sending.source.promise().postedAt() > 4 * PagingRun.MINUTE) {
        urls.forEach(url -> url.remove(sending));
      }
    }
    sending.hasArrived = true;
    check("while its alerts fire");
  }

  @Override
  public void leapt(long millis) {
    for (Deque<Sending> url : urls) {
      url.stream().filter(sending -> sending.hasArrived).forEach(lost -> missed.add(lost.source));
      url.removeIf(sending -> sending.hasArrived);
    }
  }

  // --- people

  /** An answer to an earlier page of the thread must not take the present one. */
  private void answer(Look look) {
    SessionRef by = run.oneOf(people);
    boolean isOpen = Long.valueOf(look.page()).equals(model.open().get(look.thread()));
    boolean reacts = isOpen && run.oneIn(3);
    String emoji = reacts && run.oneIn(4) ? "👍" : "✅";
    Entry entry =
        commit(
            reacts
                ? new React(
                    by,
                    new Conversation.InRoom(ROOM),
                    messageIds.get(
                        threadsOfPeople.contains(look.thread())
                            ? look.page()
                            : newestMessages.get(look.thread())),
                    emoji,
                    true)
                : new PagingCommand.TakePages(Origin.member(by, ""), List.of(look.page())));
    if (isOpen && "✅".equals(emoji) && model.readers.contains(by.account())) {
      assertThat(entry.took()).as("whether an answer counts").isTrue();
      model.taken(look.thread());
      promise(look.thread()).forEach(promise -> promise.taken(look.seen()));
    }
    check("after an answer");
  }

  private void mention(Optional<String> root) {
    int person = run.random.nextInt(3);
    SessionRef by = people.get(person);
    LogCommand post =
        new AsMember(by, new ChatCommand.Chat(run.id(), "user" + person, "@" + FIRST, ROOM));
    Entry entry =
        commit(
            root.<LogCommand>map(id -> new InThread(new ThreadRef(id, false), post.encoded()))
                .orElse(post));
    if (root.isEmpty()) {
      threadsOfPeople.add(entry.thread());
    }
    run.situations.countIf(root.isPresent(), "a person pages again");
    model.called(entry, by.account());
    check("after a mention");
  }

  /** A page that another message has joined would go on. PageRulesTest has that case. */
  private void delete(long thread) {
    if (model.page(thread).orElseThrow().isJoined) {
      return;
    }
    commit(new DeleteMessage(people.getFirst(), ROOM, messageIds.remove(model.open().get(thread))));
    model.ended(thread, "a deletion");
    check("after a deletion");
  }

  private void shift(String group) {
    List<Long> members =
        people.stream()
            .filter(one -> run.oneIn(3) || group.equals(SECOND) && one.equals(people.get(3)))
            .map(SessionRef::account)
            .toList();
    commit(new SetGroup(ADMINISTRATOR, group, members));
    model.groups.put(group, Set.copyOf(members));
  }

  private void turnOn() {
    commit(new PagingCommand.SetPaging(ADMINISTRATOR, FIRST, intervalSeconds, Optional.of(SECOND)));
  }

  /** That also forgets who has taken what. It is refused while the webhook pages. */
  private void turnOffAndOn() {
    if (commit(new PagingCommand.StopPaging(ADMINISTRATOR, FIRST)).took()) {
      stopAll("turning it off");
      sources.forEach(source -> model.ended(source.promise().thread(), "turning it off"));
      turnOn();
    }
  }

  private void archiveAndRestore() {
    for (boolean archived : List.of(true, false)) {
      commit(
          new RoomCommand.ChangeRoom(
              owner(),
              ROOM,
              Optional.empty(),
              OptionalInt.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.of(archived)));
      stopAll("archiving");
    }
  }

  private void stopAll(String cause) {
    for (long thread : model.open().keySet()) {
      model.ended(thread, cause);
      promise(thread).forEach(OutagePromise::stopped);
    }
    check("after " + cause);
  }

  // --- what they see

  @Override
  public void proposed(Entry entry, boolean isStale) {
    model.reach(entry);
    if (entry.posted().filter(it -> it.details().marks().contains("round")).isPresent()) {
      model.round(entry);
      if (!entry.called().isEmpty()) {
        promise(entry.thread()).forEach(OutagePromise::called);
      }
    } else if (entry.posted().isPresent()) {
      assertThat(entry.posted().get().details().mentioned().reached())
          .as("those whom a notice reaches")
          .isEmpty();
      if (entry.text().startsWith("Nobody")) {
        model.giveUp(entry.thread());
      }
    }
    sources.forEach(source -> source.promise().check());
  }

  @Override
  public void requireUpTo(long time) {
    model.requireRoundsUpTo(time);
  }

  @Override
  public void finish() {
    check("in the end");
    try {
      assertThat(run.chat().rows("chat_follower"))
          .filteredOn(row -> !threadsOfPeople.contains(Long.valueOf(row.split("\\|")[0])))
          .as("those who follow a program's thread")
          .isEmpty();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A page is open from a call until somebody ends it, or its sender says that nothing fires. */
  private void check(String when) {
    sources.forEach(source -> source.promise().check());
    Map<Long, Long> open =
        new PageQueries(run.chat().queries)
            .open(people.getFirst().account(), false, Long.MAX_VALUE, 1_000).items().stream()
                .collect(
                    Collectors.toMap(
                        page -> PagingRun.threadOf(page.message()), PageQueries.Open::id));
    assertThat(new TreeMap<>(open)).as("the open pages %s", when).isEqualTo(model.open());
  }

  private Entry commit(LogCommand command) {
    Entry entry = run.commit(command);
    model.reach(entry);
    entry
        .posted()
        .ifPresent(
            message -> {
              messageIds.put(entry.index(), message.id());
              newestMessages.put(entry.thread(), entry.index());
            });
    return entry;
  }

  private Stream<OutagePromise> promise(long thread) {
    return sources.stream().map(Source::promise).filter(promise -> promise.thread() == thread);
  }

  private Origin owner() {
    return Origin.member(people.getFirst(), "");
  }
}

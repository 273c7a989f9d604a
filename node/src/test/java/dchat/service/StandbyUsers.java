package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PushCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SsoCommand;
import dchat.chat.push.NewsQueries;
import dchat.chat.push.PushHistory;
import dchat.chat.push.Subscriber;
import dchat.service.PagingRun.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Three people with five phones, in a chat that nobody opens for months at a time. */
final class StandbyUsers implements PagingRun.Cast {
  private static final String GROUP = "oncall";
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long IDLE = 14 * DAY;
  private static final long TRUSTED = 90 * DAY;

  /** A phone that must ring. Its session ends at this time, and for this reason. */
  private record Phone(SessionRef session, long endsAt, String why, int rotations) {}

  private final PagingRun run;
  private final boolean hasOneSession;
  private final List<Long> people = new ArrayList<>();
  private final Map<String, Phone> phones = new TreeMap<>();
  private final Map<Long, Long> linkVersions = new HashMap<>();
  private final Set<Long> refused = new HashSet<>();
  private long pager;
  private List<Long> onCall = List.of();
  private int rotations;
  private long now;

  StandbyUsers(PagingRun run) {
    this.run = run;
    hasOneSession = run.oneIn(3);
  }

  @Override
  public void setUp() {
    pager = register("pager").account();
    while (people.size() < 3) {
      people.add(register("user" + people.size()).account());
    }
    commit(
        new ModerationCommand.ChangePolicy(
            ADMINISTRATOR, Map.of("sessions", hasOneSession ? "one" : "many")));
    rotate();
    commit(new PagingCommand.SetPaging(ADMINISTRATOR, GROUP, 10, Optional.empty()));
  }

  private SessionRef register(String name) {
    SessionRef session = run.register(name);
    var link = new SsoCommand.SsoLink(by(session), run.id(), identity(session.account()), "");
    linkVersions.put(session.account(), commit(link).index());
    return session;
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
    long person = run.oneOf(people);
    String address = "phone" + run.random.nextInt(5);
    switch (run.random.nextInt(32)) {
      case 0, 1, 2, 3, 4, 5, 6, 7 -> subscribe(person, address);
      case 8, 9, 10 -> idle();
      case 11, 12, 13, 14 -> page();
      case 15, 16 -> rotate();
      case 17 -> cleanUp(0);
      case 18 -> refuse(person);
      case 19, 20 -> Optional.ofNullable(phones.get(address)).ifPresent(this::signOut);
      case 21 -> Optional.ofNullable(phones.get(address)).ifPresent(this::remove);
      case 22 -> {
        commit(new PushCommand.RecordPush(0, List.of(address)));
        end("its service", phone -> phone.equals(phones.get(address)));
      }
      case 23, 24 -> endAllOf(person);
      default -> {}
    }
    checkHealth();
  }

  // --- what keeps a phone

  private void subscribe(long person, String address) {
    SessionRef session = signIn(person);
    commit(new PushCommand.SetPush(session, List.of(), address, "key", "secret"));
    end("another sign-in", phone -> phone.equals(phones.get(address)));
    phones.put(address, new Phone(session, now + IDLE, "expiry", rotations));
  }

  private SessionRef signIn(long person) {
    var newcomer =
        new SsoCommand.Newcomer(
            List.of("any"), Optional.empty(), Optional.empty(), List.of(), Optional.empty(), false);
    var session = new SsoCommand.NewSession(run.id(), true, IDLE, 90 * DAY, "a browser", "");
    Entry entry =
        commit(new SsoCommand.SsoSignIn(run.id(), identity(person), "", newcomer, session));
    assertThat(entry.took()).as("a sign-in succeeds").isTrue();
    linkVersions.put(person, entry.index());
    refused.remove(person);
    if (hasOneSession) {
      lapse(person, "displacement");
    }
    return new SessionRef(person, entry.index());
  }

  private void refuse(long person) {
    commit(new SsoCommand.SsoRefuse(person, linkVersions.get(person)));
    refused.add(person);
    lapse(person, "refusal");
  }

  private void lapse(long person, String why) {
    phones.replaceAll(
        (_, phone) ->
            phone.session().account() == person && phone.endsAt() > now
                ? new Phone(phone.session(), now, why, phone.rotations())
                : phone);
  }

  private void idle() {
    long millis = run.oneOf(List.of(5, 20, 45, 100)) * DAY;
    run.idle(millis);
    now += millis;
    if (!run.oneIn(3)) {
      // A clean-up acts on the time that the previous one has seen.
      cleanUp(millis);
      run.idle(DAY);
      cleanUp(DAY);
    }
  }

  private void cleanUp(long passedMillis) {
    boolean hasMore = commit(new CleanUp(LogCommand.LATEST_FORMAT, passedMillis)).took();
    while (hasMore) {
      hasMore = commit(new CleanUp()).took();
    }
  }

  private void rotate() {
    onCall = List.copyOf(Set.copyOf(List.of(run.oneOf(people), run.oneOf(people))));
    rotations++;
    commit(new PeopleCommand.SetGroup(ADMINISTRATOR, GROUP, onCall.stream().sorted().toList()));
  }

  // --- what ends one

  private void signOut(Phone phone) {
    if (commit(new AccountCommand.LogOut(phone.session())).took()) {
      run.situations.count("a sign-out ends a session");
      end("a sign-out", phone::equals);
    }
  }

  private void remove(Phone phone) {
    SessionRef old = phone.session();
    commit(
        run.oneIn(2)
            ? new AccountCommand.EndSessionOf(ADMINISTRATOR, old.account(), old.session())
            : new AccountCommand.EndSession(by(signIn(old.account())), old.session()));
    end("a removal", one -> one.session().equals(old));
  }

  private void endAllOf(long person) {
    String how = run.oneOf(List.of("a new password", "a reset", "a ban", "a deactivation"));
    String id = run.id();
    var account = run.chat().chat.accounts().withId(person).orElseThrow();
    List<LogCommand> commands =
        switch (how) {
          case "a new password" ->
              List.of(
                  new AccountCommand.ChangePassword(
                      id, signIn(person), account.passwordIndex(), "phc", Optional.of(id)));
          case "a reset" ->
              List.of(
                  new AccountCommand.AllowReset(ADMINISTRATOR, person, id, DAY),
                  new AccountCommand.ResetPassword(id, person, id, "phc", ""));
          case "a ban" ->
              List.of(
                  new ModerationCommand.Restrict(
                      ADMINISTRATOR,
                      id,
                      Restriction.Kind.BAN,
                      Restriction.Subject.account(person, account.name()),
                      Optional.empty(),
                      "",
                      0),
                  new ModerationCommand.Lift(ADMINISTRATOR, id));
          default ->
              List.of(
                  new PeopleCommand.SetDeactivated(ADMINISTRATOR, person, true),
                  new PeopleCommand.SetDeactivated(ADMINISTRATOR, person, false));
        };
    commands.forEach(command -> assertThat(commit(command).took()).as(how).isTrue());
    end(how, phone -> phone.session().account() == person);
  }

  private void end(String how, Predicate<Phone> meant) {
    List<Phone> ended = phones.values().stream().filter(meant).toList();
    ended.forEach(
        phone ->
            run.situations.countIf(phone.endsAt() <= now, how + " ends a phone without a session"));
    phones.values().removeAll(ended);
  }

  // --- the promise

  private void page() {
    var message = new ChatCommand.Chat(run.id(), "pager", "@" + GROUP, "general");
    Entry entry = commit(new AsMember(signIn(pager), message));
    assertThat(entry.called()).containsExactlyInAnyOrderElementsOf(onCall);
    checkCall(entry, false);
  }

  @Override
  public void proposed(Entry entry, boolean isStale) {
    now = entry.at();
    if (!entry.called().isEmpty()) {
      assertThat(entry.called()).isSubsetOf(onCall);
      checkCall(entry, true);
    }
  }

  private void checkCall(Entry call, boolean isRound) {
    Map<String, Phone> owed = new TreeMap<>(phones);
    owed.values().removeIf(phone -> !call.called().contains(phone.session().account()));
    var news = new NewsQueries(run.chat().queries);
    assertThat(news.calledBy(news.at(call.index()).orElseThrow()))
        .map(PushHistory.Device::address)
        .as("the phones that ring")
        .containsExactlyInAnyOrderElementsOf(owed.keySet());
    owed.values().stream()
        .filter(phone -> phone.endsAt() <= now)
        .forEach(phone -> countLapsed(phone, isRound));
  }

  private void countLapsed(Phone phone, boolean isRound) {
    var situations = run.situations;
    situations.count("a phone rings after its " + phone.why());
    situations.countIf(isRound, "a round rings without a session");
    situations.countIf(phone.rotations() < rotations, "a rotation calls a phone without a session");
    String when = subscriber(phone).isLapsed() ? "after" : "before";
    situations.countIf("expiry".equals(phone.why()), "a phone rings " + when + " the clean-up");
    situations.countIf(
        now - phone.endsAt() > TRUSTED, "a phone rings after the health has stopped counting it");
  }

  /** Clocks jump by hours, so the day around a limit is left out. */
  private void checkHealth() {
    assertThat(subscribers())
        .map(Subscriber::session)
        .as("the phones that are subscribed")
        .containsExactlyInAnyOrderElementsOf(
            phones.values().stream().map(phone -> phone.session().session()).toList());
    for (Phone phone : phones.values()) {
      long left = phone.endsAt() + TRUSTED - now;
      if (Math.abs(left) > DAY) {
        assertThat(subscriber(phone).isTrusted(now))
            .as("whether the health counts %s", phone)
            .isEqualTo(left > 0 && !refused.contains(phone.session().account()));
      }
    }
  }

  private List<Subscriber> subscribers() {
    return new PushHistory(run.chat().queries).subscribers();
  }

  private Subscriber subscriber(Phone phone) {
    long session = phone.session().session();
    return subscribers().stream().filter(one -> one.session() == session).findAny().orElseThrow();
  }

  private Entry commit(LogCommand command) {
    Entry entry = run.commit(command);
    now = entry.at();
    return entry;
  }

  private static Origin by(SessionRef session) {
    return Origin.member(session, "");
  }

  private static SsoCommand.Identity identity(long account) {
    return new SsoCommand.Identity("https://id.example", "subject" + account, "");
  }

  @Override
  public void leapt(long millis) {
    // PagingUsers checks when rounds are due.
  }

  @Override
  public void requireUpTo(long time) {
    // See leapt.
  }
}

package dchat.client.bench;

import dchat.time.TimeOrderedIds;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** A company of people with accounts. Decides who is in which rooms, and who writes what. */
final class People implements Crowd {
  /** How spawned nodes differ from the defaults, so that thousands of people can register fast. */
  static final List<String> NODE_OPTIONS =
      List.of(
          "-Ddchat.accounts.argon2id.memory-kib=64",
          "-Ddchat.accounts.argon2id.iterations=1",
          "-Ddchat.accounts.new-rooms=directory",
          "-Ddchat.http.trusted-proxies.0=127.0.0.1",
          "-Ddchat.http.limits.exempt.0=127.0.0.0/8",
          "-Ddchat.http.max-connections=100000");

  private static final int REGISTERING_AT_ONCE = 48;
  private static final int TYPING_SECONDS = 6;
  private static final int ONE_MENTION_IN = 10;
  private static final int ONE_REPLY_IN = 5;
  private static final int TAG_LENGTH = 6;

  /** A message that is being typed. */
  private record Draft(int author, int room, int mentioned, boolean reply) {}

  /** Has a fixed seed, so that all runs have the same rooms and nearly the same messages. */
  private final Random random = new Random(1);

  private final String tag = UUID.randomUUID().toString().substring(0, TAG_LENGTH) + "-";
  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Person> people = new ArrayList<>();
  private final List<List<Integer>> rooms = new ArrayList<>();
  private final Map<Integer, List<Integer>> members = new HashMap<>();
  private final Map<Integer, String> latest = new ConcurrentHashMap<>();
  private final Queue<Draft> drafts = new ConcurrentLinkedQueue<>();
  private final LoadPlan plan;
  private final Measurements measurements;
  private final LongConsumer onAcknowledged;
  private final Ledger ledger;

  /**
   * @param onAcknowledged receives the time at which the successful attempt began
   */
  People(
      LoadPlan plan, List<Target> nodes, Measurements measurements, LongConsumer onAcknowledged) {
    this.plan = plan;
    this.measurements = measurements;
    this.onAcknowledged = onAcknowledged;
    for (int i = 0; i < plan.people(); i++) {
      rooms.add(
          random.ints(1, plan.rooms() + 1).distinct().limit(plan.joinedRooms()).boxed().toList());
    }
    ledger = new Ledger(rooms);
    var world = new Person.World(plan.people(), tag, ledger, measurements, threads);
    for (int i = 0; i < plan.people(); i++) {
      // Nodes limit registrations and streams per address.
      String address = "X-Forwarded-For: 127.1.%d.%d\r\n".formatted(i / 256, i % 256);
      var browser = new Browser(new Route(i, nodes, address), measurements);
      people.add(new Person(i, rooms.get(i).getFirst(), browser, world));
      for (int room : rooms.get(i)) {
        members.computeIfAbsent(room, any -> new ArrayList<>()).add(i);
      }
    }
    double typing = Math.min(plan.people(), TYPING_SECONDS * plan.ratePerSecond().orElseThrow());
    IntStream.range(0, (int) typing).forEach(i -> drafts.add(draft()));
  }

  @Override
  public void prepare() throws IOException, InterruptedException {
    ExecutorService workers =
        Executors.newFixedThreadPool(REGISTERING_AT_ONCE, Thread.ofVirtual().factory());
    try {
      List<Future<Void>> registrations =
          IntStream.range(0, plan.people()).mapToObj(i -> workers.submit(() -> enter(i))).toList();
      for (Future<Void> registration : registrations) {
        Measurement.result(registration);
      }
    } catch (IOException e) {
      throw new IOException("can't register the people: " + e.getMessage(), e);
    } finally {
      workers.shutdownNow();
    }
  }

  private Void enter(int person) throws IOException, InterruptedException {
    Browser browser = people.get(person).browser();
    browser.register(name(person));
    for (int room : rooms.get(person)) {
      browser.ask("PUT " + Person.path(room) + "/members/me", "");
    }
    return null;
  }

  private String name(int person) {
    return "bench-" + tag + person;
  }

  private Draft draft() {
    int author = random.nextInt(plan.people());
    int room = anyOf(rooms.get(author));
    int mentioned = random.nextInt(ONE_MENTION_IN) == 0 ? anyOf(members.get(room)) : Ledger.NOBODY;
    return new Draft(author, room, mentioned, random.nextInt(ONE_REPLY_IN) == 0);
  }

  private int anyOf(List<Integer> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Lets somebody begin to type, and sends the oldest draft. */
  private void write(long dueNanos) throws InterruptedException {
    Draft begun = draft();
    drafts.add(begun);
    if (!begun.reply()) {
      people.get(begun.author()).type(begun.room());
    }
    send(drafts.remove(), dueNanos);
  }

  private void send(Draft draft, long dueNanos) throws InterruptedException {
    int room = draft.room();
    Person author = people.get(draft.author());
    Optional<String> root = Optional.ofNullable(latest.get(room)).filter(any -> draft.reply());
    int number =
        ledger.add(
            new Ledger.Entry(room, draft.author(), draft.mentioned(), root.isPresent(), dueNanos));
    String id = ids.next();
    String call = "POST /chat";
    String fields =
        "\"type\":\"chat\",\"id\":\"%s\",\"user\":\"%s\",\"room\":\"%s\""
            .formatted(id, name(draft.author()), LoadPlan.room(room));
    if (root.isPresent()) {
      call = "PUT " + Person.path(room) + "/messages/" + id;
      fields = "\"thread\":\"" + root.get() + "\"";
    }
    String text = "\"text\":\"" + text(number, draft.mentioned()) + "\"}";
    if (draft.mentioned() != Ledger.NOBODY) {
      author.browser().checkAudience("POST " + Person.path(room) + "/audience", "{" + text);
    }
    String body = "{" + fields + "," + text;
    Optional<Browser.Answer> answer = author.browser().measure(Kind.WRITE, dueNanos, call, body);
    if (answer.isEmpty()) {
      return;
    }
    onAcknowledged.accept(answer.get().begunNanos());
    ledger.acknowledged(number);
    long index = LoadClient.indexes(answer.get().body()).getFirst();
    root.ifPresentOrElse(
        thread -> author.readThread(room, thread, index), () -> latest.put(room, id));
  }

  private String text(int number, int mentioned) {
    String start = tag + number + (mentioned == Ledger.NOBODY ? " " : " @" + name(mentioned) + " ");
    return start + Messages.text(Math.max(1, plan.textBytes() - start.length()), number);
  }

  @Override
  public List<EventStreams.Reader> readers() {
    return List.copyOf(people);
  }

  @Override
  public Load.Client client(int number) {
    return (kind, dueNanos) -> write(dueNanos);
  }

  @Override
  public boolean hasEverything(EventStreams streams) {
    return ledger.balance().lost() == 0;
  }

  @Override
  public Optional<Ledger.Balance> settle(EventStreams streams) {
    Ledger.Balance balance = ledger.balance();
    measurements.failed("message lost", measurements.beginNanos(), balance.lost());
    measurements.failed("message doubled", measurements.beginNanos(), balance.doubled());
    return Optional.of(balance);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
    people.forEach(person -> person.browser().close());
  }
}

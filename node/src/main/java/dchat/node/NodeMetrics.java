package dchat.node;

import dchat.chat.file.FileHealth;
import dchat.http.api.HttpMeter;
import dchat.raft.RaftActor.ClusterView;
import dchat.raft.RaftActor.PeerProgress;
import dchat.raft.RaftMeter;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.service.MailOutcomes;
import dchat.service.Overload;
import dchat.service.PushOutcomes;
import dchat.verification.Difference;
import dchat.verification.VerificationStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * All metrics of a node, by their names in Prometheus. Only this class knows the metrics library;
 * other classes use small interfaces. Reads the state when the metrics are requested. Records only
 * durations and events as they happen, once per batch or request.
 */
final class NodeMetrics implements RaftMeter, HttpMeter, Consumer<RaftStatus>, AutoCloseable {
  /** From the duration of a local disk write to the longest time a client waits. */
  private static final Duration[] BUCKETS = {
    Duration.ofNanos(250_000),
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofNanos(2_500_000),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofMillis(500),
    Duration.ofSeconds(1),
    Duration.ofMillis(2_500),
    Duration.ofSeconds(5)
  };

  private static final String[] STATUS_CLASSES = {"other", "1xx", "2xx", "3xx", "4xx", "5xx"};

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics garbage = new JvmGcMetrics();
  private final AtomicReference<Moment> moment;
  private final MultiGauge peerLag;
  private final MultiGauge peerContact;
  private final MultiGauge roundTrips;
  private final MultiGauge electionTimeout;
  private final MultiGauge differences;
  private final MultiGauge problems;
  private final Timer journal;
  private final Timer append;
  private final Timer commit;
  private final Timer apply;
  private final DistributionSummary journalEntries;
  private final DistributionSummary applyEntries;
  private final Map<Rejection, Counter> rejected = new EnumMap<>(Rejection.class);
  private final Counter leaderChanges;

  private volatile Supplier<Map<String, Long>> openProblems = Map::of;

  // Used only by the thread that reports the status.
  private Optional<NodeId> lastLeader = Optional.empty();

  /**
   * @param initial the status before the replica has reported one
   */
  NodeMetrics(String clusterName, RaftStatus initial) {
    registry.config().commonTags("cluster", clusterName, "node", initial.self().value());
    moment =
        new AtomicReference<>(
            new Moment(
                viewOf(initial),
                false,
                0,
                VerificationStatus.NONE,
                new FileHealth(0, 0, 0, 0, List.of()),
                Overload.State.IDLE,
                0));
    bindJvm();
    bindLoad();

    for (RaftStatus.Role role : RaftStatus.Role.values()) {
      gauge(
          "dchat.raft.role",
          "1 for the node's role",
          Tags.of("role", name(role)),
          now -> now.view().status().role() == role ? 1 : 0);
    }
    gauge("dchat.raft.term", "Current term", status -> status.term());
    gauge("dchat.raft.leader.known", "1 if a leader is known", s -> s.leader().isPresent() ? 1 : 0);
    gauge("dchat.raft.last.log.index", "Last entry of the log", RaftStatus::lastLogIndex);
    gauge(
        "dchat.raft.commit.index", "Highest entry known to be committed", RaftStatus::commitIndex);
    gauge("dchat.raft.applied.index", "Highest entry applied", RaftStatus::appliedIndex);
    gauge(
        "dchat.raft.apply.lag.entries",
        "Committed entries that this node hasn't applied",
        RaftStatus::lag);
    gauge(
        "dchat.raft.proposals.in.flight",
        "Entries of this leader that aren't applied yet; 0 elsewhere",
        status -> status.isLeader() ? status.lastLogIndex() - status.appliedIndex() : 0);
    gauge(
        "dchat.raft.trouble",
        "1 if a problem stops the node from working",
        status -> status.trouble().isPresent() ? 1 : 0);
    for (Member.Suffrage suffrage : Member.Suffrage.values()) {
      gauge(
          "dchat.raft.members",
          "Members of the cluster",
          Tags.of("suffrage", name(suffrage)),
          now -> count(now.view().status().membership(), suffrage));
    }
    gauge(
        "dchat.raft.voter",
        "1 if the node is a voter, 0 for learners and observers",
        status -> isVoter(status) ? 1 : 0);
    gauge("dchat.ready", "1 if the node is ready", Tags.empty(), now -> now.ready() ? 1 : 0);
    gauge("dchat.http.event.streams", "Open event streams", Tags.empty(), Moment::eventStreams);
    gauge("dchat.warnings", "Warnings in dchat cluster status", Tags.empty(), Moment::warnings);
    gauge(
        "dchat.verification.last.success.timestamp.seconds",
        "When a majority last had the same tables as this node; 0 if not since its start",
        Tags.empty(),
        now -> now.verification().verifiedAt().map(Instant::getEpochSecond).orElse(0L));
    fileParts("checked", "Parts of files compared with their checksums", FileHealth::checked);
    fileParts("damaged", "Parts of files found damaged", FileHealth::damaged);
    fileParts("repaired", "Parts of files replaced by a peer's copy", FileHealth::repaired);
    gauge(
        "dchat.file.parts.unrepaired",
        "Parts of files that are damaged now",
        Tags.empty(),
        now -> now.files().unrepaired());
    differences =
        MultiGauge.builder("dchat.verification.difference")
            .description("1 for each table in which a replica differs, or did within a day")
            .register(registry);
    problems =
        MultiGauge.builder("dchat.health.problems")
            .description("Open problems that the owners were warned of")
            .register(registry);
    peerLag =
        MultiGauge.builder("dchat.raft.peer.lag.entries")
            .description("Entries of this leader's log that aren't durable on a peer yet")
            .register(registry);
    peerContact =
        MultiGauge.builder("dchat.raft.peer.last.contact")
            .description("Time since a peer last answered this leader")
            .baseUnit("seconds")
            .register(registry);
    roundTrips =
        MultiGauge.builder("dchat.raft.peer.round.trip.seconds")
            .description("Shortest recent round trip to a member that answers")
            .register(registry);
    electionTimeout =
        MultiGauge.builder("dchat.raft.election.timeout.seconds")
            .description("The ends of the range of election timeouts in use")
            .register(registry);

    journal = timer("dchat.raft.journal.write", "A write to the journal, until it is durable");
    append = timer("dchat.raft.append", "Entries sent to a peer, until it holds them durably");
    commit = timer("dchat.raft.commit", "A batch of proposals, until it is committed");
    apply = timer("dchat.raft.apply", "A batch of committed entries in the state machine");
    journalEntries = summary("dchat.raft.journal.write.entries", "Entries in one journal write");
    applyEntries = summary("dchat.raft.apply.entries", "Entries in one batch applied");
    for (Rejection why : Rejection.values()) {
      rejected.put(
          why,
          Counter.builder("dchat.raft.proposals.rejected")
              .description("Commands refused without being proposed")
              .tag("reason", name(why))
              .register(registry));
    }
    leaderChanges =
        Counter.builder("dchat.raft.leader.changes")
            .description("How often the leader changed")
            .register(registry);
  }

  private void bindLoad() {
    gauge(
        "dchat.overloaded",
        "1 if the node can't keep up with its clients, or refuses them",
        Tags.empty(),
        now -> now.load().isOverloaded() ? 1 : 0);
    gauge(
        "dchat.http.event.streams.limit",
        "How many event streams the node accepts",
        Tags.empty(),
        now -> now.load().streams().max());
    gauge(
        "dchat.http.memory.budget.usage",
        "The part of the memory for requests that is in use",
        Tags.empty(),
        now -> now.load().budgetUsage());
    gauge(
        "dchat.http.queue.delay.seconds",
        "How long a recent task waited for HTTP's threads",
        Tags.empty(),
        now -> now.load().queueDelay().toNanos() / 1e9);
    gauge(
        "dchat.http.admission.delay.seconds",
        "How long the oldest new connection has been waiting",
        Tags.empty(),
        now -> now.load().admissionDelay().toNanos() / 1e9);
  }

  /** Adds the metrics of parts that start later than consensus. */
  void bindPaging(PushOutcomes pushes, Supplier<Number> failing, RoundCount rounds) {
    for (PushOutcomes.Kind kind : PushOutcomes.Kind.values()) {
      FunctionCounter.builder("dchat.push.attempts", pushes, all -> all.total(kind))
          .description("Attempts to pass a notification to a push service")
          .tag("outcome", name(kind))
          .register(registry);
    }
    Gauge.builder("dchat.push.services.failing", failing)
        .description("Push services that accept nothing from the leader")
        .register(registry);
    FunctionCounter.builder("dchat.page.rounds", rounds, RoundCount::total)
        .description("Rounds of pages that nobody had taken")
        .register(registry);
  }

  void bindHealth(Supplier<Map<String, Long>> openByKind) {
    openProblems = openByKind;
  }

  void bindMail(MailOutcomes mails) {
    for (MailOutcomes.Kind kind : MailOutcomes.Kind.values()) {
      FunctionCounter.builder("dchat.mail.attempts", mails, all -> all.total(kind))
          .description("Attempts to pass a mail to the mail server")
          .tag("outcome", name(kind))
          .register(registry);
    }
  }

  private void bindJvm() {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    garbage.bindTo(registry);
  }

  // --- consensus

  @Override
  public void accept(RaftStatus now) {
    if (now.leader().isPresent() && !lastLeader.equals(Optional.of(now.leader().get().id()))) {
      lastLeader = Optional.of(now.leader().get().id());
      leaderChanges.increment();
    }
  }

  @Override
  public void journalWritten(int entries, long nanos) {
    journal.record(nanos, TimeUnit.NANOSECONDS);
    journalEntries.record(entries);
  }

  @Override
  public void appended(long nanos) {
    append.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void committed(long nanos) {
    commit.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void applied(int entries, long nanos) {
    apply.record(nanos, TimeUnit.NANOSECONDS);
    applyEntries.record(entries);
  }

  @Override
  public void rejected(Rejection why) {
    rejected.get(why).increment();
  }

  // --- HTTP

  @Override
  public Route route(String method, String route) {
    // Create a timer only when a response of its status class occurs, because most never do.
    Map<String, Timer> timers = new ConcurrentHashMap<>();
    return (status, nanos) -> {
      int leading = status / 100;
      String statusClass = STATUS_CLASSES[leading < STATUS_CLASSES.length ? leading : 0];
      Timer timer = timers.get(statusClass);
      if (timer == null) {
        timer = timers.computeIfAbsent(statusClass, s -> requests(method, route, s));
      }
      timer.record(nanos, TimeUnit.NANOSECONDS);
    };
  }

  private Timer requests(String method, String route, String statusClass) {
    return Timer.builder("dchat.http.requests")
        .description("Requests, until the response begins")
        .tags("method", method, "route", route, "status", statusClass)
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  @Override
  public String page(Moment now) {
    moment.set(now);
    List<Row<?>> lags = new ArrayList<>();
    List<Row<?>> contacts = new ArrayList<>();
    for (PeerProgress peer : now.view().peers()) {
      Tags tags = Tags.of("peer", peer.id().value());
      long lag = Math.max(0, now.view().status().lastLogIndex() - peer.matchIndex());
      lags.add(Row.of(tags, () -> lag));
      peer.lastContactMillis()
          .ifPresent(millis -> contacts.add(Row.of(tags, () -> millis / 1000.0)));
    }
    peerLag.register(lags, true);
    peerContact.register(contacts, true);
    differences.register(rowsOf(now.verification().differences()), true);
    List<Row<?>> open = new ArrayList<>();
    openProblems.get().forEach((kind, count) -> open.add(Row.of(Tags.of("kind", kind), count)));
    problems.register(open, true);
    register(now.view().timing());
    return registry.scrape();
  }

  private void register(Optional<Timing> known) {
    List<Row<?>> times = new ArrayList<>();
    List<Row<?>> bounds = new ArrayList<>();
    known.ifPresent(
        timing -> {
          timing.roundTrips().forEach((id, time) -> times.add(seconds("peer", id.value(), time)));
          bounds.add(seconds("bound", "min", timing.electionTimeoutMin()));
          bounds.add(seconds("bound", "max", timing.electionTimeoutMax()));
        });
    roundTrips.register(times, true);
    electionTimeout.register(bounds, true);
  }

  private static Row<?> seconds(String label, String value, Duration time) {
    return Row.of(Tags.of(label, value), () -> time.toNanos() / 1e9);
  }

  private static List<Row<?>> rowsOf(List<Difference> differences) {
    List<Row<?>> rows = new ArrayList<>();
    for (Difference difference : differences) {
      Tags tags = Tags.of("replica", difference.node().value(), "state", name(difference.state()));
      difference.tables().forEach(table -> rows.add(Row.of(tags.and("table", table), 1)));
    }
    return rows;
  }

  @Override
  public void close() {
    garbage.close();
    registry.close();
  }

  // --- creating meters

  private void gauge(String name, String what, ToDoubleFunction<RaftStatus> value) {
    gauge(name, what, Tags.empty(), now -> value.applyAsDouble(now.view().status()));
  }

  private void gauge(String name, String what, Tags tags, ToDoubleFunction<Moment> value) {
    Gauge.builder(name, moment, latest -> value.applyAsDouble(latest.get()))
        .description(what)
        .tags(tags)
        .register(registry);
  }

  private void fileParts(String name, String what, ToDoubleFunction<FileHealth> value) {
    FunctionCounter.builder(
            "dchat.file.parts." + name, moment, latest -> value.applyAsDouble(latest.get().files()))
        .description(what)
        .register(registry);
  }

  private Timer timer(String name, String what) {
    return Timer.builder(name).description(what).serviceLevelObjectives(BUCKETS).register(registry);
  }

  private DistributionSummary summary(String name, String what) {
    return DistributionSummary.builder(name).description(what).register(registry);
  }

  private static ClusterView viewOf(RaftStatus status) {
    return new ClusterView(status, List.of());
  }

  private static boolean isVoter(RaftStatus status) {
    return status
        .membership()
        .find(status.self())
        .filter(self -> self.suffrage() == Member.Suffrage.VOTER)
        .isPresent();
  }

  private static long count(Membership membership, Member.Suffrage suffrage) {
    return membership.members().stream().filter(m -> m.suffrage() == suffrage).count();
  }

  private static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

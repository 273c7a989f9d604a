package dchat.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.CommandCodec;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PublicHistory;
import dchat.chat.file.CheckedFiles;
import dchat.chat.file.PartRecovery;
import dchat.chat.search.SearchIndex;
import dchat.chat.snapshot.Backup;
import dchat.health.Health;
import dchat.health.HealthWatch;
import dchat.health.NodeReport.Machine;
import dchat.http.api.AdminToken;
import dchat.http.api.HttpSettings;
import dchat.node.Integrations;
import dchat.presence.ActiveUsers;
import dchat.presence.Presence;
import dchat.process.Await;
import dchat.raft.RaftActor;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.raft.cluster.Warning;
import dchat.raft.log.LogEntry;
import dchat.service.AccountSettings;
import dchat.service.AuditLines;
import dchat.service.Authenticator;
import dchat.service.Consensus;
import dchat.service.HeapBudget;
import dchat.service.HeapPlan;
import dchat.service.Jobs;
import dchat.service.MailOutcomes;
import dchat.service.MailSettings;
import dchat.service.MentionResolver;
import dchat.service.NodeName;
import dchat.service.OutboundProxy;
import dchat.service.Overload;
import dchat.service.PeerCalls;
import dchat.service.PublicNames;
import dchat.service.PushOutcomes;
import dchat.service.Services;
import dchat.storage.DataFolder;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import dchat.verification.Decision;
import dchat.verification.Verdict;
import dchat.verification.VerificationStatus;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.util.ByteString;

/**
 * A node's HTTP API on a real socket, with a real chat and a fake Raft. The fake records requests
 * and returns the responses that the test sets.
 */
public final class HttpFixture implements AutoCloseable {
  public static final long T0 = 1_700_000_000_123L;
  static final Member NODE0 = member("node0", 9000);
  static final Member NODE1 = member("node1", 9001);
  private static final ObjectMapper JSON = new ObjectMapper();

  public final List<RaftActor.Propose> proposed = new CopyOnWriteArrayList<>();
  final AtomicReference<RaftStatus> status = new AtomicReference<>(leading(1, 0));

  /** Raft's response to a proposal; empty for none. */
  public volatile Function<RaftActor.Propose, Optional<RaftActor.ProposeReply>> raft = this::commit;

  /** Answers several commands that are proposed together. */
  volatile Consumer<RaftActor.ProposeAll> raftForAll = this::proposeEach;

  /** How long {@link #request} waits for a response, and how {@link #send} reads it. */
  volatile Duration responseTimeout = Duration.ofSeconds(20);

  volatile HttpResponse.BodyHandler<String> bodies = HttpResponse.BodyHandlers.ofString();

  /** The node's clock, which decides when sessions expire. */
  public volatile long nowMillis = T0;

  /** Entries carry this time, plus their index. */
  public volatile long logMillis = T0;

  volatile List<RaftActor.PeerProgress> progress = List.of();
  volatile Timing timing = new Timing(Duration.ofMillis(300), Duration.ofMillis(500), Map.of());

  final AtomicReference<NodeName> ownName = new AtomicReference<>(NodeName.unknown(List.of()));
  final AtomicReference<Optional<String>> exclusion = new AtomicReference<>(Optional.empty());
  final AtomicReference<VerificationStatus> verification =
      new AtomicReference<>(VerificationStatus.NONE);
  final AtomicReference<Decision> decision = new AtomicReference<>(Decision.KEEPS);
  final AtomicReference<CompletionStage<Verdict>> verdict =
      new AtomicReference<>(CompletableFuture.completedFuture(Verdict.VERIFIED));

  volatile boolean isStopping;
  volatile boolean diskIsAlmostFull;
  final AtomicInteger freeSpaceChecks = new AtomicInteger();
  final AtomicReference<Optional<String>> diskFailure = new AtomicReference<>(Optional.empty());
  final AtomicReference<Optional<String>> databaseTrouble = new AtomicReference<>(Optional.empty());

  /** Requests to Raft about reads and members. The responses are set below; empty for none. */
  public final List<RaftActor.Request> asked = new CopyOnWriteArrayList<>();

  volatile Function<RaftActor.ReadIndex, Optional<RaftActor.ReadReply>> readIndex =
      ask -> Optional.of(ready());

  volatile Function<RaftActor.AwaitApplied, Optional<RaftActor.ReadReply>> awaitApplied =
      ask -> Optional.of(ready());

  volatile Function<RaftActor.Request, Optional<RaftActor.AdminReply>> admin =
      ask -> Optional.of(new RaftActor.Done("done", Optional.empty()));

  /** Whether Raft responds to {@link RaftActor.GetClusterView}. */
  volatile boolean answersView = true;

  volatile List<Warning> warnings = List.of();

  /** Receives the calls and answers that this node sends to other members. */
  volatile Consumer<String> toPeers = text -> {};

  final PeerCalls peers = new PeerCalls("test", status::get, (to, text) -> toPeers.accept(text));
  public final PublicHistory queries;
  public final ChatStateMachine chat;
  public final EventFeed<ByteString> feed;
  final SearchIndex search;
  final Presence presence = new Presence(() -> Instant.ofEpochMilli(nowMillis));
  final RecordingMeter meter = new RecordingMeter();
  public final HttpServer server;

  /** As with the smallest heap. */
  public final HeapBudget budget =
      new HeapBudget(HeapPlan.of(ConfigFactory.load(), 128 << 20).budget());

  /** The configured admin token, or one that was created in the data folder. */
  public final Optional<AdminToken> adminToken;

  final HealthWatch watch;
  public final Services services;
  private final NodeData data;
  private final ActorTestKit kit;
  private final ActorRef<RaftActor.Command> raftActor;
  private final HttpClient client =
      HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build();

  public HttpFixture(ActorTestKit kit, Path folder, String... overrides) throws Exception {
    this(kit, NewData.in(folder), folder, overrides);
  }

  /**
   * @param data is closed with this node, unless it is on a PostgreSQL server that tests share
   * @param folder contains the admin token
   */
  public HttpFixture(ActorTestKit kit, NodeData data, Path folder, String... overrides)
      throws Exception {
    this.kit = kit;
    this.data = data;
    queries = new PublicHistory(data.chat().reader());
    HttpSettings settings = settings(overrides);
    feed = HttpServer.feed(kit.system(), settings, queries);
    var activeUsers = new ActiveUsers(queries);
    search = new SearchIndex(data, queries, ForkJoinPool.commonPool());
    chat =
        new ChatStateMachine(
            data.chat().writer(),
            data.chat().reader(),
            ChatListener.all(feed, activeUsers, search, new AuditLines(() -> true)));
    raftActor = kit.spawn(fakeRaft());
    adminToken = Optional.of(settings.adminToken().orElseGet(() -> AdminToken.keptIn(folder)));
    var consensus =
        new Consensus(
            kit.system(),
            raftActor,
            status::get,
            () -> chat.view().appliedIndex(),
            settings.proposeTimeout(),
            settings.readTimeout(),
            Optional::empty,
            new MentionResolver(chat::view, chat.accounts(), presence));
    AccountSettings accountSettings = accounts(overrides);
    InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
    services =
        new Services(
            "test",
            consensus,
            new Authenticator(
                chat::view,
                chat.accounts(),
                queries,
                consensus,
                accountSettings,
                clock,
                ForkJoinPool.commonPool()),
            accountSettings,
            MailSettings.from(
                ConfigFactory.parseString(String.join("\n", overrides))
                    .withFallback(ConfigFactory.load().getConfig("dchat"))
                    .getConfig("mail"),
                settings.publicUrl().or(() -> Optional.of("https://chat.example.org"))),
            exclusion::get,
            diskFailure::get,
            () -> {
              freeSpaceChecks.incrementAndGet();
              return OptionalLong.of(diskIsAlmostFull ? 0 : 1L << 40);
            },
            chat::view,
            chat.accounts(),
            queries,
            new CheckedFiles(data.chat(), PartRecovery.NONE, reason -> {}),
            search,
            presence,
            activeUsers,
            this::backup,
            verification::get,
            verdict::get,
            node -> CompletableFuture.completedFuture(decision.get()),
            peers,
            new PublicNames(consensus::status, peers, ownName::get),
            new Jobs(
                kit.system().scheduler(),
                () -> TimeUnit.MILLISECONDS.toNanos(nowMillis),
                () -> isStopping),
            new Overload(),
            url -> settings.pushServices().refusal(url).isEmpty(),
            new PushOutcomes(clock),
            new MailOutcomes(clock),
            Optional::empty,
            clock);
    watch =
        new HealthWatch(
            services, () -> Machine.UNKNOWN, databaseTrouble::get, Duration.ofMinutes(5), Map.of());
    server = start(settings).toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  Health health() {
    watch.refresh();
    return watch.health(Optional.empty());
  }

  /** Starts another HTTP server for this node. */
  CompletionStage<HttpServer> start(HttpSettings settings) {
    return HttpServer.start(
        kit.system(),
        new HttpServer.Setup(
            settings,
            services,
            budget,
            feed,
            meter,
            adminToken,
            Optional.empty(),
            watch,
            new Integrations(kit.system())));
  }

  static ActorTestKit kit() {
    return ActorTestKit.create(
        "http-test",
        ConfigFactory.parseString("pekko { actor.provider = local, daemonic = on }")
            .withFallback(ConfigFactory.load()));
  }

  public static HttpSettings settings(String... overrides) {
    Config defaults = ConfigFactory.load().getConfig("dchat.http");
    String testSettings = "host = 127.0.0.1\nport = 0\nevents.heartbeat-interval = 100 ms\n";
    return HttpSettings.from(
        ConfigFactory.parseString(testSettings + String.join("\n", overrides))
            .withFallback(defaults));
  }

  /** Returns settings with a fast password hash and, unless a test sets them, very high limits. */
  static AccountSettings accounts(String... overrides) {
    String testSettings =
        """
        argon2id { memory-kib = 64, iterations = 1 }
        limits {
          logins-per-name.at-once = 1000
          logins-per-address.at-once = 1000
          registrations.at-once = 1000
          lookups.at-once = 1000
          free-failures = 1000
        }
        """;
    String accountOverrides =
        Stream.of(overrides)
            .filter(line -> line.startsWith("accounts."))
            .map(line -> line.substring("accounts.".length()))
            .collect(Collectors.joining("\n"));
    return AccountSettings.from(
        ConfigFactory.parseString(testSettings + accountOverrides)
            .withFallback(ConfigFactory.load().getConfig("dchat.accounts")),
        OutboundProxy.NONE);
  }

  private Behavior<RaftActor.Command> fakeRaft() {
    return Behaviors.receive(RaftActor.Command.class)
        .onMessage(
            RaftActor.Propose.class,
            propose -> {
              proposed.add(propose);
              raft.apply(propose).ifPresent(propose.replyTo()::tell);
              return Behaviors.same();
            })
        .onMessage(
            RaftActor.ProposeAll.class,
            all -> {
              raftForAll.accept(all);
              return Behaviors.same();
            })
        .onMessage(
            RaftActor.GetClusterView.class,
            ask -> {
              if (answersView) {
                ask.replyTo()
                    .tell(
                        new RaftActor.ClusterView(
                            status.get(), progress, warnings, Optional.of(timing)));
              }
              return Behaviors.same();
            })
        .onMessage(
            RaftActor.ReadIndex.class,
            ask -> {
              asked.add(ask);
              readIndex.apply(ask).ifPresent(ask.replyTo()::tell);
              return Behaviors.same();
            })
        .onMessage(
            RaftActor.AwaitApplied.class,
            ask -> {
              asked.add(ask);
              awaitApplied.apply(ask).ifPresent(ask.replyTo()::tell);
              return Behaviors.same();
            })
        .onMessage(RaftActor.AddMember.class, ask -> administer(ask, ask.replyTo()))
        .onMessage(RaftActor.RemoveMember.class, ask -> administer(ask, ask.replyTo()))
        .onMessage(RaftActor.TransferLeadership.class, ask -> administer(ask, ask.replyTo()))
        .build();
  }

  private void proposeEach(RaftActor.ProposeAll all) {
    List<RaftActor.ProposeReply> replies = new ArrayList<>();
    for (byte[] command : all.commands()) {
      var one = new RaftActor.Propose(command, all.forward(), kit.system().ignoreRef());
      proposed.add(one);
      raft.apply(one).ifPresent(replies::add);
    }
    if (replies.size() == all.commands().size()) {
      all.replyTo().tell(new RaftActor.ProposeAllReply(replies));
    }
  }

  /** Applies the commands in one batch, as a real leader does. */
  RaftActor.ProposeAllReply commitTogether(RaftActor.ProposeAll all) {
    long index = chat.lastAppliedIndex();
    List<RaftActor.ProposeReply> replies = new ArrayList<>();
    for (byte[] result : applyAll(all.commands())) {
      replies.add(new RaftActor.Committed(++index, result));
    }
    return new RaftActor.ProposeAllReply(replies);
  }

  /** Returns what was asked of Raft, without reads: the notifications ask for some, too. */
  List<RaftActor.Request> administration() {
    return asked.stream().filter(ask -> !(ask instanceof RaftActor.ReadIndex)).toList();
  }

  private Behavior<RaftActor.Command> administer(
      RaftActor.Request ask, ActorRef<RaftActor.AdminReply> replyTo) {
    asked.add(ask);
    admin.apply(ask).ifPresent(replyTo::tell);
    return Behaviors.same();
  }

  RaftActor.ReadReady ready() {
    return new RaftActor.ReadReady(chat.lastAppliedIndex());
  }

  /** Commits and applies the command if this node leads. Otherwise names the leader. */
  public Optional<RaftActor.ProposeReply> commit(RaftActor.Propose propose) {
    if (!status.get().isLeader() && !propose.forward()) {
      return Optional.of(new RaftActor.NotLeader(status.get().leader()));
    }
    long index = chat.lastAppliedIndex() + 1;
    byte[] result = apply(propose.command());
    return Optional.of(new RaftActor.Committed(index, result));
  }

  public byte[] apply(byte[] command) {
    return applyAll(List.of(command)).getFirst();
  }

  private synchronized List<byte[]> applyAll(List<byte[]> commands) {
    RaftStatus before = status.get();
    long index = chat.lastAppliedIndex();
    List<LogEntry> entries = new ArrayList<>();
    for (byte[] command : commands) {
      index++;
      entries.add(
          new LogEntry(index, before.term(), logMillis + index, LogEntry.Kind.COMMAND, command));
    }
    List<byte[]> results = chat.apply(entries);
    status.set(
        new RaftStatus(
            before.self(),
            before.role(),
            before.term(),
            before.leader(),
            index,
            index,
            index,
            index,
            before.membership(),
            before.admitted(),
            before.removed(),
            before.trouble()));
    return results;
  }

  /** Applies a command without an HTTP request. */
  public void apply(ChatCommand command) {
    apply(CommandCodec.encode(command));
  }

  /** Applies an entry of {@code term} that isn't a command. */
  void noOp(long term) {
    long index = chat.lastAppliedIndex() + 1;
    chat.apply(List.of(new LogEntry(index, term, T0, LogEntry.Kind.NO_OP, new byte[0])));
  }

  public void awaitIndexed() {
    Await.until(
        "every message is indexed for search",
        Duration.ofSeconds(20),
        () -> search.indexedIndex() == chat.lastAppliedIndex());
  }

  static ChatCommand say(String id, String room, String text) {
    return new ChatCommand.Chat(id, "ann", text, room);
  }

  static ChatCommand add(String id, String room) {
    return new ChatCommand.RoomAdd(id, "ann", room);
  }

  static ChatCommand delete(String id, String room) {
    return new ChatCommand.RoomDelete(id, "ann", room);
  }

  static Member member(String id, int port) {
    return Member.voter(new NodeId(id), "127.0.0.1:1" + port)
        .withClientUrl("http://127.0.0.1:" + port);
  }

  static RaftStatus leading(long term, long index) {
    return status(RaftStatus.Role.LEADER, term, Optional.of(NODE0), index, index);
  }

  static RaftStatus lagging(RaftStatus.Progress progress, long lag) {
    long applied = 1_000 - lag;
    return new RaftStatus(
        NODE0.id(),
        RaftStatus.Role.FOLLOWER,
        1,
        Optional.of(NODE1),
        applied,
        applied,
        1_000,
        applied,
        Membership.of(NODE0, NODE1),
        true,
        false,
        Optional.empty(),
        progress,
        Optional.empty());
  }

  static RaftStatus following(long term, Optional<Member> leader) {
    return status(RaftStatus.Role.FOLLOWER, term, leader, 0, 0);
  }

  static RaftStatus status(
      RaftStatus.Role role, long term, Optional<Member> leader, long commit, long applied) {
    return new RaftStatus(
        NODE0.id(),
        role,
        term,
        leader,
        commit,
        commit,
        commit,
        applied,
        Membership.of(NODE0, NODE1),
        true,
        false,
        Optional.empty());
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.address().getPort() + path);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(uri(path)).timeout(responseTimeout);
  }

  Reply post(String body, String... headers) {
    HttpRequest.Builder request = request("/chat");
    if (headers.length > 0) {
      request.headers(headers);
    }
    return send(request.POST(HttpRequest.BodyPublishers.ofString(body)).build());
  }

  Reply get(String path, String... headers) {
    HttpRequest.Builder request = request(path);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return send(request.build());
  }

  Reply send(HttpRequest request) {
    try {
      return new Reply(client.send(request, bodies));
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("no response to " + request, e);
    }
  }

  /** Opens an event stream. */
  EventReader events(String path, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri(path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return new EventReader(
          client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream()));
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("no response to " + path, e);
    }
  }

  /** A response and its JSON. */
  public record Reply(HttpResponse<String> response) {
    int status() {
      return response.statusCode();
    }

    String body() {
      return response.body();
    }

    public JsonNode json() {
      try {
        return JSON.readTree(response.body());
      } catch (IOException e) {
        throw new AssertionError("not JSON: " + response.body(), e);
      }
    }

    Optional<String> header(String name) {
      return response.headers().firstValue(name);
    }

    String code() {
      return json().path("code").asText();
    }
  }

  Backup backup() {
    return new Backup(chat.openSnapshot(), "test", "node0", data.chat().schemaVersion(), nowMillis);
  }

  @Override
  public void close() {
    client.close();
    server
        .stop(Duration.ofMillis(500))
        .toCompletableFuture()
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
    kit.stop(raftActor);
    search.close();
    chat.close();
    if (data instanceof DataFolder) {
      data.close();
    }
  }
}

package dchat.client.demo;

import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.admin.PolicyCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.local.SessionFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates the owner's account, the bots and their sample chat in a new cluster. */
final class DemoAccounts {
  /**
   * The first account becomes the owner. With this option it needs an invitation, and that needs
   * the admin token, which only the user who started the demo can read.
   */
  static final String NODE_OPTION = "-Ddchat.accounts.registration=invite";

  static final Duration TIMEOUT = StartWatch.LIMIT;

  private final DemoCluster cluster;
  private final Traffic traffic;
  private final String password = DemoControl.newSecret(32);
  private volatile Optional<String> owner = Optional.empty();

  DemoAccounts(DemoCluster cluster, Traffic traffic) {
    this.cluster = cluster;
    this.traffic = traffic;
  }

  Optional<String> owner() {
    return owner;
  }

  /** Returns a new session of the owner. Only the first call uses the name. Not thread-safe. */
  Session signIn(String typed, Consumer<String> warn) throws IOException, InterruptedException {
    try (var client = new ClusterClient(cluster.clientSettings())) {
      boolean isNew = owner.isEmpty();
      if (isNew) {
        owner = Optional.of(register(client, typed));
      }
      Session session =
          require(client.accounts(TIMEOUT).signIn(owner.get(), password, true, newId()));
      try {
        if (isNew) {
          populate(client, session, typed);
        }
      } catch (IOException e) {
        warn.accept("the sample chat is incomplete: " + e.getMessage());
      }
      return session;
    }
  }

  /** Returns the command that opens the owner's session in another terminal. */
  Optional<String> howToJoin() {
    return owner.map(
        name ->
            "XDG_STATE_HOME='%s' %s --name=%s"
                .formatted(cluster.data(), cluster.howToJoin(), name));
  }

  private String register(ClusterClient client, String typed) throws IOException {
    String code = require(call(client, AccountCalls.invite(1, "1h"))).code();
    // The typed name may be reserved, or have no Latin letters.
    var names =
        Stream.of(typed, System.getProperty("user.name"), "demo-owner")
            .flatMap(name -> Names.accountFor(name).stream())
            .iterator();
    while (true) {
      String name = names.next();
      var outcome = client.accounts(TIMEOUT).register(name, password, code, newId());
      if (!(outcome instanceof Outcome.Rejected) || !names.hasNext()) {
        return require(outcome.map(reply -> name));
      }
    }
  }

  private void populate(ClusterClient client, Session session, String typed)
      throws IOException, InterruptedException {
    SessionFolder.of(Map.of("XDG_STATE_HOME", cluster.data().toString()), cluster::urls)
        .write(session);
    client.use(Optional.of(session));
    if (!typed.equals(session.name())) {
      // If the node refuses it, the account's name is shown.
      call(client, AccountCalls.setDisplayName(AccountCalls.ME, Optional.of(typed)));
    }
    SampleChat sample = SampleChat.read();
    Map<String, Session> bots = new LinkedHashMap<>();
    for (String name : sample.bots()) {
      Outcome<Session> bot = addBot(client, name);
      bots.put(
          name, require(bot instanceof Outcome.Rejected ? addBot(client, "demo-" + name) : bot));
    }
    require(call(client, PolicyCalls.change(Map.of("registration", "open"))));
    sample.post(client, bots, session.name(), cluster.data());
    require(call(client, AttentionCalls.setLevel(Traffic.ROOM, Level.NOTHING)));
    // The first screen shows the end of the room.
    Traffic.markRead(client, ConversationId.GENERAL, client.written());
    traffic.start(List.copyOf(bots.values()), session);
  }

  private static Outcome<Session> addBot(ClusterClient client, String name) {
    String token = DemoControl.newSecret(32);
    return call(client, AccountCalls.addBot(name, token)).map(bot -> new Session(name, token));
  }

  private static <T> Outcome<T> call(ClusterClient client, Call<T> call) {
    return client.call(call, TIMEOUT, progress -> {});
  }

  static <T> T require(Outcome<T> outcome) throws IOException {
    return switch (outcome) {
      case Outcome.Done<T>(T value) -> value;
      case Outcome.Failed<T> failed -> throw new IOException(failed.detail());
    };
  }

  static String newId() {
    return UUID.randomUUID().toString();
  }
}

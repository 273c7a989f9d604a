package dchat.client.cli.common;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.RememberedNodes;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Session;
import dchat.client.local.MembersFile;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The addresses of the cluster: an option of all commands. */
public final class NodesOption {
  private static final List<String> DEFAULT =
      List.of("127.0.0.1:9000", "127.0.0.1:9001", "127.0.0.1:9002");

  private static final int USUAL_PORT = 9000;
  private static final Pattern PORT = Pattern.compile(":\\d+$");
  private static final Duration LOOK = Duration.ofSeconds(2);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "URL",
      description = {
        "One or more nodes of the cluster, separated by commas. They provide the other addresses.",
        "Default: $DCHAT_NODES, or 127.0.0.1 with ports 9000, 9001 and 9002."
      })
  private List<String> nodes = List.of();

  @Mixin private TrustOption trust;

  /** Connects to the given nodes or, if none is ready, also to those of an earlier run. */
  public ClusterClient connect() {
    return connect(Optional.empty());
  }

  /**
   * @param adminToken for changes to the cluster
   */
  ClusterClient connect(Optional<String> adminToken) {
    ClusterClient client =
        create(adminToken, why -> Answers.complain(spec, why + "; asking the other members"));
    RememberedNodes.fallBack(client);
    return client;
  }

  /** Returns a client at once. It falls back only when its event stream or the caller asks. */
  public ClusterClient connectLazily() {
    return create(Optional.empty(), why -> {});
  }

  private ClusterClient create(Optional<String> adminToken, Consumer<String> notes) {
    Optional<URI> publicUrl = publicAddress(System.getenv());
    var client =
        new ClusterClient(ClientSettings.of(addresses(), publicUrl, trust.context(), adminToken));
    var file = new MembersFile(System.getenv(), addresses());
    RememberedNodes.attach(client, file.read(), file::write, notes);
    return client;
  }

  /** Discovers the members after a command, unless some are stored. */
  public void discover(ClusterClient client) {
    if (new MembersFile(System.getenv(), addresses()).read().nodes().isEmpty()) {
      RememberedNodes.discover(client);
    }
  }

  /**
   * Connects with the user's session, if there is one, because a cluster may not allow guests.
   *
   * @param name empty for the default name
   */
  public ClusterClient connectAsUser(Optional<String> name, Optional<String> adminToken) {
    ClusterClient client = connect(adminToken);
    Optional<Session> session = NameOption.session(name, client);
    client.use(session);
    if (session.isPresent() && client.survey(LOOK).replies().isEmpty()) {
      // Nodes refuse expired sessions, even if guests or administrators may read.
      client.use(Optional.empty());
      boolean answersWithout = !client.survey(LOOK).replies().isEmpty();
      // The session may not be the reason. Perhaps the nodes were full, or are restarting.
      client.use(session);
      if (answersWithout && client.survey(LOOK).replies().isEmpty()) {
        client.use(Optional.empty());
      }
    }
    return client;
  }

  /** Returns whether the option was given. */
  public boolean isGiven() {
    return !nodes.isEmpty();
  }

  /** Returns the given addresses or the default ones. */
  public List<URI> addresses() {
    return addresses(spec, nodes, trust);
  }

  /** Same as the other method, but for the values of another option. */
  public static List<URI> addresses(CommandSpec spec, List<String> option, TrustOption trust) {
    String given =
        option.isEmpty()
            ? Optional.ofNullable(System.getenv("DCHAT_NODES")).orElse("")
            : String.join(",", option);
    List<String> named =
        Arrays.stream(given.split("[,\\s]+")).filter(address -> !address.isEmpty()).toList();
    if (named.isEmpty() && !option.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--node needs the address of a node");
    }
    return (named.isEmpty() ? DEFAULT : named)
        .stream().flatMap(address -> addresses(spec, address, trust.scheme())).toList();
  }

  /**
   * Returns two addresses for a host alone, because nodes and load balancers use different ports.
   */
  private static Stream<URI> addresses(CommandSpec spec, String address, String scheme) {
    boolean isHost = !address.contains("://") && !PORT.matcher(address).find();
    return Stream.concat(
            isHost ? Stream.of(address + ":" + USUAL_PORT) : Stream.empty(), Stream.of(address))
        .map(
            each ->
                ClusterClient.parseAddress(each, scheme)
                    .orElseThrow(
                        () ->
                            new ParameterException(
                                spec.commandLine(),
                                "'"
                                    + address
                                    + "' isn't a node's address such as 127.0.0.1:9000")));
  }

  /** Returns the public address from the environment variables that also configure the nodes. */
  private static Optional<URI> publicAddress(java.util.Map<String, String> environment) {
    return Optional.ofNullable(environment.get("DCHAT_PUBLIC_HOST"))
        .filter(host -> !host.isBlank())
        .flatMap(
            host ->
                ClusterClient.parseAddress(
                    environment.getOrDefault("DCHAT_PUBLIC_SCHEME", "https") + "://" + host));
  }
}

package dchat.client.tui.update;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.EventDecoder;
import dchat.client.api.events.Scope;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.EventJson;
import dchat.client.api.transport.Json;
import dchat.client.fake.PatientClient;
import dchat.client.tui.model.Request;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One real node behind a {@link Simulation}. It never lags, but its stream and responses do. */
final class RealCluster implements SimulationCluster, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Pattern FRAME = Pattern.compile("(?m)^event: ?(.*)\\ndata: ?(.*)$");

  private final URI node;
  private final String reader;
  private final Map<String, ClusterClient> clients = new HashMap<>();

  RealCluster(URI node, String reader) {
    this.node = node;
    this.reader = reader;
    client(reader);
  }

  private ClusterClient client(String user) {
    return clients.computeIfAbsent(user, this::register);
  }

  private ClusterClient register(String name) {
    ClusterClient client = PatientClient.of(List.of(node));
    Accounts accounts = client.accounts(TIMEOUT);
    String password = "seven blue herons";
    client.use(
        Optional.of(
            accounts
                .register(name, password, "", "register-" + name)
                .flatMap(reply -> accounts.signIn(name, password, false, "sign-in-" + name))
                .answer()
                .orElseThrow()));
    return client;
  }

  @Override
  public Outcome<Reply> send(Command command) {
    return client(command.user()).send(command, TIMEOUT, progress -> {});
  }

  @Override
  public Outcome<Reply> change(String user, Call<Reply> call) {
    return client(user).call(call, TIMEOUT, progress -> {});
  }

  @Override
  public <T> Outcome<T> ask(int number, Request<T> request) {
    return request.send(client(reader));
  }

  @Override
  public List<Numbered> events(int number, OptionalLong after, Set<ConversationId> also) {
    String path =
        "/v1/events"
            + new Scope.Joined(also).query()
            + "&follow=false"
            + (after.isPresent() ? "&after=" + after.getAsLong() : "");
    List<Numbered> events = new ArrayList<>();
    Matcher frame = FRAME.matcher(get(path));
    while (frame.find()) {
      JsonNode data = Json.tree(frame.group(2)).orElseThrow();
      long index = data.path(data.has("cursor") ? "cursor" : "index").asLong();
      event(frame.group(1), data, index).ifPresent(event -> events.add(new Numbered(index, event)));
    }
    return events;
  }

  private Optional<StreamEvent> event(String type, JsonNode data, long index) {
    return switch (type) {
      case "snapshot" -> Optional.of(EventDecoder.snapshot(data));
      case "read" -> Optional.of(EventDecoder.read(data));
      case "preferences" -> Optional.of(new StreamEvent.PreferencesChanged(index));
      case "end" ->
          Optional.of(
              new StreamEvent.Heartbeat("node", Optional.of("node"), 1, index, index, false));
      default -> EventJson.event(data, reader).map(StreamEvent.Happened::new);
    };
  }

  private String get(String path) {
    ClusterClient client = client(reader);
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve(path))
            .header("Authorization", client.session().orElseThrow().authorization())
            .build();
    return client
        .transport()
        .http()
        .sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .join()
        .body();
  }

  /** Reminders and pauses need the node's clock to agree with the client's. */
  @Override
  public boolean supports(Ingredient ingredient) {
    return ingredient != Ingredient.REMINDERS
        && ingredient != Ingredient.SETTINGS
        && ingredient != Ingredient.LIMITS;
  }

  @Override
  public void catchUp(int number, long index) {}

  @Override
  public void close() {
    clients.values().forEach(ClusterClient::close);
  }
}

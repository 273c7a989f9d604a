package dchat.client.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Registers the accounts whose event streams follow only the rooms that they have joined. */
final class Subscribers {
  /** Streams share accounts, because a stream costs the same but hashing passwords takes long. */
  private static final int MAX_ACCOUNTS = 10;

  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);
  private static final int NAME_SUFFIX_LENGTH = 8;

  private final LoadPlan plan;
  private final Target leader;
  private final Connection connection;

  private Subscribers(LoadPlan plan, Target leader, Connection connection) {
    this.plan = plan;
    this.leader = leader;
    this.connection = connection;
  }

  /** Returns the accounts' session tokens, or none if the plan's streams are those of guests. */
  static List<String> signIn(LoadPlan plan, Leadership leadership)
      throws IOException, InterruptedException {
    if (plan.joinedRooms() == 0) {
      return List.of();
    }
    Target leader =
        leadership
            .await(System.nanoTime() + LEADER_TIMEOUT.toNanos())
            .orElseThrow(() -> new IOException("no leader to register the subscribers with"))
            .target();
    try (Connection connection = new Connection(leader)) {
      var subscribers = new Subscribers(plan, leader, connection);
      int accounts = Math.min(MAX_ACCOUNTS, Math.ceilDiv(plan.rooms(), plan.joinedRooms()));
      List<String> tokens = new ArrayList<>();
      for (int i = 0; i < accounts; i++) {
        String token = subscribers.register();
        subscribers.join(token, i * plan.joinedRooms());
        tokens.add(token);
      }
      return tokens;
    }
  }

  private String register() throws IOException {
    String credentials =
        "{\"name\":\"bench-%s\",\"password\":\"%s\"}"
            .formatted(
                UUID.randomUUID().toString().substring(0, NAME_SUFFIX_LENGTH), UUID.randomUUID());
    ask("POST /v1/accounts", "", credentials);
    String session = ask("POST /v1/session", "", credentials);
    return new ObjectMapper().readTree(session).path("token").asText();
  }

  /** Joins the rooms that follow the first {@code skipped} ones, and leaves all others. */
  private void join(String token, int skipped) throws IOException {
    for (int i = 0; i < plan.rooms(); i++) {
      String method =
          Math.floorMod(i - skipped, plan.rooms()) < plan.joinedRooms() ? "PUT" : "DELETE";
      ask(method + " /v1/rooms/" + LoadPlan.room(i + 1) + "/members/me", authorization(token), "");
    }
  }

  /** Returns the header line that sends a token. */
  static String authorization(String token) {
    return "Authorization: Bearer " + token + "\r\n";
  }

  private String ask(String call, String headers, String body) throws IOException {
    Connection.Response response =
        connection.ask(
            "%s HTTP/1.1\r\nHost: %s\r\n%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(call, leader.host(), headers, body.length(), body));
    if (response.status() != HttpURLConnection.HTTP_OK
        && response.status() != HttpURLConnection.HTTP_CREATED) {
      throw new IOException(
          "can't prepare the subscribers: %s answered %d %s"
              .formatted(call, response.status(), response.body()));
    }
    return response.body();
  }
}

package dchat.client.cli.messages;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Fills a real node with messages, their changes, and rooms that pass a few names around. */
final class RandomHistory implements AutoCloseable {
  static final List<String> NAMES = List.of("ops", "dev", "web", "db", "qa", "hr");
  static final List<String> PEOPLE = List.of("olga", "ann", "bob");

  /**
   * @param conversation as its author names it; a room may have lost that name
   */
  record Message(String author, String conversation, String id) {
    String path() {
      return conversation + "/messages/" + id;
    }
  }

  final List<Message> roots = new ArrayList<>();

  private final List<Message> messages = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> tokens = new HashMap<>();
  private final URI node;
  private final Random random;
  private int ids;

  RandomHistory(URI node, long seed) throws IOException, InterruptedException {
    this.node = node;
    random = new Random(seed);
    for (String name : PEOPLE) {
      String credentials = "{'name':'" + name + "','password':'correct horse'}";
      send(name, "POST", "/v1/accounts", credentials);
      String session = send(name, "POST", "/v1/session", credentials).body();
      tokens.put(name, session.replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1"));
    }
  }

  String token(String name) {
    return tokens.get(name);
  }

  /** The node refuses many steps, such as a rename to a name that is in use. */
  void step() throws IOException, InterruptedException {
    int dice = random.nextInt(100);
    if (dice < 12) {
      changeRoom("/v1/rooms/" + any(NAMES));
    } else if (dice < 35 || roots.isEmpty()) {
      String direct = "/v1/dms/" + any(List.of("ann", "bob", "ann,bob,olga"));
      post(any(PEOPLE), dice % 4 == 0 ? direct : "/v1/rooms/" + any(NAMES), "", roots);
    } else if (dice < 65) {
      Message root = any(roots);
      String relation =
          any(List.of("'thread'", "'thread'", "'alsoInRoom':true,'thread'", "'replyTo'"));
      post(
          root.author(),
          root.conversation(),
          "," + relation + ":'" + root.id() + "'",
          new ArrayList<>());
    } else {
      changeMessage(any(messages));
    }
  }

  private void changeRoom(String room) throws IOException, InterruptedException {
    switch (random.nextInt(14)) {
      case 0, 1, 2 -> send("olga", "PATCH", room, "{'name':'" + any(NAMES) + "'}");
      case 3 -> send("olga", "DELETE", room, "");
      case 4 -> send("olga", "POST", room + "/restore", "");
      case 5 -> send("olga", "PATCH", room, "{'private':true}");
      case 6 -> send("olga", "PUT", room + "/topic", "{'topic':'topic " + ++ids + "'}");
      case 7, 8 -> send("olga", any(List.of("PUT", "PUT", "DELETE")), room + "/members/ann", "");
      default -> send("olga", "PUT", room, "{'private':" + (random.nextInt(4) == 0) + "}");
    }
  }

  private void post(String author, String conversation, String more, List<Message> list)
      throws IOException, InterruptedException {
    var message = new Message(author, conversation, "m" + ++ids);
    if (send(author, "PUT", message.path(), "{'text':'@ann " + ids + "'" + more + "}").statusCode()
        < 300) {
      messages.add(message);
      list.add(message);
    }
  }

  private void changeMessage(Message message) throws IOException, InterruptedException {
    String path = message.path();
    switch (random.nextInt(7)) {
      case 0, 1 -> send(message.author(), "PATCH", path, "{'text':'edit " + ++ids + "'}");
      case 2, 3 -> send(message.author(), "PUT", path + "/reactions/%F0%9F%91%8D", "");
      case 4 -> send(message.author(), "DELETE", path + "/reactions/%F0%9F%91%8D", "");
      case 5 -> send(message.author(), "PUT", path + "/pin", "");
      default -> send(message.author(), "DELETE", path, "");
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * @param body JSON with single quotes
   */
  HttpResponse<String> send(String person, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve(path))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
    if (tokens.containsKey(person)) {
      request.header("Authorization", "Bearer " + tokens.get(person));
    }
    return http.send(request.build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}

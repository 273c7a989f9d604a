package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;

/** A member who uses the API with a session. */
public record Person(HttpFixture node, String name, String token) {
  public static final String PASSWORD = "correct horse battery";

  public static Person registered(HttpFixture node, String name) {
    Reply made = ask(node, "POST", "/v1/accounts", credentials(name, PASSWORD));
    assertThat(made.status()).as(made.body()).isEqualTo(201);
    return signedIn(node, name);
  }

  static Person signedIn(HttpFixture node, String name) {
    Reply begun = ask(node, "POST", "/v1/session", credentials(name, PASSWORD));
    assertThat(begun.status()).as(begun.body()).isEqualTo(201);
    return new Person(node, name, begun.json().path("token").asText());
  }

  static String credentials(String name, String password) {
    return "{\"name\":\"" + name + "\",\"password\":\"" + password + "\"}";
  }

  static Reply ask(HttpFixture node, String method, String path, String body, String... headers) {
    HttpRequest.Builder request = node.request(path);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return node.send(
        request.method(method, BodyPublishers.ofByteArray(SamplePreview.encode(body))).build());
  }

  Reply ask(String method, String path, String body) {
    return ask(node, method, path, body, "Authorization", "Bearer " + token);
  }

  public Reply get(String path) {
    return node.get(path, "Authorization", "Bearer " + token);
  }

  Reply put(String path, String body) {
    return ask("PUT", path, body);
  }

  Reply patch(String path, String body) {
    return ask("PATCH", path, body);
  }

  Reply delete(String path) {
    return ask("DELETE", path, "");
  }

  Reply write(String conversation, String id, String text) {
    return put(conversation + "/messages/" + id, "{\"text\":\"" + text + "\"}");
  }

  /** Returns the values of a field, wherever it is in the answer. */
  List<String> values(String path, String field) {
    Reply answer = get(path);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return answer.json().findValuesAsText(field);
  }

  /** Returns the events after an index, as a stream that resumes there gets them. */
  List<JsonNode> eventsAfter(long index) throws IOException {
    try (EventReader stream =
        node.events("/v1/events?follow=false&after=" + index, "Authorization", "Bearer " + token)) {
      List<JsonNode> events = new ArrayList<>();
      for (var event = stream.nextChange();
          !event.type().equals("end");
          event = stream.nextChange()) {
        events.add(event.data());
      }
      return events;
    }
  }

  public Reply say(String id, String text) {
    return ask(
        "POST",
        "/chat",
        "{\"type\":\"chat\",\"user\":\"%s\",\"text\":\"%s\",\"room\":\"general\",\"id\":\"%s\"}"
            .formatted(name, text, id));
  }
}

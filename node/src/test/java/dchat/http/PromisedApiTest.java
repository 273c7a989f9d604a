package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.LogCommand;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.compat.PromisedInterface;
import dchat.http.web.OpenApiEndpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Programs made for the previous release still find every route, field, error code and event.
 * {@link OpenApiTest} checks that the description is true.
 */
class PromisedApiTest extends HttpTest {
  private final Map<String, Object> api = new Yaml().load(OpenApiEndpoint.text());

  @Test
  void every_route_still_exists() {
    Set<String> calls = new TreeSet<>();
    at(api, "paths")
        .forEach(
            (path, methods) ->
                map(methods)
                    .keySet()
                    .forEach(method -> calls.add(method.toUpperCase(Locale.ROOT) + " " + path)));
    assertThat(calls).containsAll(PromisedInterface.names("calls"));
  }

  @Test
  void every_field_still_exists() {
    Map<String, Object> schemas = at(at(api, "components"), "schemas");
    PromisedInterface.groups("fields")
        .forEach(
            (schema, fields) -> {
              assertThat(schemas).containsKey(schema);
              assertThat(at(at(schemas, schema), "properties").keySet())
                  .as(schema)
                  .containsAll(fields);
            });
  }

  @Test
  void every_error_code_still_exists() {
    Map<String, Object> problem = at(at(at(api, "components"), "schemas"), "Problem");
    assertThat((Iterable<?>) at(at(problem, "properties"), "code").get("enum"))
        .map(Object::toString)
        .containsAll(PromisedInterface.names("codes"));
  }

  /** {@link ExamplesTest} compares the examples with what a node sends. */
  @Test
  void every_event_is_still_sent() throws Exception {
    Set<String> types = PromisedInterface.names("events");
    var chat = new PopulatedChat(start());
    Person owner = chat.person("olga");
    types.removeAll(sendEventsWithoutExamples(owner));
    types.remove(typeInThread(chat.person("bob"), owner));
    types.remove(report(chat.person("bob"), owner));
    types.remove(eraseGuest(chat));
    assertThat(types).allSatisfy(type -> assertThat(ExamplesTest.event(type)).exists());
  }

  /**
   * Causes the events {@code session}, {@code preferences}, {@code reminder}, {@code access} and
   * {@code end}.
   */
  private Set<String> sendEventsWithoutExamples(Person owner) {
    fireReminder(owner);
    assertThat(owner.put("/v1/rooms/general/star", "").status()).isBetween(200, 201);
    assertThat(owner.patch("/v1/policy", "{\"retention\":\"90d\"}").status()).isEqualTo(200);
    return owner
        .get("/v1/events?follow=false&after=0")
        .body()
        .lines()
        .filter(line -> line.startsWith("event: "))
        .map(line -> line.substring("event: ".length()))
        .filter(Set.of("session", "preferences", "reminder", "access", "end")::contains)
        .collect(Collectors.toSet());
  }

  private void fireReminder(Person person) {
    Instant due = Instant.ofEpochMilli(node.nowMillis).plusSeconds(60);
    String reminder = "{\"remindAt\":\"" + due + "\"}";
    assertThat(person.write("/v1/rooms/general", "m", "hello").status()).isEqualTo(201);
    assertThat(person.put("/v1/rooms/general/messages/m/saved", reminder).status())
        .isBetween(200, 201);
    node.nowMillis = due.toEpochMilli();
    node.logMillis = due.toEpochMilli();
    node.apply(new FireReminder().encoded());
  }

  /** Returns the type of the event that the reader receives. Only open streams get it. */
  private String typeInThread(Person writer, Person reader) throws Exception {
    try (EventReader stream =
        node.events("/v1/events", "Authorization", "Bearer " + reader.token())) {
      assertThat(stream.nextChange().type()).isEqualTo("snapshot");
      assertThat(writer.put("/v1/rooms/general/typing", "{\"thread\":\"m\"}").status())
          .isEqualTo(204);
      return stream.nextChange().type();
    }
  }

  /** Returns the type of the event that tells a moderator of a new report. */
  private String report(Person author, Person moderator) throws Exception {
    assertThat(author.write("/v1/rooms/general", "spam", "buy now").status()).isEqualTo(201);
    try (EventReader stream =
        node.events("/v1/events", "Authorization", "Bearer " + moderator.token())) {
      assertThat(stream.nextChange().type()).isEqualTo("snapshot");
      String report = "{\"room\":\"general\",\"message\":\"spam\",\"reason\":\"Spam\"}";
      assertThat(moderator.put("/v1/reports/of-spam", report).status()).isBetween(200, 201);
      return stream.nextChange().type();
    }
  }

  /** Returns the type of the event that tells readers of erased messages. */
  private String eraseGuest(PopulatedChat chat) throws Exception {
    try (EventReader stream = node.events("/v1/events")) {
      assertThat(stream.nextChange().type()).isEqualTo("snapshot");
      chat.apply(new EraseGuest(PopulatedChat.ADMINISTRATOR, "gus"));
      long hour = Duration.ofHours(1).toMillis();
      for (int i = 0; i < 6; i++) {
        node.nowMillis += hour;
        node.logMillis = node.nowMillis;
        chat.apply(new CleanUp(LogCommand.LATEST_FORMAT, hour));
      }
      return stream.nextChange().type();
    }
  }

  private static Map<String, Object> at(Map<String, Object> parent, String key) {
    return map(parent.get(key));
  }

  private static Map<String, Object> map(Object value) {
    return ((Map<?, ?>) value)
        .entrySet().stream()
            .collect(Collectors.toMap(e -> e.getKey().toString(), Map.Entry::getValue));
  }
}

package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.LogCommand;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseGuest;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Streams report erasure and expiry, without any text or name. */
class ErasedEventsTest extends HttpTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private PopulatedChat chat;
  private Person olga;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    chat.join("olga", 100 * HOUR);
    olga = new Person(node, "olga", "token-olga");
  }

  private void cleanUp(int hours) {
    for (int hour = 0; hour < hours; hour++) {
      node.nowMillis += HOUR;
      node.logMillis = node.nowMillis;
      chat.apply(new CleanUp(LogCommand.LATEST_FORMAT, HOUR));
    }
  }

  private long write(String id, String body) {
    return olga.put("/v1/rooms/general/messages/" + id, body).json().path("index").asLong();
  }

  private List<String> replayed() {
    return olga.get("/v1/events?follow=false&after=0")
        .body()
        .lines()
        .filter(line -> line.contains("\"erased\""))
        .toList();
  }

  @Test
  void the_erasure_of_a_person_reaches_open_and_resumed_streams_once() throws Exception {
    try (EventReader guest = node.events("/v1/events")) {
      assertThat(guest.nextChange().type()).isEqualTo("snapshot");
      chat.apply(new EraseGuest(PopulatedChat.ADMINISTRATOR, "gus"));
      cleanUp(6);
      write("end", "{\"text\":\"the end\"}");

      JsonNode erased = guest.nextChange().data();
      assertThat(erased.path("type").asText()).isEqualTo("erased");
      assertThat(erased.fieldNames()).toIterable().containsExactly("index", "type");
      assertThat(replayed()).hasSize(1);
    }
  }

  @Test
  void expiry_names_the_message_and_the_reply_that_quotes_it() {
    assertThat(olga.patch("/v1/policy", "{\"retention\":\"2d\"}").status()).isEqualTo(200);
    long old = write("old", "{\"text\":\"the secret\"}");
    cleanUp(30);
    long reply = write("reply", "{\"text\":\"I see\",\"replyTo\":\"old\"}");
    write("other", "{\"text\":\"lunch?\"}");
    assertThat(replayed()).isEmpty();
    cleanUp(24);

    assertThat(replayed())
        .singleElement()
        .asString()
        .endsWith("\"type\":\"erased\",\"messageIndexes\":[" + old + "," + reply + "]}");
  }

  @Test
  void expiry_names_private_messages_only_to_their_readers() {
    List.of("ann", "bob", "eve").forEach(name -> chat.join(name, 100 * HOUR));
    Person ann = new Person(node, "ann", "token-ann");
    chat.createPrivateRoom("ann", "board");
    olga.put("/v1/accounts/eve/limited", "{\"rooms\":[]}");
    olga.patch("/v1/policy", "{\"retention\":\"2d\"}");
    long open = write("open", "{\"text\":\"hi\"}");
    List<Long> closed =
        Stream.of("/v1/rooms/board/messages/m1", "/v1/dms/bob/messages/m2")
            .map(path -> ann.put(path, "{\"text\":\"hi\"}").json().path("index").asLong())
            .toList();
    cleanUp(54);

    assertThat(expiredFor("ann")).contains(open).containsAll(closed);
    assertThat(expiredFor("bob")).containsExactly(open, closed.getLast());
    assertThat(expiredFor("olga")).containsExactly(open);
    assertThat(expiredFor("eve")).isEmpty();
  }

  private List<Long> expiredFor(String name) {
    return Pattern.compile("\"messageIndexes\":\\[([\\d,]+)")
        .matcher(chat.ask(name, "GET", "/v1/events?follow=false&after=0", "").body())
        .results()
        .flatMap(list -> Stream.of(list.group(1).split(",")))
        .map(Long::valueOf)
        .toList();
  }
}

package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.Reminders;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.http.HttpFixture.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Saved messages with a time. Ann owns the chat, and has written in her private room. */
class RemindersTest extends HttpTest {
  private static final String BOARD = "/v1/rooms/board";
  private static final String SAVED = BOARD + "/messages/m/saved";

  private Person ann;
  private Person bob;
  private long message;
  private String soon;

  @BeforeEach
  void open() throws Exception {
    var chat = new PopulatedChat(start());
    ann = chat.person("ann");
    bob = chat.person("bob");
    chat.createPrivateRoom("ann", "board");
    done(ann.put(BOARD + "/members/bob", ""));
    message = done(ann.write(BOARD, "m", "budget"));
    done(bob.put(BOARD + "/read-marker", "{\"index\":" + message + "}"));
    soon = inMinutes(1);
  }

  private static long done(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json().path("index").asLong();
  }

  private String inMinutes(int minutes) {
    return at(Instant.ofEpochMilli(node.nowMillis).plus(Duration.ofMinutes(minutes)).toString());
  }

  private static String at(String time) {
    return "{\"remindAt\":\"" + time + "\"}";
  }

  private void passMinutes(int minutes) {
    node.nowMillis += Duration.ofMinutes(minutes).toMillis();
    node.logMillis = node.nowMillis;
    node.apply(new FireReminder().encoded());
  }

  private static List<JsonNode> reminders(Person reader) {
    return reader
        .get("/v1/activity")
        .json()
        .path("items")
        .valueStream()
        .filter(item -> item.path("cause").asText().equals("reminder"))
        .toList();
  }

  private static List<String> reminderEvents(Person reader) {
    return reader
        .get("/v1/events?follow=false&after=0")
        .body()
        .lines()
        .filter(line -> line.contains("\"type\":\"reminder\""))
        .toList();
  }

  private String shownTime() {
    return bob.get("/v1/saved").json().at("/messages/0/remindAt").asText();
  }

  private int unread() {
    int count = bob.get("/v1/activity").json().path("unread").asInt();
    assertThat(bob.get("/v1/unread").json().path("activity").asInt()).isEqualTo(count);
    return count;
  }

  @Test
  void a_reminder_is_an_item_of_activity_until_it_is_read() throws Exception {
    done(bob.put(SAVED, at("2023-11-14T23:14:00+01:00")));
    assertThat(shownTime()).isEqualTo("2023-11-14T22:14:00.000Z");
    assertThat(bob.get("/v1/accounts/bob/export").json().at("/savedMessages/0/remindAt").asText())
        .isEqualTo(shownTime());
    assertThat(reminders(bob)).isEmpty();

    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer token-bob")) {
      assertThat(stream.next().orElseThrow().type()).isEqualTo("snapshot");
      passMinutes(1);
      EventReader.Event event;
      do {
        event = stream.next().orElseThrow();
      } while (event.type().equals("cluster"));
      assertThat(new DescribedAnswers().mistakes("Reminder", event.data())).isEmpty();
      assertThat(event.data().path("messageIndex").asLong()).isEqualTo(message);
      assertThat(stream.next().orElseThrow().type()).isEqualTo("preferences");
    }
    passMinutes(1);
    assertThat(reminders(bob))
        .map(item -> item.at("/message/text").asText())
        .containsExactly("budget");
    assertThat(shownTime()).isEmpty();
    assertThat(reminderEvents(bob)).hasSize(1);
    assertThat(reminders(ann)).isEmpty();
    assertThat(reminderEvents(ann)).isEmpty();

    long later = done(ann.write(BOARD, "later", "more"));
    done(bob.put(BOARD + "/read-marker", "{\"index\":" + later + "}"));
    assertThat(unread()).isOne();
    done(bob.put("/v1/activity/" + reminders(bob).getFirst().path("index") + "/read", ""));
    assertThat(unread()).isZero();
    assertThat(reminderEvents(bob)).isEmpty();
  }

  @Test
  void marking_everything_as_read_reads_the_reminders_up_to_its_index() {
    long before = done(bob.put(SAVED, soon));
    passMinutes(2);
    done(bob.put("/v1/read-markers", "{\"index\":" + before + "}"));
    assertThat(unread()).isOne();
    done(bob.put("/v1/read-markers", "{\"index\":" + node.chat.lastAppliedIndex() + "}"));
    assertThat(unread()).isZero();
  }

  @Test
  void a_late_repetition_neither_fails_nor_reminds_again() {
    done(bob.put(SAVED, soon));
    passMinutes(2);
    List<JsonNode> first = reminders(bob);
    done(bob.put(SAVED, soon));
    passMinutes(1);
    assertThat(reminders(bob)).hasSize(1).isEqualTo(first);
  }

  @Test
  void the_time_can_be_changed_and_removed_and_saving_again_keeps_it() {
    done(bob.put(SAVED, soon));
    done(bob.put(SAVED, inMinutes(3)));
    done(bob.put(SAVED, ""));
    done(bob.put(SAVED, "{}"));
    passMinutes(2);
    assertThat(reminders(bob)).isEmpty();
    passMinutes(2);
    assertThat(reminders(bob)).hasSize(1);

    done(bob.put(SAVED, inMinutes(1)));
    assertThat(reminders(bob)).isEmpty();
    done(bob.put(SAVED, "{\"remindAt\":null}"));
    passMinutes(2);
    assertThat(reminders(bob)).isEmpty();
    assertThat(bob.values("/v1/saved", "text")).containsExactly("budget");
  }

  @ParameterizedTest
  @CsvSource({
    "2023-11-14T22:00:00Z, in the past",
    "1970-01-01T00:00:00Z, in the past",
    "-999999999-01-01T00:00:00Z, in the past",
    "+999999999-01-01T00:00:00Z, 10 years",
    "2024-01-01T09:00:00, with its offset",
    "tomorrow, with its offset"
  })
  void a_bad_time_is_rejected_with_the_reason(String time, String reason) {
    Reply reply = bob.put(SAVED, at(time));
    assertProblem(reply, 400, "wrong-field-type");
    assertThat(reply.json().path("detail").asText()).contains(reason);
    assertThat(bob.values("/v1/saved", "text")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "bob, " + SAVED,
    "ann, " + BOARD + "/messages/m",
  })
  void it_goes_with_the_bookmark_and_with_the_message(String sender, String path) {
    done(bob.put(SAVED, soon));
    done(("bob".equals(sender) ? bob : ann).delete(path));
    assertThat(Reminders.nextDue(node.queries, 1)).isEmpty();
  }

  @Test
  void it_goes_with_the_account() {
    done(bob.put(SAVED, soon));
    done(ann.delete("/v1/accounts/bob"));
    assertThat(Reminders.nextDue(node.queries, 1)).isEmpty();
  }

  @Test
  void a_lost_room_reminds_nobody_until_the_reader_is_back() throws Exception {
    done(bob.put(SAVED, soon));
    done(ann.delete(BOARD + "/members/bob"));
    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer token-bob")) {
      assertThat(stream.next().orElseThrow().type()).isEqualTo("snapshot");
      passMinutes(2);
      done(ann.write("/v1/rooms/general", "end", "end"));
      String type;
      do {
        type = stream.next().orElseThrow().type();
      } while ("cluster".equals(type));
      assertThat(type).isEqualTo("chat");
    }
    assertThat(reminders(bob)).isEmpty();
    assertThat(reminderEvents(bob)).isEmpty();
    assertThat(unread()).isZero();

    done(ann.put(BOARD + "/members/bob", ""));
    assertThat(reminders(bob)).hasSize(1);
  }

  @Test
  void a_deactivated_account_finds_its_reminder_when_it_is_back() {
    done(bob.put(SAVED, soon));
    long account = node.services.accounts().named("bob").orElseThrow().id();
    done(ann.put("/v1/accounts/bob/deactivation", ""));
    passMinutes(2);
    done(ann.delete("/v1/accounts/bob/deactivation"));
    assertThat(new ActivityHistory(node.queries).activity(account, Long.MAX_VALUE, 9, true).items())
        .map(ActivityHistory.Item::cause)
        .containsExactly("reminder");
  }

  @Test
  void an_item_has_the_time_at_which_its_reminder_fired() {
    done(bob.put(SAVED, soon));
    passMinutes(2);
    JsonNode item = reminders(bob).getFirst();
    // The fixture adds an entry's index to its time.
    assertThat(Instant.parse(item.path("firedAt").asText()))
        .isEqualTo(Instant.ofEpochMilli(node.logMillis + item.path("index").asLong()));
  }
}

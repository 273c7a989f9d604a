package dchat.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.cli.common.EndTimeConverter;
import dchat.client.fake.Examples;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TypedTimeTest {
  private final JsonNode examples = Examples.times();
  private final ZonedDateTime now =
      Instant.parse(examples.path("now").asText())
          .atZone(ZoneId.of(examples.path("zone").asText()));

  @Test
  void times_are_read_as_people_type_them() {
    assertThat(examples.path("times").properties())
        .isNotEmpty()
        .allSatisfy(
            one ->
                assertThat(TypedTime.parse(one.getKey(), now))
                    .contains(Instant.parse(one.getValue().asText())));
  }

  @Test
  void nothing_is_guessed() {
    assertThat(examples.path("unclear"))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(TypedTime.parse(text.asText(), now)).isEmpty());
  }

  @Test
  void a_pause_or_status_takes_the_same_forms() {
    ObjectNode ends = examples.path("times").deepCopy();
    ends.setAll((ObjectNode) examples.path("differentAsEnd"));

    assertThat(ends.properties())
        .allSatisfy(
            one ->
                assertThat(TypedTime.end(one.getKey(), now))
                    .isEqualTo(
                        Optional.ofNullable(one.getValue().textValue()).map(Instant::parse)));
    assertThat(examples.path("beginsStatus").properties())
        .isNotEmpty()
        .allMatch(one -> TypedTime.isMeant(one.getKey()) == one.getValue().asBoolean());
  }

  @Test
  void an_ambiguous_hour_gets_a_question() {
    assertThat(examples.path("questions").properties())
        .isNotEmpty()
        .allSatisfy(
            one -> {
              assertThat(TypedTime.parse(one.getKey(), now)).isEmpty();
              assertThat(TypedTime.question(one.getKey())).contains(one.getValue().asText());
            });
  }

  @Test
  void scripts_keep_their_24_hour_times() {
    assertThat(new EndTimeConverter().convert("6:00").atZone(ZoneId.systemDefault()).getHour())
        .isEqualTo(6);
  }
}

package dchat.client.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MessagesTest {
  static LoadPlan plan(int textBytes, int rooms, int lines) {
    return new LoadPlan(
        1,
        OptionalDouble.empty(),
        Duration.ZERO,
        Duration.ofSeconds(1),
        textBytes,
        rooms,
        lines,
        0,
        0,
        0,
        0,
        0,
        0,
        false,
        Duration.ZERO);
  }

  @Test
  void one_message_is_a_command_with_a_text_of_the_requested_length() throws IOException {
    JsonNode command = new ObjectMapper().readTree(new Messages(plan(200, 1, 1)).next(3));
    assertThat(command.path("type").asText()).isEqualTo("chat");
    assertThat(command.path("user").asText()).isEqualTo("bench3");
    assertThat(command.path("room").asText()).isEqualTo("bench-001");
    assertThat(command.path("text").asText()).hasSize(200).isNotBlank();
    assertThat(UUID.fromString(command.path("id").asText()).version()).isEqualTo(7);
  }

  @Test
  void a_text_of_one_byte_is_not_blank() {
    assertThat(Messages.text(1, 0)).isNotBlank().hasSize(1);
  }

  @Test
  void an_array_has_a_new_id_for_every_message_and_uses_all_rooms() throws IOException {
    Messages messages = new Messages(plan(20, 12, 100));
    Set<String> ids = new HashSet<>();
    Set<String> rooms = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      JsonNode commands = new ObjectMapper().readTree(messages.next(1));
      assertThat(commands).hasSize(100);
      commands.forEach(c -> ids.add(c.path("id").asText()));
      commands.forEach(c -> rooms.add(c.path("room").asText()));
    }
    assertThat(ids).hasSize(1000);
    assertThat(rooms).hasSize(12).contains("bench-001", "bench-012");
  }
}

package dchat.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.common.Survey;
import dchat.client.api.transport.StateRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The round trips in the status of a cluster. */
class RoundTripTableTest {
  private static final String OF_A =
      """
      {"node": "a", "leader": "a", "electionTimeoutMs": {"min": 440, "max": 640}, "members": [
        {"id": "a", "roundTripMs": null}, {"id": "b", "roundTripMs": 0.3},
        {"id": "c", "roundTripMs": 79.6}]}\
      """;
  private static final String OF_B =
      """
      {"node": "b", "leader": "a", "electionTimeoutMs": {"min": 300, "max": 500}, "members": [
        {"id": "a", "roundTripMs": 1.2}, {"id": "b"}, {"id": "c", "roundTripMs": null}]}\
      """;
  private static final String OF_AN_OLD_NODE =
      """
      {"node": "c", "leader": "a", "members": [{"id": "a"}, {"id": "b"}, {"id": "c"}]}\
      """;

  @Test
  void each_node_that_measures_has_a_row() throws JsonProcessingException {
    var survey = new Survey(List.of(reply(OF_B), reply(OF_AN_OLD_NODE), reply(OF_A)));

    assertThat(PlainFormat.status(survey))
        .endsWith(
            "",
            "ROUND TRIP  to a  to b   to c   ELECTION TIMEOUT",
            "from a      -     <1 ms  80 ms  440-640 ms",
            "from b      1 ms  -      -      300-500 ms");
  }

  private static Survey.Reply reply(String json) throws JsonProcessingException {
    return new Survey.Reply(
        URI.create("http://127.0.0.1:1"),
        StateRequest.status(new ObjectMapper().readTree(json)),
        Duration.ZERO);
  }
}

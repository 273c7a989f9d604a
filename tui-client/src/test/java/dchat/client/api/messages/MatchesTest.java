package dchat.client.api.messages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.messages.Matches.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

class MatchesTest {
  private static Matches matches(String json) throws Exception {
    var mapper = new ObjectMapper();
    return Matches.of(
        mapper.readTree(json),
        mapper.readTree("{\"text\":\"e\u0301 fish\",\"files\":[{\"name\":\"a-fish.pdf\"}]}"));
  }

  @Test
  void positions_follow_the_text_that_the_terminal_shows() throws Exception {
    assertThat(matches("{\"text\":[[3,7]],\"files\":[[[2,6]]]}"))
        .isEqualTo(new Matches(List.of(new Range(2, 6)), List.of(List.of(new Range(2, 6)))));
  }

  @Test
  void missing_or_impossible_positions_do_no_harm() throws Exception {
    assertThat(matches("{}").inFile(0)).isEmpty();
    assertThat(matches("{\"text\":[[-1,99]]}").text()).containsExactly(new Range(0, 6));
  }
}

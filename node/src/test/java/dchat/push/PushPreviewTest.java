package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.chat.attention.Cause;
import dchat.chat.push.News;
import dchat.preview.Previews;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PushPreviewTest {
  private final ObjectMapper json = new ObjectMapper();

  @Test
  void previews_follow_the_table_that_the_browser_follows() throws IOException {
    for (JsonNode row : json.readTree(new File("src/test/examples/previews.json")).get("cases")) {
      String text = row.get("text").asText();
      List<String> mentions = row.get("mentions").valueStream().map(JsonNode::asText).toList();
      assertThat(Previews.of(text, "Bob", mentions, row.path("cause").asText()))
          .isEqualTo(row.path("shown").asText(text));
    }
  }

  @Test
  void a_push_shows_the_question_below_a_log() throws IOException {
    String text = "INFO ok\n".repeat(250) + "@bob why?";
    var message = new News.Message(1, "id", "ann", 1, text, "", Optional.empty());
    var news = new News(1, 0, new News.Where(1, "ops", List.of()), message, true, false, 0, false);
    var push = new PushMessage(news, "#ops", "Bob", Optional.of(Cause.MENTION), Optional.empty());
    assertThat(json.readTree(push.push(true).content()).get("text").asText())
        .isEqualTo("… @bob why?");
  }
}

package dchat.client.fake;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A message of {@code folds.json} on one screen, with the words that its fold must show and hide.
 *
 * @param screen the pane's height in rows
 * @param hidesText whether the label must say that text is hidden
 */
public record FoldCase(
    String name,
    int screen,
    String text,
    List<String> visible,
    List<String> hidden,
    boolean hidesText) {
  public static List<FoldCase> all() throws IOException {
    JsonNode file = new ObjectMapper().readTree(new File("../node/src/test/examples/folds.json"));
    List<FoldCase> all = new ArrayList<>();
    for (JsonNode one : file.path("cases")) {
      for (JsonNode screen : one.path("screens")) {
        all.add(
            new FoldCase(
                one.path("name").asText(),
                screen.asInt(),
                one.path("text").valueStream().flatMap(FoldCase::lines).collect(joining("\n")),
                one.path("visible").valueStream().map(JsonNode::asText).toList(),
                one.path("hidden").valueStream().map(JsonNode::asText).toList(),
                one.path("hidesText").asBoolean()));
      }
    }
    return all;
  }

  private static Stream<String> lines(JsonNode part) {
    if (part.has("length")) {
      int length = part.path("length").asInt();
      return Stream.of(
          (part.path("line").asText() + " and so on".repeat(length)).substring(0, length));
    }
    return part.isTextual()
        ? Stream.of(part.asText())
        : IntStream.rangeClosed(1, part.path("times").asInt())
            .mapToObj(n -> part.path("line").asText().replace("{n}", "" + n));
  }

  /** Returns all words that the case names, the visible ones first. */
  public List<String> words() {
    return Stream.concat(visible.stream(), hidden.stream()).toList();
  }

  @Override
  public String toString() {
    return name + ", on " + screen + " rows";
  }
}

package dchat.client.tui.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.transport.Json;
import dchat.client.fake.Examples;
import dchat.client.text.KnownNames;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both clients read what people write in the same way. */
class ParagraphTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Set<Paragraph.Kind> BLOCKS =
      Set.of(Paragraph.Kind.BLOCK, Paragraph.Kind.OUTPUT, Paragraph.Kind.TABLE);

  static Stream<JsonNode> texts() {
    return StreamSupport.stream(Examples.texts().spliterator(), false);
  }

  @ParameterizedTest
  @MethodSource("texts")
  void texts_have_the_same_parts_as_in_browsers(JsonNode example) {
    String text = Sanitizer.text(example.path("text").asText());
    ArrayNode lines = MAPPER.createArrayNode();
    Paragraph.in(text, known(example)).forEach(line -> lines.add(written(line)));
    assertThat(lines).as(example.path("rule").asText()).isEqualTo(example.path("lines"));
    if (example.has("found")) {
      assertThat(Paragraph.pieces(text, known(example)))
          .filteredOn(piece -> piece.kind() == Piece.Kind.MENTION)
          .map(piece -> piece.text().substring(1))
          .isEqualTo(Json.texts(example.path("found")));
    }
  }

  private static KnownNames known(JsonNode example) {
    List<String> mentions = Json.texts(example.path("mentions"));
    return new KnownNames(
        name -> mentions.contains(name.toLowerCase(Locale.ROOT)),
        Json.texts(example.path("rooms"))::contains);
  }

  @Test
  void all_characters_are_kept() {
    texts()
        .forEach(
            example -> {
              String text = Sanitizer.text(example.path("text").asText());
              assertThat(typed(Paragraph.in(text, KnownNames.ANYBODY)))
                  .isEqualTo(example.path("copied").asText(text));
            });
  }

  private static String typed(List<Paragraph> lines) {
    return lines.stream()
        .map(
            line ->
                line.sign()
                    + line.pieces().stream()
                        .map(Piece::text)
                        .collect(Collectors.joining())
                        .replaceFirst("\n$", ""))
        .collect(Collectors.joining("\n"));
  }

  /** Writes a line as the examples do. */
  private static JsonNode written(Paragraph line) {
    if (BLOCKS.contains(line.kind())) {
      ObjectNode block = MAPPER.createObjectNode().put("block", line.code());
      return line.language().isEmpty() ? block : block.put("language", line.language());
    }
    ArrayNode pieces = MAPPER.createArrayNode();
    for (Piece piece : line.pieces()) {
      String name = name(piece);
      int last = pieces.size() - 1;
      if (piece.kind() == Piece.Kind.SIGN) {
        continue;
      }
      if (!name.isEmpty() && last >= 0 && pieces.get(last).has(name)) {
        ((ObjectNode) pieces.get(last))
            .put(name, pieces.get(last).get(name).asText() + piece.text());
      } else if (!name.isEmpty()) {
        ObjectNode added = pieces.addObject().put(name, piece.text());
        if (piece.kind() == Piece.Kind.LINK && !piece.target().equals(piece.text())) {
          added.put("url", piece.target());
          if (piece.label().stream().anyMatch(one -> one.kind() == Piece.Kind.SIGN)) {
            added.set("label", written(new Paragraph(Paragraph.Kind.PLAIN, "", 0, piece.label())));
          }
        }
      } else if (last >= 0 && pieces.get(last).isTextual()) {
        pieces.set(
            last, MAPPER.getNodeFactory().textNode(pieces.get(last).asText() + piece.text()));
      } else {
        pieces.add(piece.text());
      }
    }
    if (line.kind() == Paragraph.Kind.PLAIN) {
      return pieces;
    }
    ObjectNode whole = MAPPER.createObjectNode();
    whole.set(line.kind().name().toLowerCase(Locale.ROOT), pieces);
    return line.depth() == 0 ? whole : whole.put("depth", line.depth());
  }

  private static String name(Piece piece) {
    Stream<String> kind =
        piece.kind() == Piece.Kind.WORDS ? Stream.of() : Stream.of(piece.kind().name());
    return Stream.concat(kind, piece.looks().stream().sorted().map(Look::name))
        .collect(Collectors.joining(" "))
        .toLowerCase(Locale.ROOT);
  }
}

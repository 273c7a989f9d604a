package dchat.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.files.SharedFile;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;

/** Shows what uses the space for files. */
final class UsageText {
  private static final String HIDDEN = "(private)";

  private UsageText() {}

  static List<String> of(JsonNode usage) {
    List<String> lines = new ArrayList<>();
    String left =
        usage.has("left") ? "; " + size(usage, "left") + " left until this node refuses files" : "";
    lines.add(count(usage) + ", " + size(usage, "bytes") + left);
    if (usage.path("files").asLong() == 0) {
      return lines;
    }
    lines.addAll(shares("PERSON", usage.path("people"), "user"));
    lines.addAll(shares("ROOM", usage.path("rooms"), "room"));
    List<List<String>> files = new ArrayList<>();
    files.add(List.of("SIZE", "FILE", "PERSON", "ROOM", "SENT"));
    for (JsonNode file : usage.path("largest")) {
      files.add(
          List.of(
              size(file, "size"),
              name(file, "name"),
              name(file, "user"),
              name(file, "room"),
              file.path("at").asText().replaceFirst("T.*", "")));
    }
    lines.addAll(PlainFormat.table(files));
    return lines;
  }

  private static List<String> shares(String what, JsonNode shares, String field) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SIZE", what, "FILES"));
    for (JsonNode share : shares) {
      rows.add(List.of(size(share, "bytes"), name(share, field), share.path("files").asText()));
    }
    return PlainFormat.table(rows);
  }

  private static String count(JsonNode usage) {
    long files = usage.path("files").asLong();
    return files == 1 ? "1 file" : files + " files";
  }

  private static String size(JsonNode node, String field) {
    return SharedFile.words(node.path(field).asLong());
  }

  private static String name(JsonNode node, String field) {
    String name = Sanitizer.line(node.path(field).asText());
    return name.isEmpty() ? HIDDEN : Grapheme.fit(name, 40);
  }
}

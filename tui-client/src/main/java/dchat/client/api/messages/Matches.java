package dchat.client.api.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a search has found its words in a message.
 *
 * @param text positions in the sanitized text
 * @param files for each file, positions in its sanitized name
 */
public record Matches(List<Range> text, List<List<Range>> files) {

  /** A part of a text. The end is exclusive. */
  public record Range(int start, int end) {}

  public Matches {
    text = List.copyOf(text);
    files = List.copyOf(files);
  }

  /** Parses the matches of a message. */
  static Matches of(JsonNode matches, JsonNode message) {
    List<List<Range>> files = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      files.add(ranges(matches.path("files").path(files.size()), file.path("name").asText()));
    }
    return new Matches(ranges(matches.path("text"), message.path("text").asText()), files);
  }

  /** The node counts characters that the terminal leaves out. */
  private static List<Range> ranges(JsonNode pairs, String raw) {
    List<Range> ranges = new ArrayList<>();
    int position = 0;
    int shown = 0;
    for (JsonNode pair : pairs) {
      int start = Math.clamp(pair.path(0).asLong(), position, raw.length());
      int end = Math.clamp(pair.path(1).asLong(), start, raw.length());
      int shownStart = shown + Sanitizer.text(raw.substring(position, start)).length();
      shown = shownStart + Sanitizer.text(raw.substring(start, end)).length();
      position = end;
      ranges.add(new Range(shownStart, shown));
    }
    return ranges;
  }

  /** Returns the matches in the name of a file, from 0. */
  public List<Range> inFile(int number) {
    return number < files.size() ? files.get(number) : List.of();
  }
}

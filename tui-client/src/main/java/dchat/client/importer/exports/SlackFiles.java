package dchat.client.importer.exports;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;

/** Reads the JSON files of a Slack export, each of which is an array. Counts damaged ones. */
final class SlackFiles {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Archive archive;
  private final Spool spool;

  SlackFiles(Archive archive, Spool spool) {
    this.archive = archive;
    this.spool = spool;
  }

  interface Element {
    void read(JsonNode element) throws IOException;
  }

  /** Reads an array without holding all of it. */
  void each(String file, Element reader) throws IOException {
    spool.omit(Omitted.DAMAGED, scan(file, reader) ? 0 : 1);
  }

  /** Reads an array without counting damage, and returns whether the file is intact. */
  boolean scan(String file, Element reader) throws IOException {
    return archive.readText(file, text -> scan(text, reader));
  }

  private static boolean scan(Reader text, Element reader) throws IOException {
    try (JsonParser json = JSON.createParser(text)) {
      json.disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
      boolean isList = json.nextToken() == JsonToken.START_ARRAY;
      while (isList && json.nextToken() != JsonToken.END_ARRAY) {
        JsonNode element = JSON.readTree(json);
        if (element.isObject()) {
          reader.read(element);
        }
      }
      return isList;
    } catch (JacksonException e) {
      return false;
    }
  }

  /** Returns the elements of an array, or none if there is no such file. */
  List<JsonNode> list(String file) throws IOException {
    List<JsonNode> elements = new ArrayList<>();
    if (archive.has(file)) {
      each(file, elements::add);
    }
    return elements;
  }
}

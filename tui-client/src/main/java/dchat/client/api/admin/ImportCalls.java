package dchat.client.api.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.Call;
import dchat.client.api.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The steps of importing a room, by its id in the export. The importer writes their bodies. */
public final class ImportCalls {
  private ImportCalls() {}

  public static Call<Reply> begin(String id, JsonNode body) {
    return Call.of("PUT", path(id), body);
  }

  public static Call<Reply> addMessages(String id, JsonNode body) {
    return Call.of("POST", path(id) + "/messages", body);
  }

  public static Call<Reply> end(String id, JsonNode body) {
    return Call.of("POST", path(id) + "/end", body);
  }

  private static String path(String id) {
    return "/v1/imports/" + URLEncoder.encode(id, StandardCharsets.UTF_8);
  }
}

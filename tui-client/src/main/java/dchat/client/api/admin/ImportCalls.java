package dchat.client.api.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The steps of an import. Rooms have their ids in the export. The importer writes their bodies. */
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

  public static Call<Reply> change(String id, JsonNode body) {
    return Call.of("PATCH", path(id), body);
  }

  /** Reads what the cluster remembers of the people of a chat, such as {@code slack}. */
  public static Call<Reply> people(String chat) {
    return Call.of("GET", path(chat) + "/people");
  }

  public static Call<Reply> chooseAccounts(String chat, JsonNode body) {
    return Call.of("POST", path(chat) + "/people", body);
  }

  public static Call<Reply> addDirectMessages(String chat, JsonNode body) {
    return Call.of("POST", path(chat) + "/direct-messages", body);
  }

  private static String path(String id) {
    return "/v1/imports/" + URLEncoder.encode(id, StandardCharsets.UTF_8);
  }
}

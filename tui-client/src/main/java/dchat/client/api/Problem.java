package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** An answer that isn't a success. Its body is empty unless it is a JSON object. */
record Problem(int status, JsonNode body) {
  static Problem of(int status, String body) {
    return new Problem(status, Json.tree(body).orElseGet(Json::object));
  }

  String code() {
    return Json.optional(body, "code").orElse("http-" + status);
  }

  String detail(String otherwise) {
    return Json.optional(body, "detail").or(() -> Json.optional(body, "title")).orElse(otherwise);
  }

  /** Returns the file with the node's admin token if the request needs that token. */
  Optional<String> adminTokenFile() {
    return Optional.of(Json.raw(body, "adminTokenFile"))
        .filter(file -> status == 401 && !file.isEmpty());
  }
}

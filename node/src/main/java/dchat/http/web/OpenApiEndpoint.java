package dchat.http.web;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /openapi.yaml}: a description of this API for programs. */
public final class OpenApiEndpoint extends Endpoint {
  private static final ContentType YAML =
      MediaTypes.customWithFixedCharset("application", "yaml", HttpCharsets.UTF_8, Map.of(), false)
          .toContentType();

  public OpenApiEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource("/openapi.yaml", () -> get(() -> asAnyone(OpenApiEndpoint::describe)));
  }

  private static HttpResponse describe(Request request) {
    request.parameters();
    return HttpResponse.create().withEntity(YAML, text().getBytes(StandardCharsets.UTF_8));
  }

  public static String text() {
    try (InputStream file = OpenApiEndpoint.class.getResourceAsStream("/dchat/http/openapi.yaml")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the description of the interface can't be read", e);
    }
  }
}

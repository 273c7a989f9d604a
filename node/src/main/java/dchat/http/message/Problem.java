package dchat.http.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * An error response (RFC 9457).
 *
 * @param detail explains this occurrence in a sentence
 * @param field the field or parameter that is wrong, if any
 * @param headers further headers of the response
 * @param more members of the body besides those that every problem has
 */
public record Problem(
    ProblemType type,
    String detail,
    Optional<String> field,
    List<HttpHeader> headers,
    Map<String, String> more) {
  private static final ContentType CONTENT_TYPE =
      MediaTypes.customWithFixedCharset(
              "application", "problem+json", HttpCharsets.UTF_8, Map.of(), false)
          .toContentType();

  public static Problem of(ProblemType type, String detail) {
    return new Problem(type, detail, Optional.empty(), List.of(), Map.of());
  }

  public static Problem ofField(ProblemType type, String field, String detail) {
    return new Problem(type, detail, Optional.of(field), List.of(), Map.of());
  }

  public Problem with(String header, String value) {
    List<HttpHeader> all = new ArrayList<>(headers);
    all.add(RawHeader.create(header, value));
    return new Problem(type, detail, field, List.copyOf(all), more);
  }

  /** Returns the problem with an additional member in its body. */
  public Problem withMember(String name, String value) {
    Map<String, String> all = new TreeMap<>(more);
    all.put(name, value);
    return new Problem(type, detail, field, headers, all);
  }

  /** Returns the problem with the name of the field that is wrong. */
  public Problem about(String name) {
    return new Problem(type, detail, Optional.of(name), headers, more);
  }

  /** Returns the problem for an element of an array. */
  public Problem inList(int position) {
    return new Problem(
        type,
        "Command %d of the list: %s".formatted(position, detail),
        field.map(name -> "[%d].%s".formatted(position, name)),
        headers,
        more);
  }

  public ObjectNode body() {
    var body = Json.object();
    body.put("type", "urn:dchat:problem:" + type.code);
    body.put("title", type.title);
    body.put("status", type.status);
    body.put("detail", detail);
    body.put("code", type.code);
    field.ifPresent(name -> body.put("field", name));
    more.forEach(body::put);
    return body;
  }

  public HttpResponse response() {
    return response(type.status);
  }

  /** Returns the response with a status other than the type's. */
  public HttpResponse response(int status) {
    return HttpResponse.create()
        .withStatus(StatusCodes.get(status))
        .addHeaders(headers)
        .withEntity(CONTENT_TYPE, Json.bytes(body().put("status", status)));
  }

  /** Returns the problem as an exception, for code that can't return it. */
  public ProblemException asException() {
    return new ProblemException(this);
  }
}

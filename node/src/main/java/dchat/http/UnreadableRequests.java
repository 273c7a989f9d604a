package dchat.http;

import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.settings.ParserSettings;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/** Answers requests that Pekko can't parse. Pekko creates it from its name. */
public final class UnreadableRequests extends ParsingErrorHandler {
  @Override
  public HttpResponse handle(
      StatusCode status, ErrorInfo error, LoggingAdapter log, ServerSettings settings) {
    // The error's detail may contain a part of the request.
    String detail =
        status.intValue() == 431 ? headerLimits(settings.getParserSettings()) : error.summary();
    return Problem.of(ProblemType.BAD_REQUEST, detail + ".")
        .response(status.intValue())
        .addHeader(Connection.create("close"));
  }

  /** Names all limits, because Pekko doesn't know which one {@link RequestFramer} has applied. */
  private static String headerLimits(ParserSettings limits) {
    return ("The headers are too large. In a browser, delete this site's cookies. The limits are"
            + " %d bytes in all,"
            + " %d for a value, %d for a name, and %d list items in Connection, Content-Type and"
            + " similar headers")
        .formatted(
            RequestFramer.maxHeadBytes(limits),
            limits.getMaxHeaderValueLength(),
            limits.getMaxHeaderNameLength(),
            RequestFramer.MAX_PARSED_ITEMS);
  }
}

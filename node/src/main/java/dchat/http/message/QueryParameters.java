package dchat.http.message;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * The query parameters of a request, parsed strictly, because a misspelt one must not be ignored.
 */
public final class QueryParameters {
  /** Pekko needs quadratic time to group them. */
  private static final int MAX_PARAMETERS = 100;

  private final Map<String, List<String>> values;

  private QueryParameters(Map<String, List<String>> values) {
    this.values = values;
  }

  /**
   * @throws ProblemException if there are other parameters than {@code known}, or one occurs twice
   */
  public static QueryParameters of(HttpRequest request, String... known) {
    Optional<Problem> tooMany = tooMany(request);
    if (tooMany.isPresent()) {
      throw tooMany.get().asException();
    }
    Map<String, List<String>> values;
    try {
      values = request.getUri().query().toMultiMap();
    } catch (IllegalUriException e) {
      throw ProblemType.BAD_REQUEST.exception("The query can't be read.");
    }
    values.forEach(
        (name, given) -> {
          if (!List.of(known).contains(name)) {
            throw invalid(
                name,
                known.length == 0
                    ? "This path has no parameters."
                    : "Parameters are "
                        + String.join(", ", Stream.of(known).sorted().toList())
                        + ".");
          }
          if (given.size() > 1) {
            throw invalid(name, name + " occurs twice.");
          }
          if (given.getFirst().indexOf('\0') >= 0) {
            throw invalid(name, name + " contains the character U+0000. Remove it.");
          }
        });
    return new QueryParameters(values);
  }

  /** Returns a refusal if the request has too many parameters to parse them. */
  public static Optional<Problem> tooMany(HttpRequest request) {
    String query = request.getUri().rawQueryString().orElse("");
    String detail = "A query may have up to " + MAX_PARAMETERS + " parameters.";
    return query.chars().filter(c -> c == '&').count() >= MAX_PARAMETERS
        ? Optional.of(Problem.of(ProblemType.BAD_REQUEST, detail))
        : Optional.empty();
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name)).map(List::getFirst);
  }

  /**
   * @throws ProblemException if it isn't a whole number that isn't negative
   */
  public Optional<Long> number(String name) {
    return text(name)
        .map(
            value ->
                Numbers.nonNegative(value)
                    .orElseThrow(() -> invalid(name, name + " must be a non-negative integer.")));
  }

  /** Returns a number between {@code min} and {@code max}, or the default if it isn't there. */
  public int number(String name, int min, int max, int defaultValue) {
    long value = number(name).orElse((long) defaultValue);
    if (value < min || value > max) {
      throw invalid(name, "%s must be %d to %d.".formatted(name, min, max));
    }
    return (int) value;
  }

  public static ProblemException invalid(String name, String detail) {
    return ProblemType.INVALID_PARAMETER.exception(
        name.length() <= 64 ? name : name.substring(0, 64), detail);
  }

  /**
   * @throws ProblemException if it is neither {@code true} nor {@code false}
   */
  public boolean flag(String name, boolean defaultValue) {
    return switch (text(name).orElse(Boolean.toString(defaultValue))) {
      case "true" -> true;
      case "false" -> false;
      default -> throw invalid(name, name + " must be true or false.");
    };
  }
}

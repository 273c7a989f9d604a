package dchat.http.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A JSON object with long lists. It is read, written and sent in parts, each after the client has
 * accepted the previous one, so that a long answer can't use up the node's memory. Used for one
 * response.
 */
public final class LongAnswer {
  private static final int PART_BYTES = 64 * 1024;

  /** Writes a part of the object. */
  private interface Step {
    /** Returns whether the step has more to write. */
    boolean write(JsonGenerator json) throws IOException;
  }

  private final Executor blocking;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final JsonGenerator json;
  private final Deque<Step> steps = new ArrayDeque<>();

  /**
   * @param blocking reads the lists
   */
  public LongAnswer(Executor blocking) {
    this.blocking = blocking;
    try {
      json = Json.factory().createGenerator(written);
      json.writeStartObject();
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
  }

  /** Adds the fields of an object. */
  public LongAnswer with(ObjectNode fields) {
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      once(generator -> generator.writeObjectField(field.getKey(), field.getValue()));
    }
    return this;
  }

  private LongAnswer once(Json.Writing part) {
    steps.add(
        generator -> {
          part.to(generator);
          return false;
        });
    return this;
  }

  /**
   * Adds a list.
   *
   * @param read returns the items after the given one, or the first ones
   * @param format returns the JSON of an item
   */
  public <T> LongAnswer with(
      String name, Function<Optional<T>, Page<T>> read, Function<T, JsonNode> format) {
    once(generator -> generator.writeArrayFieldStart(name));
    steps.add(
        new Step() {
          private Optional<T> last = Optional.empty();

          @Override
          public boolean write(JsonGenerator generator) throws IOException {
            Page<T> page = read.apply(last);
            for (T each : page.items()) {
              generator.writeTree(format.apply(each));
              last = Optional.of(each);
            }
            return page.more();
          }
        });
    return once(JsonGenerator::writeEndArray);
  }

  /** Completes with the response when its first part has been written. */
  public CompletionStage<HttpResponse> response() {
    once(JsonGenerator::writeEndObject);
    return CompletableFuture.supplyAsync(this::next, blocking)
        .thenApply(
            first ->
                HttpResponse.create()
                    .withEntity(
                        steps.isEmpty()
                            ? HttpEntities.create(ContentTypes.APPLICATION_JSON, first)
                            : HttpEntities.create(
                                ContentTypes.APPLICATION_JSON,
                                Source.single(first)
                                    .concat(Source.unfoldAsync(this, LongAnswer::rest)))));
  }

  private CompletionStage<Optional<Pair<LongAnswer, ByteString>>> rest() {
    return steps.isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : CompletableFuture.supplyAsync(() -> Optional.of(Pair.create(this, next())), blocking);
  }

  private ByteString next() {
    try {
      while (!steps.isEmpty() && written.size() < PART_BYTES) {
        if (!steps.getFirst().write(json)) {
          steps.removeFirst();
        }
        json.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
    ByteString part = ByteString.fromArrayUnsafe(written.toByteArray());
    written.reset();
    return part;
  }
}

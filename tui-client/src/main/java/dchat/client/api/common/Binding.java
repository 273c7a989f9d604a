package dchat.client.api.common;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts answers to records. Unknown fields are ignored, missing ones are empty, and strings are
 * safe to show.
 */
public final class Binding {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
          .addModule(
              new SimpleModule()
                  .addDeserializer(String.class, fromText(Sanitizer::line, ""))
                  .addDeserializer(Instant.class, fromText(Instant::parse, Instant.EPOCH))
                  .addDeserializer(Optional.class, new OptionalField(TypeFactory.unknownType())))
          .build();

  private Binding() {}

  public static <T> Outcome<T> read(JsonNode body, Class<T> type) {
    try {
      return new Outcome.Done<>(MAPPER.treeToValue(body, type));
    } catch (JsonProcessingException e) {
      return new Outcome.Unknown<>("this client can't read the node's answer");
    }
  }

  private static <T> JsonDeserializer<T> fromText(Function<String, T> parse, T empty) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return parse.apply(context.readTree(parser).asText());
      }

      @Override
      public T getNullValue(DeserializationContext context) {
        return empty;
      }
    };
  }

  private static final class OptionalField extends JsonDeserializer<Optional<?>>
      implements ContextualDeserializer {
    private final JavaType content;

    OptionalField(JavaType content) {
      this.content = content;
    }

    @Override
    public OptionalField createContextual(DeserializationContext context, BeanProperty field) {
      return new OptionalField(context.getContextualType().containedType(0));
    }

    @Override
    public Optional<?> deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return Optional.of(context.readValue(parser, content));
    }

    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
      return Optional.empty();
    }
  }
}

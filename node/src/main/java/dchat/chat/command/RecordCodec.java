package dchat.chat.command;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes a record as its {@linkplain Stored stored name}, followed by its fields in the order of
 * its components. The fields of a record within a record are written in its place.
 */
final class RecordCodec {
  private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return shape(type);
        }
      };

  private final Map<String, Class<?>> types = new HashMap<>();

  /**
   * @param interfaces the records to read, or their sealed interfaces. Records without a stored
   *     name are left out
   */
  RecordCodec(Class<?>... interfaces) {
    Arrays.stream(interfaces)
        .flatMap(RecordCodec::recordsOf)
        .forEach(type -> namesOf(type).forEach(stored -> types.put(stored.name(), type)));
  }

  /** Returns all records that implement a sealed interface. */
  static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Arrays.stream(type.getPermittedSubclasses()).flatMap(RecordCodec::recordsOf).distinct();
  }

  private static Stream<Stored> namesOf(Class<?> type) {
    return Stream.concat(Stream.of(type), Arrays.stream(type.getRecordComponents()))
        .map(element -> element.getAnnotation(Stored.class))
        .filter(Objects::nonNull);
  }

  /** Returns the first format that contains this record. */
  static int formatOf(Object value) {
    return SHAPES.get(value.getClass()).nameOf(value).format();
  }

  /** Returns a copy of a record in which the field of this type has another value. */
  @SuppressWarnings("unchecked") // The copy has the same type.
  static <T> T with(T value, Record field) {
    Shape shape = SHAPES.get(value.getClass());
    Object[] values = new Object[shape.fields().size()];
    for (Field each : shape.fields()) {
      Object present = each.of(value);
      values[each.position()] = present.getClass() == field.getClass() ? field : present;
    }
    return (T) shape.create(values);
  }

  static void write(CBORGenerator out, Object value) throws IOException {
    Shape shape = SHAPES.get(value.getClass());
    out.writeString(shape.nameOf(value).text());
    shape.write(out, value);
  }

  /**
   * @throws IllegalArgumentException if no record has the name or the fields that follow
   */
  Object read(JsonParser in) throws IOException {
    String name = text(in);
    Class<?> type = types.get(name);
    require(type != null, "unknown type");
    Shape shape = SHAPES.get(type);
    Object value = shape.read(in);
    require(shape.nameOf(value).text().equals(name), "other fields than expected");
    return value;
  }

  private record Name(String text, int format) {}

  /**
   * How records of one type are written and read.
   *
   * @param names the name, and another one for records in which the last field isn't empty
   */
  private record Shape(List<Name> names, MethodHandle constructor, List<Field> fields) {
    Name nameOf(Object value) {
      return names.size() > 1 && ((Optional<?>) fields.getLast().of(value)).isPresent()
          ? names.getLast()
          : names.getFirst();
    }

    void write(CBORGenerator out, Object value) throws IOException {
      for (Field field : fields) {
        field.kind().write(out, field.of(value));
      }
    }

    Object read(JsonParser in) throws IOException {
      Object[] values = new Object[fields.size()];
      for (Field field : fields) {
        values[field.position()] = field.kind().read(in);
      }
      return create(values);
    }

    Object create(Object[] values) {
      try {
        return (Object) constructor.invokeExact(values);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException("constructors of records throw no other exceptions", e);
      }
    }
  }

  /**
   * One component of a record.
   *
   * @param position in the constructor
   */
  private record Field(MethodHandle accessor, int position, Kind kind) {
    Object of(Object value) {
      try {
        return (Object) accessor.invokeExact(value);
      } catch (Throwable e) {
        throw new IllegalStateException("accessors of records throw no exceptions", e);
      }
    }
  }

  /** How values of one type are written and read. */
  private interface Kind {
    void write(CBORGenerator out, Object value) throws IOException;

    Object read(JsonParser in) throws IOException;
  }

  private interface Writer<T> {
    void write(CBORGenerator out, T value) throws IOException;
  }

  private interface Reader<T> {
    T read(JsonParser in) throws IOException;
  }

  private static <T> Kind kind(Writer<T> writer, Reader<T> reader) {
    return new Kind() {
      @Override
      @SuppressWarnings("unchecked") // The component has this type.
      public void write(CBORGenerator out, Object value) throws IOException {
        writer.write(out, (T) value);
      }

      @Override
      public Object read(JsonParser in) throws IOException {
        return reader.read(in);
      }
    };
  }

  private static final Kind TEXT = kind(CBORGenerator::writeString, RecordCodec::text);
  private static final Kind NUMBER =
      RecordCodec.<Long>kind((out, value) -> out.writeNumber((long) value), RecordCodec::number);
  private static final Kind BYTES =
      RecordCodec.<byte[]>kind((out, value) -> out.writeBinary(value), RecordCodec::bytes);
  private static final Kind FLAG =
      RecordCodec.<Boolean>kind(
          (out, value) -> out.writeNumber(value ? 1 : 0), in -> number(in) == 1);
  private static final Kind MAYBE_EMPTY_TEXT =
      RecordCodec.<Optional<String>>kind(
          (out, value) -> out.writeString(value.orElse("")),
          in -> Optional.of(text(in)).filter(text -> !text.isEmpty()));

  private static final Kind TEXTS =
      RecordCodec.<List<String>>kind(
          (out, value) -> {
            out.writeStartArray();
            for (String text : value) {
              out.writeString(text);
            }
            out.writeEndArray();
          },
          in -> {
            require(in.nextToken() == JsonToken.START_ARRAY, "expected a list");
            List<String> texts = new ArrayList<>();
            while (in.nextToken() == JsonToken.VALUE_STRING) {
              texts.add(in.getText());
            }
            require(in.currentToken() == JsonToken.END_ARRAY, "expected only texts");
            return texts;
          });

  /** A list of records of one type: how many, and then their fields. */
  private static Kind records(Shape shape) {
    return RecordCodec.<List<?>>kind(
        (out, values) -> {
          out.writeNumber(values.size());
          for (Object value : values) {
            shape.write(out, value);
          }
        },
        in -> {
          List<Object> values = new ArrayList<>();
          for (long left = number(in); left > 0; left--) {
            values.add(shape.read(in));
          }
          return values;
        });
  }

  /** The last field of an array, or nothing. */
  private static final Kind LATER_TEXT =
      RecordCodec.<Optional<String>>kind(
          (out, value) -> {
            if (value.isPresent()) {
              out.writeString(value.get());
            }
          },
          in -> Optional.ofNullable(in.nextTextValue()));

  private static Shape shape(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    List<String> order = Arrays.stream(components).map(RecordComponent::getName).toList();
    Stored stored = type.getAnnotation(Stored.class);
    List<Field> fields = new ArrayList<>();
    for (String name :
        stored == null || stored.order().length == 0 ? order : List.of(stored.order())) {
      int position = order.indexOf(name);
      fields.add(new Field(accessor(components[position]), position, kind(components[position])));
    }
    return new Shape(
        namesOf(type).map(named -> new Name(named.name(), named.format())).toList(),
        constructor(type, components),
        List.copyOf(fields));
  }

  private static MethodHandle accessor(RecordComponent component) {
    try {
      return LOOKUP
          .unreflect(component.getAccessor())
          .asType(MethodType.methodType(Object.class, Object.class));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("all records are visible in this package", e);
    }
  }

  private static MethodHandle constructor(Class<?> type, RecordComponent[] components) {
    Class<?>[] parameters =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      return LOOKUP
          .findConstructor(type, MethodType.methodType(void.class, parameters))
          .asSpreader(Object[].class, parameters.length)
          .asType(MethodType.methodType(Object.class, Object[].class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("every record has this constructor", e);
    }
  }

  private static Kind kind(RecordComponent component) {
    Class<?> type = component.getType();
    if (type == String.class) {
      return TEXT;
    } else if (type == long.class) {
      return NUMBER;
    } else if (type == boolean.class) {
      return FLAG;
    } else if (type == byte[].class) {
      return BYTES;
    } else if (type == List.class) {
      Type element = ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
      return element == String.class ? TEXTS : records(SHAPES.get((Class<?>) element));
    } else if (type == Optional.class) {
      return component.isAnnotationPresent(Stored.class) ? LATER_TEXT : MAYBE_EMPTY_TEXT;
    } else if (type.isRecord()) {
      Shape shape = SHAPES.get(type);
      return kind(shape::write, shape::read);
    } else if (type.isSealed()) {
      return kind(RecordCodec::write, new RecordCodec(type)::read);
    }
    throw new IllegalStateException("add how to write " + type);
  }

  static String text(JsonParser in) throws IOException {
    String value = in.nextTextValue();
    require(value != null, "expected a text");
    return value;
  }

  static long number(JsonParser in) throws IOException {
    require(in.nextToken() == JsonToken.VALUE_NUMBER_INT, "expected a number");
    return in.getLongValue();
  }

  private static byte[] bytes(JsonParser in) throws IOException {
    require(in.nextToken() == JsonToken.VALUE_EMBEDDED_OBJECT, "expected bytes");
    return in.getBinaryValue();
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}

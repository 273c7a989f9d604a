package dchat.chat.command;

import static dchat.chat.command.RecordCodec.number;
import static dchat.chat.command.RecordCodec.require;
import static dchat.chat.command.RecordCodec.text;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AttentionCommand.ReadThread;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation.Group;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.Conversation.With;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.MoveMarkers;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encodes commands and results. The first byte is the format. A CBOR array with the type and the
 * fields follows, or a CBOR object. {@link Stored} defines the type and the format of each command.
 * Journals contain commands, so these never change.
 */
public final class CommandCodec {
  private static final int RESULT_FORMAT = 1;

  /** The bits of CBOR that distinguish objects from arrays. */
  private static final int MAJOR_TYPE = 0xe0;

  private static final int MAP = 0xa0;
  private static final CBORFactory CBOR = new CBORFactory();

  private static final RecordCodec ARRAYS =
      new RecordCodec(
          Stream.concat(
                  RecordCodec.recordsOf(LogCommand.class).filter(CommandCodec::isArray),
                  RecordCodec.recordsOf(Converted.class))
              .toArray(Class<?>[]::new));

  /** The first format with files, settings for them, and display names. */
  private static final int FILES = 7;

  /** The first format that contains each command that is an object. */
  private static final Map<Class<?>, Integer> OBJECT_FORMATS =
      RecordCodec.recordsOf(LogCommand.class)
          .filter(type -> !isArray(type))
          .collect(
              Collectors.toUnmodifiableMap(
                  type -> type, type -> type.getAnnotation(Stored.class).format()));

  private static final CBORMapper MAPPER =
      CBORMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(new ParameterNamesModule())
          .addMixIn(LogCommand.class, WithType.class)
          .addMixIn(AccountCommand.Register.class, WithoutType.class)
          .addMixIn(AccountCommand.LogIn.class, WithoutType.class)
          .registerSubtypes(
              OBJECT_FORMATS.keySet().stream()
                  .map(type -> new NamedType(type, type.getAnnotation(Stored.class).name()))
                  .toArray(NamedType[]::new))
          .build();
  private static final ObjectReader OBJECTS = MAPPER.readerFor(LogCommand.class);

  private CommandCodec() {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  private interface WithType {}

  /** For commands that are a field of another command. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NONE)
  private interface WithoutType {}

  /** Commands without an annotation are {@link Converted} to arrays. */
  private static boolean isArray(Class<?> command) {
    Stored stored = command.getAnnotation(Stored.class);
    return stored == null || stored.array();
  }

  /** Commands whose fields in the log aren't their components. */
  private sealed interface Converted {
    LogCommand command();
  }

  /** A guest's command that the first format doesn't have. */
  @Stored(name = "as_guest", format = 5)
  record ByGuest(byte[] said) implements Converted {
    @Override
    public LogCommand command() {
      return decode(said);
    }
  }

  @Stored(name = "as_member", format = 2)
  record ByMember(SessionRef session, byte[] said) implements Converted {
    @Override
    public LogCommand command() {
      if (decode(said) instanceof ChatCommand command) {
        return new AsMember(session, command);
      }
      throw new IllegalArgumentException("not a command that guests can send");
    }
  }

  @Stored(name = "read_room", format = 2)
  record ReadRoom(SessionRef session, InRoom room, long marker) implements Converted {
    @Override
    public LogCommand command() {
      return new MoveMarker(session, room, marker);
    }
  }

  @Stored(name = "read_direct", format = 2)
  record ReadDirect(SessionRef session, With partner, long marker) implements Converted {
    @Override
    public LogCommand command() {
      return new MoveMarker(session, partner, marker);
    }
  }

  @Stored(name = "read_group", format = LogCommand.VERIFIED_REPLICAS)
  record ReadGroup(SessionRef session, Group group, long marker) implements Converted {
    @Override
    public LogCommand command() {
      return new MoveMarker(session, group, marker);
    }
  }

  record PlainMarker(SessionRef session, Conversation conversation, long marker) {
    static PlainMarker of(MoveMarker move) {
      return new PlainMarker(move.session(), move.conversation(), move.marker());
    }

    MoveMarker command() {
      return new MoveMarker(session, conversation, marker);
    }
  }

  @Stored(name = "move_markers", format = 7)
  record PlainMarkers(List<PlainMarker> moves) implements Converted {
    @Override
    public LogCommand command() {
      return new MoveMarkers(moves.stream().map(PlainMarker::command).toList());
    }
  }

  @Stored(name = "read_thread", format = LogCommand.VERIFIED_REPLICAS)
  record PlainReadThread(SessionRef session, Conversation where, String messageId, long marker)
      implements Converted {
    @Override
    public LogCommand command() {
      return new ReadThread(session, where, messageId, marker);
    }
  }

  /** Encodes a command in the first format that contains it. */
  public static byte[] encode(LogCommand command) {
    return switch (command) {
      case ChatCommand said -> {
        int format = RecordCodec.formatOf(said);
        byte[] bytes = array(1, said);
        yield format == 1 ? bytes : array(format, new ByGuest(bytes));
      }
      case AsMember(SessionRef session, ChatCommand said) ->
          array(Math.max(2, RecordCodec.formatOf(said)), new ByMember(session, array(1, said)));
      case MoveMarker move when !move.hasConditions() ->
          array(
              move,
              switch (move.conversation()) {
                case InRoom room -> new ReadRoom(move.session(), room, move.marker());
                case With partner -> new ReadDirect(move.session(), partner, move.marker());
                case Group group -> new ReadGroup(move.session(), group, move.marker());
              });
      case MoveMarkers(List<MoveMarker> moves)
          when moves.stream().noneMatch(MoveMarker::hasConditions) ->
          array(command, new PlainMarkers(moves.stream().map(PlainMarker::of).toList()));
      case ReadThread(var session, var where, String id, long marker, long seen)
          when seen == Long.MAX_VALUE ->
          array(command, new PlainReadThread(session, where, id, marker));
      case LogCommand named when OBJECT_FORMATS.containsKey(named.getClass()) -> object(named);
      default -> array(command, command);
    };
  }

  private static byte[] array(LogCommand command, Object fields) {
    int lowest = namesGroup(command) ? LogCommand.VERIFIED_REPLICAS : 0;
    return array(Math.max(lowest, RecordCodec.formatOf(fields)), fields);
  }

  private static byte[] array(int format, Object fields) {
    return write(format, cbor -> RecordCodec.write(cbor, fields));
  }

  private static boolean namesGroup(LogCommand command) {
    return command instanceof MoveMarkers(List<MoveMarker> moves)
        ? moves.stream().anyMatch(CommandCodec::namesGroup)
        : command.where().filter(Group.class::isInstance).isPresent();
  }

  private static byte[] object(LogCommand command) {
    int first = OBJECT_FORMATS.get(command.getClass());
    int format =
        switch (command) {
          case FoundPolicy found -> Math.max(first, found.rules());
          case ChangePolicy change
              when !Policy.knownTo0120(change.values()).equals(change.values()) ->
              LogCommand.RULES_OF_0_13_0;
          case MailCommand.RecordMail mails when mails.needsRulesOf0130() ->
              LogCommand.RULES_OF_0_13_0;
          case ChangePolicy change
              when !Policy.knownTo070(change.values()).equals(change.values()) ->
              LogCommand.RULES_OF_0_8_0;
          case ChangePolicy change when change.values().containsKey(Policy.TWO_FACTOR) ->
              LogCommand.RULES_OF_0_5_0;
          case ChangePolicy change when change.values().containsKey(Policy.PASSWORDS) ->
              LogCommand.VERIFIED_REPLICAS;
          case ChangePolicy change when change.values().containsKey(Policy.NEW_ROOMS) ->
              LogCommand.VERIFIED_REPLICAS;
          case ChangePolicy change
              when change.values().keySet().stream().anyMatch(SsoPolicy::has) ->
              LogCommand.VERIFIED_REPLICAS;
          case ChangePolicy change -> Policy.isKnownBefore(change.values()) ? first : FILES;
          case RegisterFrom register -> register.displayName().isPresent() ? FILES : first;
          case WebhookCommand.AddHook add when add.alarm().isPresent() ->
              LogCommand.RULES_OF_0_12_0;
          case WebhookCommand.PostByHook post when post.needsRulesOf0120() ->
              LogCommand.RULES_OF_0_12_0;
          case WebhookCommand.PostByHook post ->
              post.isKnownBefore() ? first : LogCommand.VERIFIED_REPLICAS;
          case RoomCommand.ChangeRoom change when change.renamesOrArchives() ->
              LogCommand.VERIFIED_REPLICAS;
          case MessageCommand.Recover recover when recover.recipients().size() > 1 ->
              LogCommand.VERIFIED_REPLICAS;
          case CleanUp cleanUp -> Math.max(first, cleanUp.rules());
          // Only nodes that can read the change may get it.
          case Once once -> Math.max(first, LogCommand.formatOf(once.change()));
          case Mentioning mentioning -> Math.max(first, LogCommand.formatOf(mentioning.message()));
          case InThread reply -> Math.max(first, LogCommand.formatOf(reply.message()));
          case Expecting post -> Math.max(first, LogCommand.formatOf(post.message()));
          default -> first;
        };
    var bytes = new ByteArrayOutputStream(256);
    bytes.write(format);
    try {
      MAPPER.writerFor(LogCommand.class).writeValue(bytes, command);
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
    return bytes.toByteArray();
  }

  /** Returns the content of a command, whoever sent it from whatever address. */
  static byte[] withoutOrigin(Sent.By command) {
    ObjectNode fields = MAPPER.valueToTree(command);
    fields.remove("origin");
    try {
      return MAPPER.writeValueAsBytes(fields);
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
  }

  /**
   * @throws IllegalArgumentException if {@code bytes} aren't a command of a known format
   */
  public static LogCommand decode(byte[] bytes) {
    int format = LogCommand.formatOf(bytes);
    require(format > 0 && format <= LogCommand.LATEST_FORMAT, "unknown format version");
    if (bytes.length > 1 && (bytes[1] & MAJOR_TYPE) == MAP) {
      try {
        return OBJECTS.readValue(bytes, 1, bytes.length - 1);
      } catch (IOException e) {
        throw new IllegalArgumentException("not a command of this format", e);
      }
    }
    Object command = read(bytes, ARRAYS::read);
    return command instanceof Converted converted ? converted.command() : (LogCommand) command;
  }

  public static byte[] encode(ChatResult result) {
    return write(
        RESULT_FORMAT,
        cbor -> {
          switch (result) {
            case Accepted(long index, boolean replayed) -> {
              cbor.writeString("accepted");
              cbor.writeNumber(index);
              cbor.writeBoolean(replayed);
            }
            case Rejected(Reason reason) -> {
              cbor.writeString("rejected");
              cbor.writeString(reason.code());
            }
          }
        });
  }

  /**
   * @throws IllegalArgumentException if {@code bytes} aren't a result of a known format and type
   */
  public static ChatResult decodeResult(byte[] bytes) {
    require(LogCommand.formatOf(bytes) == RESULT_FORMAT, "unknown format version");
    return read(
        bytes,
        cbor ->
            switch (text(cbor)) {
              case "accepted" -> {
                long index = number(cbor);
                Boolean replayed = cbor.nextBooleanValue();
                require(replayed != null, "expected a flag");
                yield new Accepted(index, replayed);
              }
              case "rejected" -> new Rejected(reason(text(cbor)));
              default -> throw new IllegalArgumentException("unknown result type");
            });
  }

  private static Reason reason(String code) {
    for (Reason reason : Reason.values()) {
      if (reason.code().equals(code)) {
        return reason;
      }
    }
    throw new IllegalArgumentException("unknown reason " + code);
  }

  private interface Writing {
    void to(CBORGenerator cbor) throws IOException;
  }

  private interface Reading<T> {
    T from(JsonParser cbor) throws IOException;
  }

  private static byte[] write(int format, Writing fields) {
    var bytes = new ByteArrayOutputStream(256);
    bytes.write(format);
    try (CBORGenerator cbor = CBOR.createGenerator(bytes)) {
      cbor.writeStartArray();
      fields.to(cbor);
      cbor.writeEndArray();
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
    return bytes.toByteArray();
  }

  private static <T> T read(byte[] bytes, Reading<T> fields) {
    try (JsonParser cbor = CBOR.createParser(bytes, 1, bytes.length - 1)) {
      require(cbor.nextToken() == JsonToken.START_ARRAY, "expected an array");
      T value = fields.from(cbor);
      // The end has been read if an optional field is missing.
      require(
          cbor.currentToken() == JsonToken.END_ARRAY || cbor.nextToken() == JsonToken.END_ARRAY,
          "more fields than expected");
      require(cbor.nextToken() == null, "more bytes than expected");
      return value;
    } catch (IOException e) {
      throw new IllegalArgumentException("not readable: " + e.getMessage(), e);
    }
  }
}

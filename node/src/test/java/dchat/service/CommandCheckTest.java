package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.PushCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.WebhookCommand;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandCheckTest {
  private static final SessionRef SESSION = new SessionRef(Long.MAX_VALUE, Long.MAX_VALUE);
  private static final Origin ORIGIN = Origin.member(SESSION, "");
  private static final String WIDE = Character.toString(0x20000);

  /** Returns commands with this string in every kind of place, by the name of its field. */
  private static Map<String, LogCommand> holding(String value) {
    return Map.of(
        "id", new ModerationCommand.Lift(ORIGIN, value),
        "replyTo", new AsMember(SESSION, new Chat("a", "ann", "hi", "ops", Optional.of(value))),
        "muted", new PushCommand.SetPush(SESSION, List.of("ops", value), "", "", ""),
        "name",
            new MessageCommand.MoveMarkers(
                List.of(new MessageCommand.MoveMarker(SESSION, new Conversation.InRoom(value), 1))),
        "word",
            new WebhookCommand.AddHook(
                ORIGIN,
                "a",
                "hook",
                "ops",
                "",
                Optional.of(new WebhookCommand.AddHook.Target("", value))));
  }

  private static void assertRefused(Runnable check, Refusal.Reason reason, Optional<String> field) {
    assertThatExceptionOfType(Refusal.class)
        .isThrownBy(check::run)
        .returns(reason, Refusal::reason)
        .returns(field, Refusal::field);
  }

  @ParameterizedTest(name = "{index}")
  @ValueSource(strings = {"a\0b", "a\ud83d", "\udc4ba", "\udc4b\ud83d"})
  void nul_and_lone_surrogates_are_refused_wherever_they_are(String value) {
    holding(value)
        .forEach(
            (field, command) -> {
              var reason = Refusal.Reason.FORBIDDEN_CHARACTER;
              assertRefused(() -> CommandCheck.encoded(command), reason, Optional.of(field));
              assertRefused(
                  () -> CommandCheck.once(command, Optional.of("key")), reason, Optional.of(field));
            });
  }

  @Test
  void a_field_has_to_fit_into_an_index() {
    String longest = WIDE.repeat(CommandCheck.MAX_FIELD_BYTES / 4);
    holding(longest)
        .values()
        .forEach(command -> assertThat(CommandCheck.encoded(command)).isEqualTo(command.encoded()));
    holding(longest + "a")
        .forEach(
            (field, command) ->
                assertRefused(
                    () -> CommandCheck.encoded(command.once(Optional.of("key"))),
                    Refusal.Reason.TOO_LONG,
                    Optional.of(field)));
  }

  @Test
  void the_longest_message_and_a_part_of_a_file_pass() {
    String id = "i".repeat(64);
    CommandCheck.encoded(new Chat(id, "ann", WIDE.repeat(16_384), "ops"));
    CommandCheck.encoded(
        new FileCommand.AddFilePart(SESSION, id, Long.MAX_VALUE, new byte[SharedFile.PART_BYTES]));
  }

  @Test
  void many_short_strings_can_be_too_large_together() {
    var command = new PushCommand.RecordPush(1, Collections.nCopies(1_000, "a".repeat(200)));
    assertRefused(() -> CommandCheck.encoded(command), Refusal.Reason.TOO_LARGE, Optional.empty());
  }

  @Test
  void no_command_can_hold_a_string_where_the_check_does_not_look() {
    requireKnown(LogCommand.class, new HashSet<>());
  }

  private static void requireKnown(Type type, Set<Type> seen) {
    if (!seen.add(type)) {
      return;
    }
    if (type instanceof ParameterizedType container) {
      assertThat(container.getRawType()).isIn(Optional.class, List.class, Set.class, Map.class);
      Arrays.stream(container.getActualTypeArguments()).forEach(inner -> requireKnown(inner, seen));
    } else if (type instanceof Class<?> record && record.isRecord()) {
      assertThat(Modifier.isPublic(record.getModifiers())).as("%s is public", record).isTrue();
      for (RecordComponent component : record.getRecordComponents()) {
        requireKnown(component.getGenericType(), seen);
      }
    } else if (type instanceof Class<?> sealed && sealed.isInterface() && sealed.isSealed()) {
      Arrays.stream(sealed.getPermittedSubclasses()).forEach(inner -> requireKnown(inner, seen));
    } else if (!(type instanceof Class<?> plain && (plain.isPrimitive() || plain.isEnum()))) {
      assertThat(type)
          .isIn(
              String.class,
              byte[].class,
              Long.class,
              Integer.class,
              Boolean.class,
              OptionalInt.class,
              OptionalLong.class);
    }
  }
}

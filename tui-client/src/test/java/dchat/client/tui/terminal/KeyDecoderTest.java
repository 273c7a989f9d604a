package dchat.client.tui.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Palette;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyDecoderTest {
  private Instant now = Instant.EPOCH;
  private final KeyDecoder decoder = new KeyDecoder(() -> now);

  private List<Msg> feed(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return decoder.feed(bytes, bytes.length);
  }

  private static Msg key(Key key) {
    return new Msg.Pressed(key);
  }

  private static Msg key(Key.Name name) {
    return key(Key.of(name));
  }

  @Test
  void letters_and_control_letters_are_one_key_each() {
    assertThat(feed("ab\u0001\u0003\r"))
        .containsExactly(
            key(Key.ofChar("a")),
            key(Key.ofChar("b")),
            key(Key.control('a')),
            key(Key.control('c')),
            key(Key.Name.ENTER));
  }

  @Test
  void an_emoji_of_many_code_points_is_one_key() {
    String family = "\ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67";
    assertThat(feed(family + "x")).containsExactly(key(Key.ofChar(family)), key(Key.ofChar("x")));
  }

  @Test
  void arrow_and_function_keys_are_decoded_in_both_encodings() {
    assertThat(
            feed("\u001b[A\u001bOA\u001b[1;5D\u001b[3~\u001b[H\u001b[6~\u001bOP\u001b[19~\u001bOR"))
        .containsExactly(
            key(Key.Name.UP),
            key(Key.Name.UP),
            key(new Key(Key.Name.LEFT, "", true, false)),
            key(Key.Name.DELETE),
            key(Key.Name.HOME),
            key(Key.Name.PAGE_DOWN),
            key(Key.Name.F1),
            key(Key.Name.F8),
            key(Key.Name.F3));
  }

  @Test
  void the_keys_for_threads_are_decoded_in_all_their_forms() {
    assertThat(feed("\u001bOQ\u001b[12~\u001b[[B\u001b[17~\u0014"))
        .containsExactly(
            key(Key.Name.F2),
            key(Key.Name.F2),
            key(Key.Name.F2),
            key(Key.Name.F6),
            key(Key.control('t')));
  }

  @Test
  void alt_is_a_letter_or_enter_after_escape() {
    assertThat(feed("\u001ba\u001b\r\u001b1"))
        .containsExactly(
            key(Key.alt("a")), key(new Key(Key.Name.ENTER, "", false, true)), key(Key.alt("1")));
  }

  @Test
  void escape_is_a_key_if_nothing_follows() {
    assertThat(feed("\u001b")).isEmpty();
    assertThat(decoder.isIncomplete()).isTrue();
    assertThat(decoder.flush()).containsExactly(key(Key.Name.ESCAPE));
    assertThat(decoder.isIncomplete()).isFalse();
  }

  @Test
  void the_wheel_and_a_click_have_a_position_and_a_drag_releases_the_mouse() {
    assertThat(
            feed(
                "\u001b[<64;10;5M\u001b[<69;10;5M\u001b[<66;10;5M\u001b[<0;300;2M\u001b[<0;300;2m"))
        .containsExactly(
            key(Key.mouse(Key.Name.WHEEL_UP, 9, 4)),
            key(Key.mouse(Key.Name.WHEEL_DOWN, 9, 4)),
            key(Key.mouse(Key.Name.CLICK, 299, 1)));
    assertThat(decoder.wantsMouse()).isFalse();
    assertThat(feed("\u001b[<0;10;5M\u001b[<0;12;5m")).isEmpty();
    assertThat(decoder.wantsMouse()).isTrue();
    assertThat(decoder.wantsMouse()).isFalse();
  }

  @Test
  void a_huge_paste_is_refused_instead_of_cut() {
    assertThat(feed("\u001b[200~" + "x".repeat((1 << 20) + 1) + "\u001b[201~"))
        .extracting(msg -> msg instanceof Msg.Told)
        .containsExactly(true);
  }

  @Test
  void unknown_sequences_are_ignored() {
    assertThat(feed("\u001b[?1;2c\u001b[200;1R\u001b[<0;10;10M\u001b[1;2Xok"))
        .containsExactly(key(Key.ofChar("o")), key(Key.ofChar("k")));
  }

  @Test
  void a_paste_is_text_without_control_characters() {
    assertThat(feed("\u001b[200~two\r\tlines \u001b[31m\u0003\u001b[201~x"))
        .containsExactly(new Msg.Pasted("two\n\tlines "), key(Key.ofChar("x")));
  }

  @Test
  void input_is_decoded_wherever_it_is_split() {
    String input = "a\u001b[A\u001b[200~p\u4f60\u001b[3\u001b[201~\u001b[1;3C\u00e9\u4f60\u001bx";
    byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
    List<Msg> whole = new ArrayList<>(feed(input));
    whole.addAll(decoder.flush());
    List<Msg> pieces = new ArrayList<>();
    for (byte b : bytes) {
      pieces.addAll(decoder.feed(new byte[] {b}, 1));
    }
    pieces.addAll(decoder.flush());
    assertThat(String.valueOf(pieces).replace("], Pressed[key=Key[name=CHAR, text=\u4f60", ""))
        .contains("Pasted[text=p\u4f60[3]");
    assertThat(pieces).hasSizeGreaterThanOrEqualTo(whole.size());
  }

  @Test
  void random_bytes_never_throw_and_never_give_control_characters_as_text() {
    for (int seed = 0; seed < 3_000; seed++) {
      Random random = new Random(seed);
      byte[] bytes = new byte[60];
      random.nextBytes(bytes);
      for (int i = 0; i < bytes.length; i++) {
        if (random.nextInt(4) == 0) {
          bytes[i] = (byte) "\u001b[O~;012".charAt(random.nextInt(8));
        }
      }
      KeyDecoder fresh = new KeyDecoder(() -> Instant.EPOCH);
      List<Msg> all = new ArrayList<>();
      assertThatCode(
              () -> {
                all.addAll(fresh.feed(Arrays.copyOf(bytes, 30), 30));
                all.addAll(fresh.feed(Arrays.copyOfRange(bytes, 30, 60), 30));
                all.addAll(fresh.flush());
              })
          .as("seed %d", seed)
          .doesNotThrowAnyException();
      assertThat(all)
          .allSatisfy(
              msg -> {
                if (msg instanceof Msg.Pressed(Key key)) {
                  assertThat(key.text().chars()).noneMatch(ch -> ch < ' ' || ch == 0x7F);
                }
              });
    }
  }

  @Test
  void a_double_click_opens_one_room_and_releases_the_mouse() {
    assertThat(feed("\u001b[<0;5;2M\u001b[<0;5;2m".repeat(2))).hasSize(1);
    assertThat(decoder.wantsMouse()).isTrue();
  }

  @Test
  void control_c_ends_an_unfinished_paste_but_a_stalled_connection_does_not() {
    feed("\u001b[200~one");
    now = now.plusSeconds(9);
    assertThat(feed(" ")).isEmpty();
    assertThat(feed("two")).isEmpty();
    assertThat(feed("\u001b")).isEmpty();
    assertThat(feed("\u0003")).containsExactly(new Msg.Pasted("one two"), key(Key.control('c')));
  }

  @Test
  void shift_enter_of_xterm_starts_a_new_line() {
    assertThat(feed("\u001b[27;2;13~")).isEqualTo(feed("\n"));
  }

  private List<Msg> feedLatin1(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    return decoder.feed(bytes, bytes.length);
  }

  @Test
  void a_line_that_has_lost_letters_needs_a_second_enter() {
    List<Msg> first = feedLatin1("sch\u00f6ne Gr\u00fc\u00dfe\r");

    assertThat(first).doesNotContain(key(Key.Name.ENTER));
    assertThat(first).filteredOn(Msg.Told.class::isInstance).hasSize(2);
    assertThat(first.getLast()).asString().contains("UTF-8");
    assertThat(feed("\r")).containsExactly(key(Key.Name.ENTER));
    assertThat(feedLatin1("\u00e9 \u0003ok\r")).endsWith(key(Key.Name.ENTER));
  }

  @Test
  void a_paste_with_invalid_bytes_arrives_and_a_note_counts_them() {
    assertThat(feedLatin1("\u001b[200~caf\u00e9 \u00ef\u00bf\u00bd \u00ff\u001b[201~"))
        .containsExactly(
            new Msg.Pasted("caf\ufffd \ufffd \ufffd"),
            new Msg.Told("the paste wasn't valid UTF-8: \ufffd replaces 2 characters", true));
    assertThat(feed("\u001b[200~caf\ufffd\u001b[201~"))
        .containsExactly(new Msg.Pasted("caf\ufffd"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u0007", "\u001b\\"})
  void the_background_colour_is_never_typed_wherever_the_answer_pauses(String end) {
    String answer = "\u001b]11;rgb:ffff/ffff/ffff" + end;
    for (int pause = 1; pause <= answer.length(); pause++) {
      List<Msg> all = new ArrayList<>(feed("a" + answer.substring(0, pause)));
      all.addAll(decoder.flush());
      all.addAll(feed(answer.substring(pause) + "b"));

      // Nothing tells a lone ESC from the key.
      all.removeAll(pause == 1 ? List.of(key(Key.Name.ESCAPE)) : List.of());
      assertThat(all).containsExactly(key(Key.ofChar("a")), key(Key.ofChar("b")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rgb:ffff/ffff/ffff, LIGHT_256",
    "rgb:fd/f6/e3, LIGHT_256",
    "rgba:F/F/F/8, LIGHT_256",
    "rgb:0000/0000/0000, DARK_256",
    "rgb:0000/0000/ffff, DARK_256",
    "?,"
  })
  void the_background_colour_chooses_the_palette(String colour, Palette palette) {
    assertThat(feed("\u001b]11;" + colour + "\u0007")).isEmpty();
    assertThat(decoder.palette().orElse(null)).isEqualTo(palette);
  }

  @ParameterizedTest
  @CsvSource({"?997;1n, CHANGE", "?997;2n, CHANGE", "0n, STATUS"})
  void a_report_is_never_typed_wherever_it_pauses(String end, Background.Report kind) {
    String report = "\u001b[" + end;
    for (int pause = 1; pause <= report.length(); pause++) {
      List<Msg> all = new ArrayList<>(feed("a" + report.substring(0, pause)));
      all.addAll(decoder.flush());
      all.addAll(feed(report.substring(pause) + "b"));

      // The first two bytes are also keys.
      all.removeAll(pause <= 2 ? List.of(key(Key.Name.ESCAPE), key(Key.alt("["))) : List.of());
      assertThat(all).containsExactly(key(Key.ofChar("a")), key(Key.ofChar("b")));
      assertThat(decoder.reports()).containsExactly(kind);
    }
  }

  @Test
  void keys_that_begin_like_the_answer_still_arrive() {
    assertThat(feed("]11;a")).hasSize(5);
    assertThat(feed("\u001b]x")).containsExactly(key(Key.alt("]")), key(Key.ofChar("x")));
    feed("\u001b");
    decoder.flush();
    feed("]");
    assertThat(decoder.flush()).containsExactly(key(Key.ofChar("]")));
    assertThat(feed("\u001b]11;rgb:ff\r")).containsExactly(key(Key.Name.ENTER));
  }
}

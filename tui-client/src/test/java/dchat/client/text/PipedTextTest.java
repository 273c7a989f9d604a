package dchat.client.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PipedTextTest {
  private static final String TEXT = "Gr\u00fc\u00dfe \ud83d\udc4b\nsecond";

  private static String read(byte[] bytes) throws IOException {
    return PipedText.read(new ByteArrayInputStream(bytes), 100).orElseThrow();
  }

  static Stream<byte[]> sameText() {
    return Stream.of(
        TEXT.getBytes(UTF_8),
        ("\ufeff" + TEXT).getBytes(UTF_8),
        ("\ufeff" + TEXT).getBytes(UTF_16LE),
        ("\ufeff" + TEXT).getBytes(UTF_16BE),
        TEXT.getBytes(UTF_16LE),
        TEXT.getBytes(UTF_16BE));
  }

  @ParameterizedTest
  @MethodSource("sameText")
  void the_encodings_of_editors_and_shells_give_the_same_text(byte[] bytes) throws IOException {
    assertThat(read(bytes)).isEqualTo(TEXT);
    BufferedReader lines = new BufferedReader(PipedText.reader(new ByteArrayInputStream(bytes)));
    assertThat(lines.lines()).containsExactly(TEXT.split("\n"));
  }

  @Test
  void a_list_that_begins_with_a_short_name_is_not_taken_for_utf16() throws IOException {
    for (String names : new String[] {".\0./a.txt\0", ".\0./ab.txt\0", "a\0bin\0"}) {
      assertThat(read(names.getBytes(UTF_8))).isEqualTo(names);
    }
    for (String text : new String[] {"ok", "A\u80a1 up\r\n"}) {
      assertThat(read(text.getBytes(UTF_16LE))).isEqualTo(text);
    }
  }

  @Test
  void other_encodings_are_refused_instead_of_losing_letters() {
    for (String text : new String[] {"Gr\u00fc\u00dfe\n", "\u00fcber", "Caf\u00e9"}) {
      byte[] bytes = text.getBytes(ISO_8859_1);
      assertThatThrownBy(() -> read(bytes)).hasMessageContaining("isn't UTF-8");
      assertThatThrownBy(
              () ->
                  new BufferedReader(PipedText.reader(new ByteArrayInputStream(bytes))).readLine())
          .hasMessageContaining("iconv");
    }
  }

  @Test
  void a_character_that_was_cut_in_two_is_left_out() throws IOException {
    byte[] bytes = "\ud83d\udc4b gr\u00fcn \ud83d\udc4b".getBytes(UTF_8);
    assertThat(read(Arrays.copyOfRange(bytes, 1, bytes.length - 1))).isEqualTo(" gr\u00fcn ");
  }

  @Test
  void reading_stops_at_the_limit() throws IOException {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return 'y';
          }
        };
    assertThat(PipedText.read(endless, 1000)).isEmpty();
    assertThat(PipedText.read(new ByteArrayInputStream("yy".getBytes(UTF_8)), 2)).contains("yy");
    assertThat(PipedText.read(new ByteArrayInputStream(new byte[0]), 2)).contains("");
  }

  @Test
  void the_first_typed_line_does_not_wait_for_more() throws IOException {
    InputStream typed =
        new InputStream() {
          private final String line = "\n";
          private int at;

          @Override
          public int read() {
            if (at == line.length()) {
              throw new IllegalStateException("would wait for the next line");
            }
            return line.charAt(at++);
          }

          @Override
          public int read(byte[] bytes, int from, int length) {
            bytes[from] = (byte) read();
            return 1;
          }
        };
    assertThat(new BufferedReader(PipedText.reader(typed)).readLine()).isEmpty();
  }
}

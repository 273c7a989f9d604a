package dchat.http.endpoint.file;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.SharedFile;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FileNameTest {
  @Test
  void a_name_stays_a_name() {
    assertThat(FileName.valid("a cat.png")).isEqualTo("a cat.png");
    assertThat(FileName.valid("Übersicht \"neu\" 👍.pdf")).isEqualTo("Übersicht \"neu\" 👍.pdf");
    assertThat(FileName.valid("U\u0308bersicht.pdf")).isEqualTo("Übersicht.pdf");
    assertThat(FileName.valid("../../etc/passwd")).isEqualTo("passwd");
    assertThat(FileName.valid("C:\\Users\\ann\\a.txt")).isEqualTo("a.txt");
    assertThat(FileName.valid("a\r\nSet-Cookie: b.txt")).isEqualTo("aSet-Cookie: b.txt");
    assertThat(FileName.valid("harmless\u202Egnp.exe")).isEqualTo("harmlessgnp.exe");
    for (String empty : new String[] {"", " ", ".", "..", "a/", "\u200f", "\n"}) {
      assertThat(FileName.valid(empty)).isEqualTo("file");
    }
    assertThat(FileName.valid("x".repeat(5_000) + ".tar.gz")).hasSize(200).endsWith("x.gz");
  }

  @Tag("gate")
  @Test
  void every_name_gives_a_valid_one_and_one_line() {
    var random = new Random(5);
    for (int i = 0; i < 20_000; i++) {
      String given =
          random
              .ints(random.nextInt(300), 0, i % 2 == 0 ? 0x100 : 0x2100)
              .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
              .toString();
      String name = FileName.valid(given);
      assertThat(SharedFile.isName(name)).as(given).isTrue();
      assertThat(FileName.valid(name)).isEqualTo(name);
      assertThat(FileName.disposition(name, false))
          .matches(
              "attachment; filename=\"[ !#-$&-\\[\\]-~]*\"; filename\\*=UTF-8''[A-Za-z0-9.%]+");
    }
  }

  @Test
  void browsers_get_the_whole_name_and_old_programs_a_similar_one() {
    assertThat(FileName.disposition("Ä \"b\" 50%.png", true))
        .isEqualTo(
            "inline; filename=\"_ _b_ 50_.png\";"
                + " filename*=UTF-8''%C3%84%20%22b%22%2050%25.png");
  }
}

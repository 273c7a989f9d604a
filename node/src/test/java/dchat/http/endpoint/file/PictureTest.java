package dchat.http.endpoint.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureTest {
  private static final String EXIF_TURNED =
      "ffe1 0022 457869660000 4d4d 002a 00000008 0001 0112 0003 00000001 0006 0000 00000000";

  @ParameterizedTest
  @CsvSource({
    "image/png, 640, 480, 89504e470d0a1a0a 0000000d 49484452 00000280 000001e0 08",
    "image/gif, 640, 480, 474946383961 8002 e001 f7",
    "image/jpeg, 640, 480, ffd8 ffe0 0004 4a46 ffc4 0002 ffc2 0011 08 01e0 0280 03",
    "image/webp, 640, 480, 52494646 00000000 57454250 56503858 0a000000 00000000 7f0200 df0100",
    "image/webp, 640, 480, 52494646 00000000 57454250 5650384c 00000000 2f 7fc27700",
    "image/webp, 640, 480, 52494646 00000000 57454250 56503820 00000000 000000 9d012a 8002 e001",
    "image/avif, 640, 480, 00000020 66747970 61766966 00000000 00000014 69737065 00000000 00000280"
        + " 000001e0 00000014 69737065 00000000 000000a0 00000078",
  })
  void a_picture_is_recognized_by_its_content(String type, int width, int height, String bytes) {
    assertThat(Picture.in(bytes(bytes))).contains(new Picture(type, width, height));
  }

  @Test
  void a_photo_that_was_taken_upright_is_higher_than_wide() {
    assertThat(Picture.in(bytes("ffd8" + EXIF_TURNED + "ffc0 0011 08 01e0 0280 03")))
        .contains(new Picture("image/jpeg", 480, 640));
  }

  @ParameterizedTest
  @CsvSource({"00, 640, 480", "01, 480, 640", "02, 640, 480", "03, 480, 640"})
  void an_avif_picture_is_turned_as_it_says(String quarters, int width, int height) {
    String picture =
        "00000010 66747970 61766966 00000000 00000014 69737065 00000000 00000280 000001e0";
    assertThat(Picture.in(bytes(picture + "00000009 69726f74" + quarters)))
        .contains(new Picture("image/avif", width, height));
  }

  @Test
  void a_jpeg_may_have_fill_bytes_before_a_marker() {
    assertThat(Picture.in(bytes("ffd8 ffff ffe0 0004 4a46 ff ffc0 0011 08 01e0 0280 03")))
        .contains(new Picture("image/jpeg", 640, 480));
  }

  @Test
  void what_can_contain_programs_is_no_picture() {
    for (String text : new String[] {"<svg xmlns=", "<html>", "%PDF-1.7", "GIF8", ""}) {
      assertThat(Picture.in(text.getBytes(java.nio.charset.StandardCharsets.UTF_8))).isEmpty();
    }
  }

  @Test
  void any_bytes_after_a_known_beginning_give_a_picture_without_negative_numbers() {
    var random = new Random(3);
    String[] beginnings = {"ffd8ffe1", "ffd8" + EXIF_TURNED, "5249464600000000574542505650384c"};
    for (int i = 0; i < 3_000; i++) {
      byte[] beginning = bytes(beginnings[i % beginnings.length]);
      byte[] all = new byte[beginning.length + 1 + random.nextInt(100)];
      random.nextBytes(all);
      System.arraycopy(beginning, 0, all, 0, beginning.length);
      if (i % 2 == 0) {
        all[4 + random.nextInt(all.length - 4)] = (byte) random.nextInt();
      }
      Optional<Picture> found = Picture.in(all);
      assertThat(found.filter(p -> p.width() < 0 || p.height() < 0))
          .as(() -> Arrays.toString(all))
          .isEmpty();
    }
  }

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replace(" ", ""));
  }
}

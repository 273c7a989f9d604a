package dchat.client.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PicturePreviewTest {
  @TempDir private Path folder;

  static byte[] encoded(BufferedImage picture, String format) throws IOException {
    var bytes = new ByteArrayOutputStream();
    ImageIO.write(picture, format, bytes);
    return bytes.toByteArray();
  }

  private BufferedImage previewOf(byte[] file) throws IOException {
    try (FileChannel content = FileChannel.open(Files.write(folder.resolve("picture"), file))) {
      byte[] preview = PicturePreview.of(content).orElseThrow();
      assertThat(preview.length).isLessThanOrEqualTo(PicturePreview.MAX_BYTES);
      return ImageIO.read(new ByteArrayInputStream(preview));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1,16,0,0",
    "2,16,15,0",
    "3,16,15,7",
    "4,16,0,7",
    "5,8,0,0",
    "6,8,7,0",
    "7,8,7,15",
    "8,8,0,15"
  })
  void the_first_pixel_of_a_photo_is_where_exif_says(int orientation, int width, int x, int y)
      throws IOException {
    var stored = new BufferedImage(16, 8, BufferedImage.TYPE_INT_RGB);
    stored.setRGB(0, 0, 0xffffff);
    String exif =
        "ffe10022457869660000" + "4d4d002a00000008" + "00010112000300000001000" + orientation;
    String rest = HexFormat.of().formatHex(encoded(stored, "jpeg")).substring(4);

    BufferedImage preview =
        previewOf(HexFormat.of().parseHex("ffd8" + exif + "00".repeat(6) + rest));

    assertThat(preview.getWidth()).isEqualTo(width);
    assertThat(preview.getRGB(x, y) & 0xff).isGreaterThan(128);
  }

  @Test
  void a_transparent_strip_becomes_gray_and_keeps_one_row() throws IOException {
    BufferedImage preview =
        previewOf(encoded(new BufferedImage(5000, 1, BufferedImage.TYPE_INT_ARGB), "png"));

    assertThat(preview.getWidth()).isEqualTo(960);
    assertThat(preview.getRGB(500, 0)).isEqualTo(0xffa0a0a0);
  }

  @Test
  void noise_shrinks_until_it_fits() throws IOException {
    var noise = new BufferedImage(500, 500, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 500, 500, new Random(1).ints(500 * 500).toArray(), 0, 500);

    assertThat(previewOf(encoded(noise, "jpeg")).getWidth()).isBetween(300, 499);
  }
}

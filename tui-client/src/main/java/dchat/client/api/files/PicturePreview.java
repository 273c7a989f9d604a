package dchat.client.api.files;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileCacheImageInputStream;

/** Makes the small JPEG that browsers show in place of a JPEG or PNG. */
final class PicturePreview {
  /** The most that nodes accept. A file of this size needs no preview. */
  static final int MAX_BYTES = 96 * 1024;

  private static final int LONG_SIDE = 960;

  /** At most 48 MB, with 16 bits for each colour and for transparency. */
  private static final double DECODED_PIXELS = 6e6;

  /** Above any phone's camera. A progressive JPEG needs native memory for all of its pixels. */
  private static final double MAX_PIXELS = 210e6;

  private PicturePreview() {}

  /** Returns empty for other formats. Handles one picture at a time, to stay within the heap. */
  static synchronized Optional<byte[]> of(FileChannel content) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(4);
    content.read(head, 0);
    boolean isJpeg = head.getChar(0) == 0xffd8;
    if (!isJpeg && head.getInt(0) != 0x89504e47) {
      return Optional.empty();
    }
    // Otherwise Java connects to the display, or shows an icon in the Dock.
    System.setProperty("java.awt.headless", "true");
    ImageReader reader = ImageIO.getImageReadersByFormatName(isJpeg ? "jpeg" : "png").next();
    try (var in =
        new FileCacheImageInputStream(Channels.newInputStream(content.position(0)), null)) {
      Orientation orientation = isJpeg ? Orientation.ofJpeg(in) : Orientation.UPRIGHT;
      in.seek(0);
      reader.setInput(in, true, true);
      double pixels = (double) reader.getWidth(0) * reader.getHeight(0);
      if (pixels > MAX_PIXELS) {
        return Optional.empty();
      }
      int step = (int) Math.ceil(Math.sqrt(pixels / DECODED_PIXELS));
      ImageReadParam subsampled = reader.getDefaultReadParam();
      subsampled.setSourceSubsampling(step, step, 0, 0);
      return Optional.of(encoded(reader.read(0, subsampled), orientation));
    } finally {
      reader.dispose();
    }
  }

  private static byte[] encoded(BufferedImage picture, Orientation orientation) throws IOException {
    var jpeg = new ByteArrayOutputStream();
    int side = Math.min(LONG_SIDE, longSide(picture));
    do {
      jpeg.reset();
      ImageIO.write(scaled(picture, side, orientation), "jpeg", jpeg);
      side = side * 5 / 6;
    } while (jpeg.size() > MAX_BYTES);
    return jpeg.toByteArray();
  }

  private static BufferedImage scaled(BufferedImage picture, int side, Orientation orientation) {
    double factor = (double) side / longSide(picture);
    // Bilinear scaling to less than half skips pixels, and so loses thin lines.
    BufferedImage source = factor < 0.5 ? scaled(picture, 2 * side, Orientation.UPRIGHT) : picture;
    int width = (int) Math.max(1, Math.round(picture.getWidth() * factor));
    int height = (int) Math.max(1, Math.round(picture.getHeight() * factor));
    boolean swaps = orientation.swapsSides();
    var result =
        new BufferedImage(
            swaps ? height : width, swaps ? width : height, BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = result.createGraphics();
    canvas.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
    canvas.transform(orientation.transform(width, height));
    // JPEG has no transparency. Both black and white drawings are readable on gray.
    canvas.drawImage(source, 0, 0, width, height, new Color(0xa0a0a0), null);
    canvas.dispose();
    return result;
  }

  private static int longSide(BufferedImage picture) {
    return Math.max(picture.getWidth(), picture.getHeight());
  }
}

package dchat.client.api.files;

import java.awt.geom.AffineTransform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import javax.imageio.stream.ImageInputStream;

/**
 * How a photo must be turned or mirrored. Browsers do that, but ImageIO doesn't.
 *
 * @param exif the value of the Exif tag, from 1 to 8
 */
record Orientation(int exif) {
  static final Orientation UPRIGHT = new Orientation(1);

  private static final int TAG = 0x0112;
  private static final int APP1 = 0xffe1;
  private static final int START_OF_SCAN = 0xffda;

  /** The letters "Exif". Two zeros and a TIFF header follow. */
  private static final int EXIF = 0x45786966;

  static Orientation ofJpeg(ImageInputStream jpeg) throws IOException {
    jpeg.seek(2);
    int marker = jpeg.readUnsignedShort();
    while (marker > 0xff00 && marker != START_OF_SCAN) {
      var segment = ByteBuffer.allocate(Math.max(0, jpeg.readUnsignedShort() - 2));
      jpeg.readFully(segment.array());
      if (marker == APP1 && segment.limit() > 6 && segment.getInt() == EXIF) {
        return ofTiff(segment.position(6).slice());
      }
      marker = jpeg.readUnsignedShort();
    }
    return UPRIGHT;
  }

  private static Orientation ofTiff(ByteBuffer tiff) {
    tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    int directory = tiff.getInt(4);
    for (int i = 0; i < tiff.getChar(directory); i++) {
      int entry = directory + 2 + 12 * i;
      if (tiff.getChar(entry) == TAG) {
        return new Orientation(tiff.getChar(entry + 8));
      }
    }
    return UPRIGHT;
  }

  boolean swapsSides() {
    return exif >= 5 && exif <= 8;
  }

  /** Returns what makes a stored picture of this size upright. */
  AffineTransform transform(int width, int height) {
    return switch (exif) {
      case 2 -> new AffineTransform(-1, 0, 0, 1, width, 0);
      case 3 -> new AffineTransform(-1, 0, 0, -1, width, height);
      case 4 -> new AffineTransform(1, 0, 0, -1, 0, height);
      case 5 -> new AffineTransform(0, 1, 1, 0, 0, 0);
      case 6 -> new AffineTransform(0, 1, -1, 0, height, 0);
      case 7 -> new AffineTransform(0, -1, -1, 0, height, width);
      case 8 -> new AffineTransform(0, -1, 1, 0, 0, width);
      default -> new AffineTransform();
    };
  }
}

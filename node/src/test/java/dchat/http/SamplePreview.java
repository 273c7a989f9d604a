package dchat.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/** Previews with the structure of a JPEG, which is all that a node looks at. */
public final class SamplePreview {
  private SamplePreview() {}

  /** Returns one of 4 by 3 pixels with this compressed data, a character for each byte. */
  public static String with(String data) {
    return text("ffd8" + "ffc0000b080003000401011100" + "ffda0008010100003f00")
        + data
        + text("ffd9");
  }

  static String text(String hex) {
    return new String(HexFormat.of().parseHex(hex), ISO_8859_1);
  }

  /** Encodes the body of a request, which is UTF-8 unless it is such a JPEG. */
  public static byte[] encode(String body) {
    return body.getBytes(body.startsWith(text("ffd8")) ? ISO_8859_1 : UTF_8);
  }
}

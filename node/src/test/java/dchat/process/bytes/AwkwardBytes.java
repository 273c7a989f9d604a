package dchat.process.bytes;

import static dchat.process.bytes.Stretched.plain;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dchat.process.bytes.Samples.Message;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Makes requests and responses in which one part is repeated up to a limit, or beyond it. */
final class AwkwardBytes {
  /** What is repeated. */
  enum Part {
    START_LINE,
    HEADER_VALUE,
    HEADER_LINE,
    BODY,
    CHUNKS,
    WHOLE_MESSAGE,
    OTHER_PROTOCOL
  }

  /** Sizes at which a node or one of its libraries has a limit or a full buffer. */
  private static final List<Integer> LINE_SIZES = List.of(256, 4 << 10, 8 << 10, 8 << 10, 24 << 10);

  private static final List<Integer> SIZES =
      List.of(16 << 10, 32 << 10, 64 << 10, 256 << 10, 1 << 20);
  private static final List<Integer> LINE_COUNTS = List.of(2, 7, 60, 60, 120, 4_000);
  private static final int MAX_BYTES = 2 << 20;

  private final Random random;
  private final List<Message> samples;
  private final UnaryOperator<String> placeholders;

  /**
   * @param placeholders fills in the samples' placeholders
   */
  AwkwardBytes(Random random, List<Message> samples, UnaryOperator<String> placeholders) {
    this.random = random;
    this.samples = samples;
    this.placeholders = placeholders;
  }

  Stretched next(Part part) {
    Message sample = sample(part == Part.BODY || part == Part.CHUNKS);
    String start = plain(sample.start()) + "\r\n";
    String body = plain(sample.body());
    String rest = headers(sample, body.length()) + body;
    return switch (part) {
      case START_LINE -> stretch(sample.start(), LINE_SIZES).between("", "\r\n" + rest);
      case HEADER_VALUE ->
          stretch(oneOf(Samples.HEADERS), LINE_SIZES).between(start, "\r\n" + rest);
      case HEADER_LINE -> headerLines().between(start, rest);
      case BODY -> {
        Stretched large = stretch(sample.body(), SIZES);
        yield large.between(start + headers(sample, large.text().length()), "");
      }
      case CHUNKS -> chunks().between(start + "Host: a\r\nTransfer-Encoding: chunked\r\n\r\n", "");
      case WHOLE_MESSAGE -> stretch("«" + start + rest + "»", SIZES);
      case OTHER_PROTOCOL ->
          stretch(random.nextInt(3) == 0 ? clientHello() : oneOf(Samples.OTHER_PROTOCOLS), SIZES);
    };
  }

  private Message sample(boolean withBody) {
    Message sample =
        oneOf(samples.stream().filter(one -> !withBody || !one.body().isEmpty()).toList());
    return new Message(
        placeholders.apply(sample.start()), sample.type(), placeholders.apply(sample.body()));
  }

  private static String headers(Message sample, int length) {
    String content =
        sample.type().isEmpty()
            ? ""
            : "Content-Type: %s\r\nContent-Length: %d\r\n".formatted(sample.type(), length);
    return "Host: chat.test\r\n" + content + "\r\n";
  }

  /** The lines differ in their last digits, so that a parser can't share their values. */
  private Stretched headerLines() {
    String header = oneOf(Samples.HEADERS);
    String line = random.nextInt(4) == 0 ? plain(header) : stretch(header, LINE_SIZES).text();
    var lines = new StringBuilder();
    for (int i = oneOf(LINE_COUNTS); i > 0 && lines.length() < MAX_BYTES; i--) {
      lines.append(line).append(i).append("\r\n");
    }
    return new Stretched(lines.toString(), line + "\r\n", "");
  }

  private Stretched chunks() {
    if (random.nextInt(3) > 0) {
      return stretch(Samples.CHUNKS, SIZES);
    }
    int size = near(SIZES);
    return new Stretched("%x\r\n%s".formatted(size, "a".repeat(size)), "a", "\r\n0\r\n\r\n");
  }

  /** Returns a TLS or SSL 2 record of any length, which may come after a valid greeting. */
  Stretched tlsRecord() {
    int length = random.nextInt(1 << (15 + random.nextInt(2)));
    String header =
        random.nextInt(5) == 0
            ? twoBytes(0x8000 | length) + "\1\3\3"
            : (char) (20 + random.nextInt(4)) + "\3\3" + twoBytes(length);
    String before = random.nextBoolean() ? plain(clientHello()) : "";
    return new Stretched(before + header + "a".repeat(length), "a", "");
  }

  private static String twoBytes(int number) {
    return new String(new char[] {(char) (number >> 8), (char) (number & 0xff)});
  }

  /** Its random parts differ between runs. */
  private static String clientHello() {
    try {
      SSLEngine client = SSLContext.getDefault().createSSLEngine();
      client.setUseClientMode(true);
      ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
      client.wrap(ByteBuffer.allocate(0), record);
      String bytes = new String(record.array(), 0, record.position(), ISO_8859_1);
      return "«" + bytes.replaceAll("[«»§]", "x") + "»";
    } catch (NoSuchAlgorithmException | SSLException e) {
      throw new AssertionError(e);
    }
  }

  private Stretched stretch(String sample, List<Integer> sizes) {
    return Stretched.of(sample, near(sizes), random);
  }

  private int near(List<Integer> sizes) {
    return oneOf(sizes) + (random.nextInt(5) == 0 ? 64 : -16);
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

package dchat.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.settings.ParserSettings;
import org.apache.pekko.util.ByteString;

/**
 * Cuts the bytes of one connection into pieces that are safe for Pekko's parser. That parser
 * recurses once for each pipelined request, buffers whole chunks, and has no limit for a request's
 * head, for the items of a {@code Connection} header or for a chunk's size line.
 *
 * <p>A piece never contains more than one request. To refuse a request, this class passes on
 * something short that Pekko rejects, so that Pekko answers in turn and closes the connection.
 */
final class RequestFramer {
  /** For the lines, commas and semicolons of {@link #PARSED_HEADERS}. Each becomes an object. */
  static final int MAX_PARSED_ITEMS = 32;

  /** Pekko parses these even if {@code modeled-header-parsing} is off. */
  private static final Set<String> PARSED_HEADERS =
      Set.of(
          "connection",
          "content-encoding",
          "content-length",
          "content-type",
          "expect",
          "host",
          "sec-websocket-key",
          "sec-websocket-protocol",
          "sec-websocket-version",
          "transfer-encoding",
          "upgrade");

  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
  private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,15})[ \t]*+(;.*)?");

  /** A proxy might read a bare CR or LF differently, and so disagree about where the body ends. */
  private static final Pattern CHUNK_LINE = Pattern.compile("([^\r]*+)\r\n");

  private enum Part {
    HEAD,
    BODY,
    CHUNK_SIZE,
    CHUNK,
    TRAILER,
    DROPPED,
    REFUSED
  }

  private final int maxHeadBytes;
  private final String nameTooLong;
  private ByteString pending = ByteString.emptyByteString();
  private Part part = Part.HEAD;

  /** Where the first incomplete line of a head begins. */
  private int lineStart;

  /** Bytes left in the body or the current chunk. */
  private long remaining;

  RequestFramer(ParserSettings settings) {
    maxHeadBytes = maxHeadBytes(settings);
    nameTooLong = "x".repeat(settings.getMaxHeaderNameLength() + 2);
  }

  /** Leaves room for a URL or a header of the configured length. */
  static int maxHeadBytes(ParserSettings settings) {
    int longest = Math.max(settings.getMaxUriLength(), settings.getMaxHeaderValueLength());
    return Math.clamp(longest + (8L << 10), 32 << 10, Integer.MAX_VALUE);
  }

  /** Returns the pieces that these bytes complete. Each is only cut when it is asked for. */
  Stream<ByteString> add(ByteString bytes) {
    if (part != Part.DROPPED && part != Part.REFUSED) {
      // Without compacting, a sender of single bytes would cost an object for each.
      pending = pending.isEmpty() ? bytes : pending.concat(bytes).compact();
    }
    return Stream.generate(this::next).takeWhile(ByteString::nonEmpty);
  }

  /**
   * Forgets the head that is arriving, and all that follows. The next piece is a small request
   * instead, so that Pekko sends its refusal in turn. Returns false within a body.
   */
  boolean dropHead() {
    if (part == Part.HEAD) {
      pending = bytes("GET / HTTP/1.1\r\nHost: dropped\r\n\r\n");
      part = Part.DROPPED;
    }
    return part == Part.DROPPED;
  }

  /** Returns nothing if the next piece needs more bytes. */
  private ByteString next() {
    return pending.isEmpty()
        ? pending
        : switch (part) {
          case HEAD -> head();
          case BODY -> body();
          case CHUNK_SIZE, CHUNK, TRAILER -> chunks();
          case DROPPED -> take(pending.size());
          case REFUSED -> ByteString.emptyByteString();
        };
  }

  private ByteString head() {
    // Some clients end a body with a line end (RFC 9112, section 2.2).
    while (pending.nonEmpty() && (pending.head() == '\r' || pending.head() == '\n')) {
      take(1);
    }
    if (pending.nonEmpty() && pending.head() < 'A') {
      // For example a TLS handshake, whose sender would wait for an answer.
      return refuse(take(1).decodeString(ISO_8859_1) + " ");
    }
    for (int end = lineEnd(lineStart); end >= 0 && end < maxHeadBytes; end = lineEnd(lineStart)) {
      if (end == lineStart || end == lineStart + 1 && pending.apply(lineStart) == '\r') {
        lineStart = 0;
        return request(take(end + 1).decodeString(ISO_8859_1).split("\n"));
      }
      lineStart = end + 1;
    }
    return pending.size() < maxHeadBytes
        ? ByteString.emptyByteString()
        : tooLarge(take(maxHeadBytes).decodeString(ISO_8859_1).split("\n", 2)[0]);
  }

  /** Returns a head with the part of its body that has arrived. */
  private ByteString request(String[] lines) {
    var head = new StringBuilder(lines[0]).append('\n');
    long items = 0;
    for (int i = 1; i < lines.length && !lines[i].equals("\r"); i++) {
      String line =
          lines[i].endsWith("\r") ? lines[i].substring(0, lines[i].length() - 1) : lines[i];
      if (line.startsWith(" ") || line.startsWith("\t")) {
        // A folded line could extend a header that was counted (RFC 9112, section 5.2).
        return refuse(lines[0] + "\n \n");
      }
      int colon = Math.max(0, line.indexOf(':'));
      String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
      if (PARSED_HEADERS.contains(name)) {
        items += 1 + line.chars().filter(c -> c == ',' || c == ';').count();
      }
      if (name.equals("content-length")) {
        String length = line.substring(colon + 1).strip();
        if (!LENGTH.matcher(length).matches()) {
          return refuse(lines[0] + "\nContent-Length: ?\n");
        }
        remaining = Long.parseLong(length);
      } else if (name.equals("transfer-encoding")) {
        part = Part.CHUNK_SIZE;
      }
      head.append(line).append(endsInUtf8Sequence(line) ? "   \r\n" : "\r\n");
    }
    if (items > MAX_PARSED_ITEMS) {
      return tooLarge(lines[0]);
    }
    if (part == Part.CHUNK_SIZE && remaining > 0) {
      return refuse(lines[0] + "\nContent-Length: ?\n");
    }
    ByteString checked = bytes(head.append("\r\n").toString());
    return remaining > 0 ? checked.concat(body()).compact() : checked;
  }

  /**
   * Pekko would take the line end for the rest of the character, and so disagree with this class
   * about the headers. The last letter of "café" in Latin-1 is enough.
   */
  private static boolean endsInUtf8Sequence(String line) {
    return line.substring(Math.max(0, line.length() - 3)).chars().anyMatch(c -> c >= 0xC0);
  }

  private ByteString body() {
    ByteString data = data();
    part = remaining > 0 ? Part.BODY : Part.HEAD;
    return data;
  }

  /** Returns the data that has arrived as one chunk. Drops extensions and trailers. */
  private ByteString chunks() {
    var data = ByteString.createBuilder().append(data());
    while (remaining == 0 && part != Part.HEAD && lineEnd(0) >= 0) {
      Matcher line = CHUNK_LINE.matcher(take(lineEnd(0) + 1).decodeString(ISO_8859_1));
      Optional<Part> next = line.matches() ? after(line.group(1)) : Optional.empty();
      if (next.isEmpty()) {
        return refuse("?");
      }
      part = next.get();
      data.append(data());
    }
    if (part != Part.HEAD && pending.size() >= maxHeadBytes) {
      return refuse("?");
    }
    ByteString chunk =
        data.isEmpty()
            ? ByteString.emptyByteString()
            : bytes(Integer.toHexString(data.length()) + "\r\n")
                .concat(data.result())
                .concat(bytes("\r\n"));
    return (part == Part.HEAD ? chunk.concat(bytes("0\r\n\r\n")) : chunk).compact();
  }

  /** Reads a line of a chunked body. Returns the part that follows, or empty if it is invalid. */
  private Optional<Part> after(String line) {
    if (part == Part.TRAILER) {
      return Optional.of(line.isEmpty() ? Part.HEAD : Part.TRAILER);
    }
    if (part == Part.CHUNK) {
      return line.isEmpty() ? Optional.of(Part.CHUNK_SIZE) : Optional.empty();
    }
    Matcher size = CHUNK_SIZE.matcher(line);
    if (!size.matches()) {
      return Optional.empty();
    }
    remaining = Long.parseLong(size.group(1), 16);
    return Optional.of(remaining > 0 ? Part.CHUNK : Part.TRAILER);
  }

  private ByteString tooLarge(String requestLine) {
    return refuse(requestLine + "\n" + nameTooLong);
  }

  private ByteString refuse(String invalid) {
    part = Part.REFUSED;
    pending = ByteString.emptyByteString();
    return bytes(invalid);
  }

  private ByteString data() {
    ByteString data = take((int) Math.min(remaining, pending.size()));
    remaining -= data.size();
    return data;
  }

  private ByteString take(int count) {
    ByteString taken = pending.take(count);
    pending = pending.drop(count);
    return taken;
  }

  private int lineEnd(int from) {
    return pending.indexOf((byte) '\n', from);
  }

  private static ByteString bytes(String text) {
    return ByteString.fromString(text, ISO_8859_1);
  }
}

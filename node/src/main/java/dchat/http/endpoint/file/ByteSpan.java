package dchat.http.endpoint.file;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.ByteRange;
import org.apache.pekko.http.javadsl.model.headers.Range;
import org.apache.pekko.http.javadsl.model.headers.RangeUnits;

/**
 * Bytes of a file that a {@code Range} header selects (RFC 9110, section 14). Pekko's own directive
 * would read the file from its beginning for each request.
 *
 * @param end the position after the last byte
 */
record ByteSpan(long start, long end) {
  private static final int MAX_RANGES = 16;

  /**
   * Returns the ranges that lie in a file, cut to its size. Returns empty if the header must be
   * ignored, so that the whole file is sent.
   */
  static Optional<List<ByteSpan>> of(String value, long size) {
    if (value.split(",", MAX_RANGES + 1).length > MAX_RANGES
        || !(HttpHeader.parse("Range", value) instanceof Range header)) {
      return Optional.empty();
    }
    List<ByteRange> ranges = StreamSupport.stream(header.getRanges().spliterator(), false).toList();
    if (!RangeUnits.BYTES.equals(header.rangeUnit())) {
      return Optional.empty();
    }
    return Optional.of(
        ranges.stream().map(range -> of(range, size)).filter(span -> span.length() > 0).toList());
  }

  private static ByteSpan of(ByteRange range, long size) {
    if (range.isSuffix()) {
      return new ByteSpan(Math.max(0, size - range.getSuffixLength().orElseThrow()), size);
    }
    if (range.isFromOffset()) {
      return new ByteSpan(range.getOffset().orElseThrow(), size);
    }
    long last = Math.min(range.getSliceLast().orElseThrow(), size - 1);
    return new ByteSpan(range.getSliceFirst().orElseThrow(), last + 1);
  }

  long length() {
    return end - start;
  }

  /** Returns the value of the header {@code Content-Range}. */
  String contentRange(long size) {
    return "bytes " + start + "-" + (end - 1) + "/" + size;
  }
}

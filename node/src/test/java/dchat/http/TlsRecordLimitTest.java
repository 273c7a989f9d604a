package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsRecordLimitTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 7, 8192, 100_000})
  void only_oversized_records_are_refused_however_the_bytes_arrive(int readSize) {
    ByteString valid = record(300).concat(record(0)).concat(record(TlsRecordLimit.MAX_LENGTH));
    assertThat(allows(valid, readSize)).isTrue();
    assertThat(allows(valid.concat(record(TlsRecordLimit.MAX_LENGTH + 1)), readSize)).isFalse();
    assertThat(allows(ByteString.fromInts(0xf0, 0, 1, 3, 3), readSize)).as("SSL 2").isFalse();
  }

  private static ByteString record(int length) {
    return ByteString.fromInts(22, 3, 3, length >> 8, length)
        .concat(ByteString.fromString("z".repeat(length)));
  }

  private static boolean allows(ByteString bytes, int readSize) {
    var limit = new TlsRecordLimit();
    for (int at = 0; at < bytes.size(); at += readSize) {
      if (!limit.allows(bytes.slice(at, at + readSize))) {
        return false;
      }
    }
    return true;
  }
}

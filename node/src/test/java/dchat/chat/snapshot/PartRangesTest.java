package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.file.PartKey;
import dchat.chat.snapshot.PartRanges.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartRangesTest {
  private final PartRanges ranges = new PartRanges();

  private void add(long number) {
    ranges.add(key(number - 1), key(number));
  }

  private static PartKey key(long number) {
    return new PartKey(7, number);
  }

  @Test
  void neighbours_share_a_range() {
    List.of(1, 2, 3, 5).forEach(this::add);

    assertThat(PartRanges.decode(ranges.encode()))
        .containsExactly(new Range(key(0), key(3)), new Range(key(4), key(5)));
  }

  @Test
  void a_request_for_scattered_parts_fits_into_a_message_and_omits_none() {
    for (long number = 1; number < 10_000; number += 2) {
      add(number);
    }

    assertThat(ranges.encode()).hasSize(64 * 1024);
    assertThat(PartRanges.decode(ranges.encode()).getLast())
        .isEqualTo(new Range(key(2 * PartRanges.MAX_RANGES - 2), key(9_999)));
  }
}

package dchat.raft.log;

import static dchat.raft.ReplicaFixture.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.raft.ReplicaFixture;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JournalSerializerTest {
  private final JournalSerializer serializer = new JournalSerializer();

  @Test
  void every_event_survives_a_round_trip() {
    LogEntry entry =
        new LogEntry(7, 3, 1_700_000_000_123L, LogEntry.Kind.COMMAND, new byte[] {0, -1, 5});

    assertThat(roundTrip(new JournalEvent.TermChanged(4, Optional.of(A))))
        .isEqualTo(new JournalEvent.TermChanged(4, Optional.of(A)));
    assertThat(roundTrip(new JournalEvent.TermChanged(4, Optional.empty())))
        .isEqualTo(new JournalEvent.TermChanged(4, Optional.empty()));
    assertThat(roundTrip(new JournalEvent.Truncated(9))).isEqualTo(new JournalEvent.Truncated(9));
    assertThat(roundTrip(new JournalEvent.Appended(List.of(entry))))
        .usingRecursiveComparison()
        .isEqualTo(new JournalEvent.Appended(List.of(entry)));
  }

  @Test
  void compactions_and_snapshots_survive_a_round_trip() {
    List<TermStart> terms = List.of(new TermStart(1, 1, 0), new TermStart(5, 3, -77));
    SnapshotMeta meta =
        new SnapshotMeta(7, 3, 99, ReplicaFixture.membershipOf(A, ReplicaFixture.B), 2, terms);
    Journal.Snapshot snapshot = new Journal.Snapshot(5, Optional.of(A), meta, List.of());

    assertThat(roundTrip(new JournalEvent.Compacted(9))).isEqualTo(new JournalEvent.Compacted(9));
    for (JournalEvent finding :
        List.of(new JournalEvent.HeardOfChat(A), new JournalEvent.FoundToBeCopy("a:1"))) {
      assertThat(roundTrip(finding)).isEqualTo(finding);
    }
    assertThat(roundTrip(new JournalEvent.SnapshotInstalled(meta)))
        .isEqualTo(new JournalEvent.SnapshotInstalled(meta));
    assertThat(roundTrip(snapshot)).isEqualTo(snapshot);
  }

  @Test
  void an_entry_is_stored_in_little_more_than_its_payload() {
    LogEntry entry =
        new LogEntry(1_000_000, 17, 1_700_000_000_123L, LogEntry.Kind.COMMAND, new byte[200]);

    int two = serializer.toBinary(new JournalEvent.Appended(List.of(entry, entry))).length;
    int one = serializer.toBinary(new JournalEvent.Appended(List.of(entry))).length;

    assertThat(two - one).isLessThanOrEqualTo(entry.sizeBytes());
  }

  @Test
  void a_term_stored_by_the_first_version_can_be_read() {
    // {"term": 4, "votedFor": "a"}
    byte[] stored = HexFormat.of().parseHex("bf647465726d0468766f746564466f726161ff");

    assertThat(serializer.fromBinary(stored, "term-1"))
        .isEqualTo(new JournalEvent.TermChanged(4, Optional.of(A)));
  }

  @Test
  void entries_stored_by_the_first_version_can_be_read() {
    // {"entries": [[1, 2, 3, "COMMAND", h'78']]}
    byte[] stored = HexFormat.of().parseHex("bf67656e74726965739f8501020367434f4d4d414e444178ffff");

    assertThat(serializer.fromBinary(stored, "append-1"))
        .usingRecursiveComparison()
        .isEqualTo(
            new JournalEvent.Appended(
                List.of(new LogEntry(1, 2, 3, LogEntry.Kind.COMMAND, new byte[] {'x'}))));
  }

  /** Written by a version whose snapshots included the entries after the base. */
  @Test
  void a_snapshot_with_entries_can_be_read() {
    byte[] stored =
        HexFormat.of()
            .parseHex(
                "bf647465726d0568766f746564466f7261616462617365bf696c617374496e64657807"
                    + "686c6173745465726d03736c61737454696d657374616d704d696c6c697318636a6d65"
                    + "6d62657273686970bf676d656d6265727381bf62696461616b72616674416464726573"
                    + "7363613a3169636c69656e7455726c68687474703a2f2f6168737566667261676565"
                    + "564f544552ffff6f6d656d62657273686970496e64657802ff67656e74726965738"
                    + "19f08041864654e4f5f4f5040ffff");

    var state = new Journal.State((Journal.Snapshot) serializer.fromBinary(stored, "state-1"));

    assertThat(state.term()).isEqualTo(5);
    assertThat(state.votedFor()).contains(A);
    assertThat(state.log().baseIndex()).isEqualTo(7);
    assertThat(state.log().lastIndex()).isEqualTo(8);
    assertThat(state.log().describe(7).terms()).containsExactly(new TermStart(7, 3, 0));
    assertThat(state.log().lastTimestampMillis()).isEqualTo(100);
  }

  @Test
  void the_error_names_an_unknown_format() {
    assertThatThrownBy(() -> serializer.fromBinary(new byte[0], "append-9"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("append-9");
  }

  @Test
  void damaged_bytes_are_refused() {
    byte[] damaged = "nonsense".getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> serializer.fromBinary(damaged, "append-1"))
        .hasMessageContaining("not a readable");
  }

  @Test
  void a_single_changed_bit_is_noticed_wherever_it_is() {
    LogEntry entry = new LogEntry(7, 3, 1_700_000_000_123L, LogEntry.Kind.COMMAND, new byte[9]);
    var meta = new SnapshotMeta(7, 3, 99, ReplicaFixture.membershipOf(A), 2);
    for (Object stored :
        List.of(
            new JournalEvent.TermChanged(4, Optional.of(A)),
            new JournalEvent.Appended(List.of(entry)),
            new JournalEvent.Truncated(9),
            new JournalEvent.Compacted(9),
            new JournalEvent.SnapshotInstalled(meta),
            new Journal.Snapshot(5, Optional.of(A), meta, List.of()))) {
      byte[] bytes = serializer.toBinary(stored);
      for (int bit = 0; bit < bytes.length * 8; bit++) {
        byte[] damaged = bytes.clone();
        damaged[bit / 8] ^= (byte) (1 << bit % 8);

        assertThatThrownBy(() -> serializer.fromBinary(damaged, serializer.manifest(stored)))
            .hasMessageContaining("damaged");
      }
    }
  }

  @Test
  void stored_bytes_that_end_too_early_are_refused() {
    var stored = new JournalEvent.Truncated(9);

    for (int length : new int[] {0, 3, serializer.toBinary(stored).length - 1}) {
      byte[] cut = Arrays.copyOf(serializer.toBinary(stored), length);
      assertThatThrownBy(() -> serializer.fromBinary(cut, serializer.manifest(stored)))
          .hasMessageContaining("damaged");
    }
  }

  private Object roundTrip(Object stored) {
    return serializer.fromBinary(serializer.toBinary(stored), serializer.manifest(stored));
  }
}

package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import ch.qos.logback.core.util.Duration;
import org.junit.jupiter.api.Test;

class RepeatedLineFilterTest {
  private final RepeatedLineFilter filter = new RepeatedLineFilter();

  @Test
  void a_repeated_line_of_a_library_is_suppressed_for_a_while() {
    filter.setSilence(Duration.buildBySeconds(60));
    assertThat(at(0, "org.apache.pekko.X", "dropped")).isEqualTo(FilterReply.NEUTRAL);
    assertThat(at(59_999, "org.apache.pekko.X", "dropped")).isEqualTo(FilterReply.DENY);
    assertThat(at(59_999, "org.apache.pekko.X", "something else")).isEqualTo(FilterReply.NEUTRAL);
    assertThat(at(60_000, "org.apache.pekko.X", "dropped")).isEqualTo(FilterReply.NEUTRAL);
    assertThat(at(60_001, "org.apache.pekko.X", "dropped")).isEqualTo(FilterReply.DENY);
  }

  @Test
  void our_own_lines_are_never_suppressed() {
    assertThat(at(0, "dchat.raft.RaftActor", "became LEADER")).isEqualTo(FilterReply.NEUTRAL);
    assertThat(at(1, "dchat.raft.RaftActor", "became LEADER")).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void a_peer_that_is_not_running_causes_no_exception_in_the_log() {
    String logger = "org.apache.pekko.remote.artery.Association";
    String failed = "Outbound control stream to [a] failed. Restarting it. ";
    assertThat(at(0, logger, failed + "OutboundHandshake$HandshakeTimeoutException: Handshake"))
        .isEqualTo(FilterReply.DENY);
    assertThat(at(0, logger, failed + "StreamTcpException: The connection has been aborted"))
        .isEqualTo(FilterReply.DENY);
    assertThat(at(0, logger, "Outbound control stream to [a] failed after shutdown. Signal"))
        .isEqualTo(FilterReply.DENY);
    assertThat(at(0, logger, "Quarantine of [a] ignored because unknown UID. Reason: restarted"))
        .isEqualTo(FilterReply.DENY);
    assertThat(at(0, logger, failed + "SSLHandshakeException")).isEqualTo(FilterReply.NEUTRAL);
  }

  private FilterReply at(long millis, String logger, String message) {
    LoggingEvent event =
        new LoggingEvent(
            "", new LoggerContext().getLogger(logger), Level.WARN, message, null, null);
    event.setTimeStamp(millis);
    return filter.decide(event);
  }
}

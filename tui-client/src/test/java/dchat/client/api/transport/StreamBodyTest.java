package dchat.client.api.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StreamBodyTest {
  private final StreamBody body = new StreamBody();
  private final AtomicBoolean cancelled = new AtomicBoolean();

  private final Flow.Subscription connection =
      new Flow.Subscription() {
        @Override
        public void request(long count) {}

        @Override
        public void cancel() {
          cancelled.set(true);
        }
      };

  /** For example, a user reconnects while the client asks the new node about the cluster. */
  @Test
  @Timeout(20)
  void a_body_closed_before_it_is_read_does_not_keep_its_reader_waiting() {
    body.onSubscribe(connection);
    body.close();
    assertThatThrownBy(() -> body.next(Duration.ofMinutes(1)))
        .isInstanceOf(IOException.class)
        .hasMessage("closed by this client");
    assertThat(cancelled).isTrue();
  }

  @Test
  void a_connection_that_comes_after_closing_is_closed_as_well() {
    body.close();
    body.onSubscribe(connection);
    assertThat(cancelled).isTrue();
  }
}

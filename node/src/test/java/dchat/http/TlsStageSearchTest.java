package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.TlsConversation.End;
import dchat.http.TlsConversation.Keys;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.TLSClosing;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.TLS;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives {@link TlsStage} and Pekko's stage the same conversations. The server must get the same
 * from both. So must the client, except that Pekko drops the response when the client's input ends.
 *
 * <p>{@code -Ddchat.tls.first} and {@code -Ddchat.tls.seeds} choose the seeds. A seed fixes the
 * steps, but not the keys or the order of the threads.
 */
@Tag("search")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsStageSearchTest {
  /** Consecutive seeds take each ending with each protocol, with and without an unread response. */
  private enum Ending {
    SERVER_COMPLETES,
    SERVER_FAILS,
    CLOSE_NOTIFY,
    FIN_AT_ANY_BYTE,
    RESET,
    DAMAGED_RECORD,
    GARBAGE,
    CUT_HANDSHAKE,
    DAMAGED_HANDSHAKE
  }

  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
  private static final int QUICK_SEEDS = 2 * PROTOCOLS.size() * Ending.values().length;
  private static final List<Integer> LARGEST_READS = List.of(1, 7, 300, 8192, 8192);
  private static final int MAX_KEY_UPDATES = 4;
  private static final int HEADER_BYTES = 5;

  private record Outcome(
      ByteString request, End requestEnd, ByteString response, End responseEnd, long backlog) {}

  private Keys keys;

  @BeforeAll
  void createKeys(@TempDir Path folder) throws Exception {
    keys = Keys.create(folder);
  }

  LongStream seeds() {
    long first = Long.getLong("dchat.tls.first", 0);
    return LongStream.range(first, first + Integer.getInteger("dchat.tls.seeds", QUICK_SEEDS));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void both_stages_agree(long seed) throws Exception {
    var run = new Run(seed);
    Outcome ours = run.on(new TlsStage(keys.node()::serverEngine));
    Outcome pekkos =
        new Run(seed).on(TLS.create(keys.node()::serverEngine, TLSClosing.eagerClose()));
    String what = "%s with %s".formatted(run.ending, run.protocol);

    assertThat(run.request.startsWith(ours.request(), 0)).as("request, " + what).isTrue();
    assertThat(run.response.startsWith(ours.response(), 0)).as("response, " + what).isTrue();
    assertThat(ours.request().equals(pekkos.request())).as("same request, " + what).isTrue();
    // One record is incomplete, and one has been pushed but not counted yet.
    assertThat(ours.backlog()).as(what).isLessThan(2 * TlsStage.MAX_RECORD_BYTES);
    boolean isWhole = ours.response().size() == run.response.size();
    switch (run.ending) {
      case SERVER_COMPLETES, SERVER_FAILS, RESET -> {
        assertThat(ours.responseEnd()).as(what).isEqualTo(pekkos.responseEnd());
        assertThat(isWhole || run.ending != Ending.SERVER_COMPLETES).as(what).isTrue();
      }
      case CLOSE_NOTIFY, FIN_AT_ANY_BYTE -> {
        assertThat(ours.requestEnd()).as(what).isEqualTo(pekkos.requestEnd());
        boolean closesBothHalves = run.ending == Ending.CLOSE_NOTIFY && !run.isTls13();
        assertThat(isWhole || closesBothHalves).as("whole response, " + what).isTrue();
        assertThat(ours.responseEnd()).as(what).isEqualTo(isWhole ? End.COMPLETE : End.ERROR);
      }
      case DAMAGED_RECORD, GARBAGE -> {
        assertThat(ours.requestEnd()).as(what).isEqualTo(pekkos.requestEnd());
        boolean wasNoticed = ours.requestEnd() == End.ERROR;
        assertThat(isWhole || wasNoticed).as("whole response, " + what).isTrue();
        assertThat(ours.responseEnd()).as(what).isEqualTo(wasNoticed ? End.ERROR : End.COMPLETE);
      }
      case CUT_HANDSHAKE, DAMAGED_HANDSHAKE ->
          assertThat(ours.request().size() + ours.response().size()).as(what).isZero();
    }
  }

  /** The steps of one seed. */
  private final class Run {
    private final SplittableRandom random;
    private final SplittableRandom reads;
    private final Ending ending;
    private final String protocol;
    private final boolean isCaughtUp;
    private final int largestRead;
    private ByteString request = ByteString.emptyByteString();
    private ByteString response = ByteString.emptyByteString();
    private int keyUpdates;
    private TlsConversation tls;

    Run(long seed) {
      random = new SplittableRandom(seed);
      reads = random.split();
      int endings = Ending.values().length;
      ending = Ending.values()[Math.floorMod(seed, endings)];
      protocol = PROTOCOLS.get(Math.floorMod(seed / endings, PROTOCOLS.size()));
      isCaughtUp = seed / endings / PROTOCOLS.size() % 2 == 0;
      largestRead = LARGEST_READS.get(random.nextInt(LARGEST_READS.size()));
    }

    boolean isTls13() {
      return protocol.equals("TLSv1.3");
    }

    Outcome on(
        Graph<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>, NotUsed> stage)
        throws Exception {
      SSLContext context = keys.ca().clientContext();
      if (random.nextInt(3) == 0) {
        // The second connection resumes this one's session.
        try (var first = new TlsConversation(stage, context, protocol, () -> 8192)) {
          first.handshake();
          first.serverSends(data(1).concat(ByteString.fromInts(0)));
          first.read(first.client, 1);
        }
      }
      try (var conversation =
          new TlsConversation(stage, context, protocol, () -> 1 + reads.nextInt(largestRead))) {
        tls = conversation;
        if (ending == Ending.CUT_HANDSHAKE || ending == Ending.DAMAGED_HANDSHAKE) {
          breakHandshake();
        } else {
          converse();
          end(stage instanceof TlsStage);
        }
        End requestEnd = tls.readToEnd(tls.server);
        if (isCaughtUp && (ending == Ending.CLOSE_NOTIFY || ending == Ending.FIN_AT_ANY_BYTE)) {
          respond(1 + size(140_000));
        }
        // Like HTTP, the server completes at the latest after its input.
        tls.serverCompletes();
        End responseEnd = tls.readToEnd(tls.client);
        return new Outcome(
            tls.server.bytes(), requestEnd, tls.client.bytes(), responseEnd, tls.maxBacklog());
      }
    }

    private void breakHandshake() throws SSLException {
      tls.engine.beginHandshake();
      ByteString flight = tls.nextFlight();
      if (random.nextBoolean()) {
        tls.clientWrites(flight);
        flight = tls.nextFlight();
      }
      tls.clientWrites(
          ending == Ending.CUT_HANDSHAKE
              ? flight.take(random.nextInt(flight.size()))
              : damaged(flight));
      tls.clientSendsFin();
    }

    private void converse() throws SSLException {
      tls.handshake();
      request(1 + random.nextInt(100));
      serverReads(request.size());
      for (int steps = random.nextInt(25); steps > 0; steps--) {
        switch (random.nextInt(7)) {
          case 0, 1 -> request(size(Math.min(70_000, 300 * largestRead)));
          case 2, 3 -> respond(size(140_000));
          case 4 -> serverReads(random.nextInt(request.size() + 1));
          case 5 -> tls.read(tls.client, random.nextInt(response.size() + 1));
          default -> updateKeys();
        }
      }
    }

    private void end(boolean isOurs) throws SSLException {
      if (ending != Ending.CLOSE_NOTIFY && ending != Ending.FIN_AT_ANY_BYTE) {
        // Both stages may drop unread data when the connection ends in another way.
        serverReads(request.size());
      }
      respond(size(140_000));
      // If the client's input ends while Pekko's stage has bytes to send, it may never stop.
      if (isCaughtUp || !isOurs && ending != Ending.SERVER_COMPLETES) {
        tls.read(tls.client, response.size());
      }
      switch (ending) {
        case SERVER_COMPLETES -> {
          tls.serverCompletes();
          tls.readToEnd(tls.client);
          // Pekko's stage waits for the client's close_notify.
          tls.clientSendsCloseNotify();
        }
        case SERVER_FAILS -> tls.serverFails();
        case RESET -> tls.clientResets();
        case CLOSE_NOTIFY -> tls.clientSendsCloseNotify();
        case FIN_AT_ANY_BYTE -> {
          ByteString record = lastRecord();
          tls.clientWrites(record.take(random.nextBoolean() ? 0 : random.nextInt(record.size())));
        }
        case DAMAGED_RECORD -> tls.clientWrites(damaged(lastRecord()));
        case GARBAGE -> tls.clientWrites(data(size(Math.min(40_000, 300 * largestRead))));
        default -> throw new AssertionError(ending);
      }
      tls.clientSendsFin();
    }

    private ByteString lastRecord() throws SSLException {
      // Replies to key updates come first, and are neither cut nor damaged.
      tls.clientSends(ByteString.emptyByteString());
      ByteString data = data(1 + random.nextInt(Math.min(16_000, 300 * largestRead)));
      request = request.concat(data);
      return tls.encrypt(data);
    }

    private void request(int size) throws SSLException {
      ByteString data = data(size);
      request = request.concat(data);
      tls.clientSends(data);
    }

    private void respond(int size) {
      ByteString data = data(size);
      response = response.concat(data);
      tls.serverSends(data);
    }

    private void serverReads(int total) {
      // The stage may owe a record, and reads on only after the client has made room for it.
      if (keyUpdates > 0 || tls.server.bytes().isEmpty()) {
        tls.read(tls.server, total, tls.client);
      } else {
        tls.read(tls.server, total);
      }
    }

    private void updateKeys() throws SSLException {
      if (isTls13() && keyUpdates++ < MAX_KEY_UPDATES) {
        tls.engine.beginHandshake();
        request(random.nextInt(2));
      }
    }

    /** Prefers nothing, a few bytes, and the sizes around a full record. */
    private int size(int max) {
      return switch (random.nextInt(4)) {
        case 0 -> random.nextInt(3);
        case 1 -> random.nextInt(300);
        case 2 -> Math.min(max, (1 << 14) - 40 + random.nextInt(43));
        default -> random.nextInt(max);
      };
    }

    private ByteString data(int size) {
      byte[] bytes = new byte[size];
      random.nextBytes(bytes);
      return ByteString.fromArrayUnsafe(bytes);
    }

    private ByteString damaged(ByteString records) {
      byte[] bytes = records.toArray();
      int at = random.nextInt(random.nextBoolean() ? HEADER_BYTES : bytes.length);
      bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      return ByteString.fromArrayUnsafe(bytes);
    }
  }
}

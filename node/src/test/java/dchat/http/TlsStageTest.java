package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.TlsConversation.End;
import dchat.http.TlsConversation.Keys;
import dchat.process.Await;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the stage differs from Pekko's. {@link TlsStageSearchTest} compares the rest. */
class TlsStageTest {
  private static final String TLS_12 = "TLSv1.2";
  private static final String TLS_13 = "TLSv1.3";
  private static final ByteString HELLO = ByteString.fromString("hello");
  private static final ByteString NOTHING = ByteString.emptyByteString();
  private static final ByteString LARGE = ByteString.fromArray(new byte[200_000]);

  // checkstyle-ignore StaticMutableState: set once, before the tests
  private static Keys keys;

  private TlsConversation tls;

  @BeforeAll
  static void createKeys(@TempDir Path folder) throws Exception {
    keys = Keys.create(folder);
  }

  private void open(String protocol) throws Exception {
    var stage = new TlsStage(keys.node()::serverEngine);
    tls = new TlsConversation(stage, keys.ca().clientContext(), protocol, () -> Integer.MAX_VALUE);
  }

  private void connect(String protocol) throws Exception {
    open(protocol);
    tls.handshake();
  }

  @AfterEach
  void close() {
    tls.close();
  }

  private void assertRefused(String reason) {
    assertThat(tls.readToEnd(tls.server)).isEqualTo(End.ERROR);
    assertThat(tls.server.failure()).isInstanceOf(SSLException.class).hasMessageContaining(reason);
  }

  private void assertCompletesWith(ByteString response) {
    tls.serverCompletes();
    assertThat(tls.readToEnd(tls.client)).isEqualTo(End.COMPLETE);
    assertThat(tls.client.bytes().equals(response)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {TLS_12, TLS_13})
  void a_client_that_closes_its_half_gets_the_whole_response(String protocol) throws Exception {
    connect(protocol);
    tls.serverSends(LARGE);
    tls.read(tls.client, 1);
    tls.clientSendsFin();
    assertThat(tls.readToEnd(tls.server)).isEqualTo(End.COMPLETE);
    tls.serverSends(HELLO);
    assertCompletesWith(LARGE.concat(HELLO));
  }

  @Test
  void a_response_that_close_notify_cuts_off_in_tls_12_ends_with_an_error() throws Exception {
    connect(TLS_12);
    tls.clientSendsCloseNotify();
    assertThat(tls.readToEnd(tls.server)).isEqualTo(End.COMPLETE);
    tls.serverSends(HELLO);
    tls.serverCompletes();
    assertThat(tls.readToEnd(tls.client)).isEqualTo(End.ERROR);
  }

  @Test
  void close_notify_in_tls_12_is_answered_once_the_server_has_completed() throws Exception {
    connect(TLS_12);
    tls.clientSendsCloseNotify();
    assertThat(tls.readToEnd(tls.server)).isEqualTo(End.COMPLETE);
    assertCompletesWith(NOTHING);
  }

  @Test
  void a_response_goes_on_after_the_server_has_stopped_reading() throws Exception {
    connect(TLS_13);
    tls.server.cancel();
    tls.clientSends(LARGE);
    tls.serverSends(LARGE);
    tls.read(tls.client, LARGE.size());
    tls.serverCompletes();
    tls.readToEnd(tls.client);
    assertThat(tls.client.end()).isEqualTo(End.COMPLETE);
  }

  /** The header alone makes the JDK demand a buffer of 32 KiB for each record that it writes. */
  @Test
  void a_handshake_ends_although_the_engine_has_no_room_for_its_alert() throws Exception {
    open(TLS_13);
    tls.clientWrites(ByteString.fromInts(22, 3, 3, 0x47, 0xff));
    tls.clientSendsFin();
    tls.engine.beginHandshake();
    tls.nextFlight();
    assertThat(tls.readToEnd(tls.client)).isEqualTo(End.ERROR);
  }

  @Test
  void a_large_record_in_a_handshake_is_refused_before_it_is_complete() throws Exception {
    open(TLS_13);
    tls.clientWrites(ByteString.fromInts(22, 3, 3, 0x70, 0).concat(LARGE.take(9000)));
    tls.clientSendsFin();
    assertRefused("can't read a record");
  }

  @Test
  void renegotiation_is_refused() throws Exception {
    connect(TLS_12);
    tls.serverSends(HELLO);
    tls.read(tls.client, HELLO.size());
    tls.engine.beginHandshake();
    tls.clientSends(NOTHING);
    assertRefused("renegotiate");
    assertThat(tls.readToEnd(tls.client)).isEqualTo(End.ERROR);
  }

  private ByteString keyUpdates(int count) throws SSLException {
    ByteString records = NOTHING;
    for (int i = 0; i < count; i++) {
      tls.engine.beginHandshake();
      records = records.concat(tls.encrypt(NOTHING));
    }
    return records.compact();
  }

  /** If the stage read on, {@code LimitingEngine} would end the connection after ten of them. */
  @Test
  void key_updates_wait_until_the_client_reads_the_replies() throws Exception {
    connect(TLS_13);
    tls.clientWrites(tls.encrypt(HELLO).concat(keyUpdates(100)).concat(tls.encrypt(HELLO)));
    tls.read(tls.server, HELLO.size());
    tls.read(tls.server, 2 * HELLO.size(), tls.client);
    tls.serverSends(HELLO);
    assertCompletesWith(HELLO);
  }

  @Test
  void endless_key_updates_are_refused() throws Exception {
    connect(TLS_13);
    tls.clientWrites(keyUpdates(TlsStage.MAX_CONTROL_BYTES / 27 + 1));
    assertRefused("without application data");
  }

  private void offerProtocolNames(int bytes) {
    SSLParameters parameters = tls.engine.getSSLParameters();
    parameters.setApplicationProtocols(
        IntStream.range(0, bytes / 100).mapToObj("%099d"::formatted).toArray(String[]::new));
    tls.engine.setSSLParameters(parameters);
  }

  @Test
  void a_handshake_may_be_three_times_as_large_as_a_browsers() throws Exception {
    open(TLS_13);
    offerProtocolNames(6000);
    tls.handshake();
    tls.serverSends(HELLO);
    assertCompletesWith(HELLO);
  }

  @Test
  void a_larger_handshake_is_refused() throws Exception {
    open(TLS_13);
    offerProtocolNames(TlsStage.MAX_CONTROL_BYTES);
    tls.handshake();
    tls.clientSendsFin();
    assertRefused("without application data");
  }

  @Test
  void a_hello_with_a_long_list_is_refused_although_it_is_split_into_records() throws Exception {
    open(TLS_13);
    SSLParameters parameters = tls.engine.getSSLParameters();
    parameters.setServerNames(
        IntStream.range(1, 200)
            .<SNIServerName>mapToObj(type -> new SNIServerName(type, new byte[1]) {})
            .toList());
    parameters.setMaximumPacketSize(200);
    tls.engine.setSSLParameters(parameters);
    tls.handshake();
    tls.clientSendsFin();
    assertRefused("too long");
  }

  @Test
  void a_failed_handshake_sends_its_reason() throws Exception {
    open(TLS_12);
    tls.engine.setEnabledCipherSuites(new String[] {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"});
    tls.handshake();
    assertThat(tls.client.failure())
        .hasMessageContaining("Received fatal alert: handshake_failure");
  }

  @Tag("gate")
  @Test
  void an_idle_connection_keeps_neither_its_last_read_nor_its_last_write() throws Exception {
    connect(TLS_13);
    ByteString startOfRecord = ByteString.fromInts(23, 3, 3);
    byte[] read = tls.encrypt(LARGE).concat(startOfRecord).toArray();
    byte[] write = LARGE.toArray();
    tls.clientWrites(ByteString.fromArrayUnsafe(read));
    tls.serverSends(ByteString.fromArrayUnsafe(write));
    tls.forgetWrites();
    tls.read(tls.server, LARGE.size());
    tls.read(tls.client, LARGE.size());
    var lastRead = new WeakReference<>(read);
    var lastWrite = new WeakReference<>(write);
    read = null;
    write = null;
    Await.until(
        "both arrays are collected",
        Duration.ofSeconds(30),
        () -> {
          System.gc();
          return lastRead.refersTo(null) && lastWrite.refersTo(null);
        });
    assertCompletesWith(LARGE);
  }
}

package dchat.mail;

import static java.util.concurrent.TimeUnit.SECONDS;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A mail server on loopback that keeps what it receives. */
public final class TestMailServer implements AutoCloseable {
  private final List<Received> all = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Received> unseen = new LinkedBlockingQueue<>();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();
  private final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
  private final SMTPServer server;
  private volatile Supplier<Optional<String>> afterMessage = Optional::empty;

  /**
   * A mail, decoded as a mail program would.
   *
   * @param to the envelope's recipient
   * @param text with {@code \n} between its lines
   * @param raw as it was sent
   */
  public record Received(String to, String subject, String text, String raw, MimeMessage message) {
    static Received of(String to, byte[] bytes) throws IOException {
      try {
        var message =
            new MimeMessage(Session.getInstance(new Properties()), new ByteArrayInputStream(bytes));
        String text = message.getContent().toString().replace("\r\n", "\n");
        return new Received(
            to, message.getSubject(), text, new String(bytes, StandardCharsets.UTF_8), message);
      } catch (MessagingException e) {
        throw new IOException(e);
      }
    }

    public Optional<String> header(String name) {
      try {
        return Optional.ofNullable(message.getHeader(name, ","));
      } catch (MessagingException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  public TestMailServer() {
    this(builder -> builder);
  }

  TestMailServer(UnaryOperator<SMTPServer.Builder> options) {
    server =
        options
            .apply(SMTPServer.port(0))
            .bindAddress(InetAddress.getLoopbackAddress())
            .hostName("mail.test")
            .insertReceivedHeaders(false)
            .messageHandlerFactory(context -> new Delivery())
            .build();
    server.start();
  }

  public int port() {
    return server.getPortAllocated();
  }

  /** Returns settings for {@code HttpFixture}. A node needs {@code dchat.} before them. */
  public String settings() {
    return "mail { host = \"127.0.0.1\", port = %d, from = \"chat@example.org\" }"
        .formatted(port());
  }

  /** Waits for the oldest mail that this method hasn't returned yet. */
  public Received next() throws InterruptedException {
    return Optional.ofNullable(unseen.poll(90, SECONDS))
        .orElseThrow(() -> new AssertionError("no mail arrived"));
  }

  /** Returns every mail so far. */
  public List<Received> all() {
    return List.copyOf(all);
  }

  /** Rejects this recipient with an answer such as {@code 550 5.1.1 No such user}. */
  public void refuse(String address, String answer) {
    refusals.put(address, answer);
  }

  /** Asks this for a refusal once a whole mail has arrived. It may block. */
  void afterMessage(Supplier<Optional<String>> refusal) {
    afterMessage = refusal;
  }

  /** Doesn't answer for this recipient until {@link #accept} is called. */
  public void hang(String address) {
    held.putIfAbsent(address, new CountDownLatch(1));
  }

  /** Undoes {@link #refuse} and {@link #hang}. */
  public void accept(String address) {
    refusals.remove(address);
    Optional.ofNullable(held.remove(address)).ifPresent(CountDownLatch::countDown);
  }

  @Override
  public void close() {
    held.keySet().forEach(this::accept);
    server.stop();
  }

  private final class Delivery implements MessageHandler {
    private String to = "";

    @Override
    public void from(String sender) {}

    @Override
    public void recipient(String address) throws RejectException {
      to = address;
      try {
        held.getOrDefault(address, new CountDownLatch(0)).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      reject(refusals.get(address));
    }

    private static void reject(String refusal) throws RejectException {
      if (refusal != null) {
        throw new RejectException(Integer.parseInt(refusal.substring(0, 3)), refusal.substring(4));
      }
    }

    @Override
    public String data(InputStream data) throws IOException, RejectException {
      Received mail = Received.of(to, data.readAllBytes());
      reject(afterMessage.get().orElse(null));
      all.add(mail);
      unseen.add(mail);
      return "2.0.0 Queued";
    }

    @Override
    public void done() {}
  }
}

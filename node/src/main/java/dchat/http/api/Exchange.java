package dchat.http.api;

import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.service.HeapBudget;
import dchat.service.HeapBudget.Use;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * What one request takes from the node until its response has been sent: a connection, and memory
 * from the {@link HeapBudget}. A request that doesn't get them is refused as overloaded.
 * Thread-safe.
 */
public final class Exchange {
  public static final AttributeKey<Exchange> KEY =
      AttributeKey.create("dchat-exchange", Exchange.class);

  /** A head or an answer of up to this size counts as part of its connection. */
  public static final int SMALL_BYTES = 8 << 10;

  /** The estimate for an answer that hasn't been read yet: one page of long messages. */
  public static final int PAGE_BYTES = 256 << 10;

  private static final Problem REFUSAL =
      Problem.of(ProblemType.OVERLOADED, "This node is full. Try another one, or try again later.")
          .with("Retry-After", "2");

  /** A streamed answer holds its first page, the one that is being sent, and the next. */
  public static final int STREAMED_BYTES = 3 * PAGE_BYTES;

  /** A body is held as bytes, as text and as a command. */
  private static final int BODY_COPIES = 3;

  /** Up to this usage, lists get memory although transfers have taken their half of the budget. */
  private static final double FEW_LISTS = 0.6;

  /** From this usage on, one address may have only a few large bodies in progress. */
  private static final double FEW_BODIES = 0.65;

  private static final int BODIES_PER_ADDRESS = 8;

  private static final Duration TRANSFER_WAIT = Duration.ofSeconds(10);

  /** The terminal's commands wait two seconds for a node. */
  private static final Duration OTHER_WAIT = Duration.ofMillis(1500);

  /**
   * What all requests of a port share.
   *
   * @param busy the number of requests in progress
   * @param transfers how many of them are transfers, or wait to become one
   * @param bodies counts the large bodies in progress
   * @param onRefusal is run for each refusal, except if a transfer finds no memory
   */
  public record Capacity(
      int connections,
      AtomicInteger busy,
      AtomicInteger transfers,
      AddressCounts bodies,
      HeapBudget budget,
      Runnable onRefusal) {

    /**
     * Returns how many requests may be in progress when one of this kind begins. Each kind leaves 5
     * % to the next, so that the people who have a stream can still read and write. For the same
     * reason, a few transfers count as reads.
     */
    public int connectionsFor(Use use) {
      Use rank = use == Use.TRANSFER && transfers.get() <= connections / 40 ? Use.QUERY : use;
      return connections - connections / 20 * (Use.MESSAGE.ordinal() - rank.ordinal());
    }
  }

  private final Capacity capacity;
  private final Optional<InetAddress> address;
  private final int headBytes;
  private final HeapBudget.Loan head;
  private final HeapBudget.Loan content;
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile Use use = Use.MESSAGE;
  private volatile boolean coversAnswer;
  private volatile boolean sharesAnswer;
  private volatile boolean isStreamed;
  private volatile boolean lacksConnection;

  /** How many large bodies the address had with this one, or 0. */
  private volatile int bodyNumber;

  /**
   * @param address empty for a proxy, which sends the requests of many clients
   */
  public Exchange(Capacity capacity, Optional<InetAddress> address, int headBytes) {
    this.address = address;
    this.capacity = capacity;
    this.headBytes = headBytes > SMALL_BYTES ? headBytes : 0;
    capacity.busy().incrementAndGet();
    content = capacity.budget().loan();
    head = capacity.budget().loan();
    head.hold(Use.MESSAGE, this.headBytes);
  }

  /**
   * Admits the request as one of this kind, and replaces what it has borrowed so far. That takes up
   * to ten seconds for a transfer, and less than two for the others.
   *
   * @return fails with a {@code ProblemException} if it doesn't fit
   */
  public CompletionStage<Done> admit(Use wanted, long bytes) {
    return admit(wanted, bytes, 0);
  }

  /**
   * The same for an event stream.
   *
   * @param isConnected whether its reader has a stream here, which this one probably replaces
   */
  public CompletionStage<Done> admitStream(long bytes, boolean isConnected) {
    return admit(Use.ANSWER, bytes, isConnected ? capacity.connections() / 40 : 0);
  }

  private CompletionStage<Done> admit(Use wanted, long bytes, int moreConnections) {
    become(wanted);
    if (capacity.busy().get() > capacity.connectionsFor(wanted) + moreConnections) {
      lacksConnection = true;
      return CompletableFuture.failedFuture(refusal().asException());
    }
    Duration wait = wanted == Use.TRANSFER ? TRANSFER_WAIT : OTHER_WAIT;
    // Pekko keeps the head for as long as the response lasts.
    return head.borrow(wanted, headBytes, wait)
        .thenCombine(
            content.borrow(wanted, bytes, wait),
            (hasHead, hasContent) -> {
              if (!hasHead || !hasContent) {
                throw refusal().asException();
              }
              coversAnswer = wanted == Use.TRANSFER;
              return Done.getInstance();
            });
  }

  /** The same for an upload. Its first bytes are in memory already, so only a few may wait. */
  public CompletionStage<Done> admitUpload(long bytes) {
    return capacity.budget().hasLongQueue(Use.TRANSFER)
        ? CompletableFuture.failedFuture(REFUSAL.asException())
        : admit(Use.TRANSFER, bytes);
  }

  private void become(Use wanted) {
    if (wanted == Use.TRANSFER) {
      capacity.transfers().incrementAndGet();
    }
    use = wanted;
    content.release();
  }

  /** Notes that all requests share the answer's bytes. */
  public void shareAnswer() {
    sharesAnswer = true;
  }

  /** Makes this a transfer that borrows nothing, because the heap's plan has a share for it. */
  public void admitBackup() {
    become(Use.TRANSFER);
    coversAnswer = true;
  }

  /** Borrows for a body that has reached this size. A refused one is dropped, so others finish. */
  Optional<Problem> borrowForBody(int bytes) {
    if (bytes <= SMALL_BYTES / 2) {
      return Optional.empty();
    }
    if (bodyNumber == 0 && address.isPresent()) {
      bodyNumber = capacity.bodies().add(address.get());
      atEnd(() -> capacity.bodies().remove(address.get()));
    }
    // Anybody can send a body slowly, even without an account.
    boolean isGreedy = bodyNumber > BODIES_PER_ADDRESS && capacity.budget().usage() > FEW_BODIES;
    if (!isGreedy && content.tryBorrow(Use.MESSAGE, (long) BODY_COPIES * bytes)) {
      return Optional.empty();
    }
    content.release();
    return Optional.of(refusal());
  }

  /** Returns the loan for the answer, which a stream of events manages itself. */
  public HeapBudget.Loan content() {
    return content;
  }

  /** Returns a query's answer, or a refusal if it would wait in memory that others need. */
  HttpResponse keep(HttpResponse answer) {
    isStreamed = !answer.entity().isStrict();
    if (use != Use.QUERY) {
      return answer;
    }
    if (isStreamed) {
      // It may take as long as a download, and mustn't keep out the answers that fit into a page.
      coversAnswer =
          content.tryBorrow(Use.TRANSFER, STREAMED_BYTES)
              || capacity.budget().usage() < FEW_LISTS && content.tryKeep(STREAMED_BYTES);
    } else {
      long bytes = answer.entity().getContentLengthOption().orElseThrow();
      if (bytes <= SMALL_BYTES) {
        content.release();
        return answer;
      }
      coversAnswer = content.tryKeep(bytes);
    }
    return coversAnswer ? answer : refusal().response();
  }

  /** Notes bytes that are being sent. Returns whether the request has borrowed them already. */
  public boolean covers(int sentBytes) {
    // A page is limited in characters, which take up to six bytes in JSON.
    if (coversAnswer && isStreamed && sentBytes > PAGE_BYTES) {
      content.hold(Use.TRANSFER, 3L * sentBytes);
    }
    return coversAnswer;
  }

  public boolean sharesAnswer() {
    return sharesAnswer;
  }

  /** Returns whether this is a transfer, or another response that must not be cut. */
  public boolean isProtected() {
    return coversAnswer || use == Use.TRANSFER;
  }

  /** Returns whether the request was refused because too many connections are busy. */
  public boolean lacksConnection() {
    return lacksConnection;
  }

  /** Counts a refusal, and returns its problem. */
  public Problem refusal() {
    if (use != Use.TRANSFER || lacksConnection) {
      capacity.onRefusal().run();
    }
    return REFUSAL;
  }

  /** Completes when the response has been sent, or the connection has ended. */
  public CompletionStage<Done> ended() {
    return ended;
  }

  /** Runs an action then. */
  public void atEnd(Runnable action) {
    ended.thenRun(action);
  }

  /** Gives everything back. Call it once. */
  public void end() {
    head.close();
    content.close();
    capacity.busy().decrementAndGet();
    if (use == Use.TRANSFER) {
      capacity.transfers().decrementAndGet();
    }
    ended.complete(Done.getInstance());
  }
}

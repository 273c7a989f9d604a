package dchat.client.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Guests who write, and streams that only listen. Measures the time from each message's
 * acknowledgement to its arrival.
 */
final class Subscribers implements Crowd {
  /** Streams share accounts, because a stream costs the same but hashing passwords takes long. */
  private static final int MAX_ACCOUNTS = 10;

  private static final int NAME_SUFFIX_LENGTH = 8;

  private final LoadPlan plan;
  private final List<Target> nodes;
  private final Leadership leadership;
  private final Measurements measurements;
  private final Failovers failovers;
  private final Messages messages;
  private final Acknowledgements acknowledgements = new Acknowledgements();

  /** The header lines of each account. There are none if the streams are those of guests. */
  private final List<String> sessions = new ArrayList<>();

  Subscribers(
      LoadPlan plan,
      List<Target> nodes,
      Leadership leadership,
      Measurements measurements,
      Failovers failovers) {
    this.plan = plan;
    this.nodes = nodes;
    this.leadership = leadership;
    this.measurements = measurements;
    this.failovers = failovers;
    messages = new Messages(plan);
  }

  @Override
  public void prepare() throws IOException, InterruptedException {
    int accounts = plan.joinedRooms() == 0 ? 0 : Math.ceilDiv(plan.rooms(), plan.joinedRooms());
    for (int i = 0; i < Math.min(MAX_ACCOUNTS, accounts); i++) {
      try (Browser browser = new Browser(new Route(0, nodes, ""), measurements)) {
        browser.register("bench-" + UUID.randomUUID().toString().substring(0, NAME_SUFFIX_LENGTH));
        join(browser, i * plan.joinedRooms());
        sessions.add(browser.headers());
      } catch (IOException e) {
        throw new IOException("can't prepare the subscribers: " + e.getMessage(), e);
      }
    }
  }

  /** Joins the rooms that follow the first {@code skipped} ones, and leaves all others. */
  private void join(Browser browser, int skipped) throws IOException, InterruptedException {
    for (int i = 0; i < plan.rooms(); i++) {
      String method =
          Math.floorMod(i - skipped, plan.rooms()) < plan.joinedRooms() ? "PUT " : "DELETE ";
      browser.ask(method + Person.path(i + 1) + "/members/me", "");
    }
  }

  @Override
  public List<EventStreams.Reader> readers() {
    // Dividing first puts the streams of each account on all nodes.
    return IntStream.range(0, plan.subscribers())
        .mapToObj(i -> sessions.isEmpty() ? "" : sessions.get(i / nodes.size() % sessions.size()))
        .map(this::reader)
        .toList();
  }

  private EventStreams.Reader reader(String headers) {
    return new EventStreams.Reader() {
      @Override
      public String headers() {
        return headers;
      }

      @Override
      public void received(long index, String data, long nowNanos) {
        long acknowledged = acknowledgements.find(index);
        if (acknowledged == Acknowledgements.FORGOTTEN) {
          measurements.failed("delivery too late to be measured", nowNanos, 1);
        } else {
          boolean early = acknowledged == Acknowledgements.EARLY;
          measurements.done(Kind.DELIVERY, early ? nowNanos : acknowledged, nowNanos, 1);
        }
      }
    };
  }

  @Override
  public Load.Client client(int number) {
    LoadClient.Listener listener =
        (by, indexes, now) -> {
          failovers.acknowledged(by, now);
          indexes.forEach(index -> acknowledgements.add(index, now));
        };
    return new LoadClient(number, plan, nodes, leadership, messages, measurements, listener);
  }

  @Override
  public boolean hasEverything(EventStreams streams) {
    return streams.behind(acknowledgements.highest()) == 0;
  }

  @Override
  public Optional<Ledger.Balance> settle(EventStreams streams) {
    long behind = streams.behind(acknowledgements.highest());
    measurements.failed("stream behind at the end", measurements.beginNanos(), behind);
    return Optional.empty();
  }
}

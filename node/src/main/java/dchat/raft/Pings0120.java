package dchat.raft;

import com.fasterxml.jackson.annotation.JsonInclude;
import dchat.raft.PeerMessage.Ping;
import dchat.raft.PeerMessage.Pong;
import dchat.raft.PeerMessage.PreVoteReply;
import dchat.raft.PeerMessage.PreVoteRequest;
import dchat.raft.PeerMessage.Twins;
import dchat.raft.PeerMessage.TwinsFound;
import dchat.raft.cluster.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * COMPAT(0.12.0): its nodes send pings, pongs and news of twins as pre-votes, with a negative term
 * for the time of a ping. This translates them at the transport. Thread-safe.
 */
final class Pings0120 {
  /** In a ping's {@code lastLogTerm}, which 0.12.0 ignores: the sender reads the new messages. */
  private static final long READS_NEW_FORM = 1;

  /** The fields that such a message adds to a {@link PreVoteReply}. */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Extras(
      Optional<Twins> twins,
      Optional<Long> appliedIndex,
      Optional<Long> applyMillis,
      Optional<Long> writeMillis,
      Optional<Map<String, Long>> delayMillis) {
    static Extras of(Optional<Twins> twins) {
      return new Extras(
          twins, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  private final Set<NodeId> upgraded = ConcurrentHashMap.newKeySet();

  /** Returns the message in the old form, unless the peer has shown that it reads the new one. */
  PeerMessage outgoing(NodeId to, PeerMessage message) {
    return switch (message) {
      // Twins share an id, but may run different versions.
      case TwinsFound(var header, var twins) ->
          new PreVoteReply(header, 0, false, Extras.of(Optional.of(twins)));
      case PeerMessage _ when upgraded.contains(to) -> message;
      case Ping(var header, long sent, long applied) ->
          new PreVoteRequest(header, sent | Long.MIN_VALUE, applied, READS_NEW_FORM);
      case Pong(var header, long sent, long applied, long apply, long write, var delays) -> {
        var extras =
            new Extras(
                Optional.empty(),
                Optional.of(applied),
                Optional.of(apply),
                Optional.of(write),
                delays);
        yield new PreVoteReply(header, sent | Long.MIN_VALUE, false, extras);
      }
      default -> message;
    };
  }

  /** Returns the message in the new form, and notes which form its sender reads. */
  PeerMessage incoming(PeerMessage message) {
    return switch (message) {
      case Ping _ -> {
        upgraded.add(message.from());
        yield message;
      }
      case PreVoteRequest(var header, long term, long applied, long reads) when term < 0 -> {
        if (reads == READS_NEW_FORM) {
          upgraded.add(header.from());
        } else {
          upgraded.remove(header.from());
        }
        yield new Ping(header, sentNanos(term), applied);
      }
      case PreVoteReply(var header, long term, _, var extras) when term < 0 ->
          new Pong(
              header,
              sentNanos(term),
              extras.appliedIndex().orElse(0L),
              extras.applyMillis().orElse(0L),
              extras.writeMillis().orElse(0L),
              extras.delayMillis());
      case PreVoteReply(var header, _, _, var extras) when extras.twins().isPresent() ->
          new TwinsFound(header, extras.twins().get());
      default -> message;
    };
  }

  /**
   * Recovers a ping's time, whose sign bit was overwritten to make the term negative. A monotonic
   * clock may be negative too, so the sign is copied from the next bit.
   */
  private static long sentNanos(long term) {
    return term << 1 >> 1;
  }
}

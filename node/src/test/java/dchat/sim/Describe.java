package dchat.sim;

import dchat.raft.PeerMessage;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.LogEntry;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Short texts for the trace, and sizes for slow lines. The texts are the same in every run, so they
 * contain no object's identity.
 */
final class Describe {
  /** About the size of a heartbeat, with the headers of Artery, TLS and TCP. */
  private static final int HEADER_BYTES = 250;

  private Describe() {}

  /** Estimates the bytes of a message on a line. */
  static int size(PeerMessage message) {
    return HEADER_BYTES
        + switch (message) {
          case PeerMessage.AppendEntries m ->
              m.entries().stream().mapToInt(LogEntry::sizeBytes).sum();
          case PeerMessage.ForwardedProposal m ->
              m.commands().stream().mapToInt(c -> c.length).sum();
          case PeerMessage.InstallSnapshot m -> m.data().length;
          case PeerMessage.SnapshotChunkStored m -> m.request().map(r -> r.length).orElse(0);
          case PeerMessage.Part m -> m.data().length;
          default -> 0;
        };
  }

  static String message(PeerMessage message) {
    String head = message.getClass().getSimpleName() + " t" + message.term();
    return switch (message) {
      case PeerMessage.AppendEntries m ->
          "%s after %d/%d commit %d round %d %s"
              .formatted(
                  head,
                  m.prevLogIndex(),
                  m.prevLogTerm(),
                  m.leaderCommit(),
                  m.readRound(),
                  entries(m.entries()));
      case PeerMessage.AppendAccepted m ->
          "%s agrees to %d durable to %d round %d"
              .formatted(head, m.verifiedIndex(), m.matchIndex(), m.readRound());
      case PeerMessage.ForwardedProposal m ->
          head + " #" + m.requestId() + " " + m.commands().stream().map(Command::id).toList();
      case PeerMessage.ForwardedReply m ->
          "%s #%d %s"
              .formatted(
                  head,
                  m.requestId(),
                  m.results().stream().map(r -> r.outcome() + " at " + r.index()).toList());
      case PeerMessage.InstallSnapshot m ->
          "%s of %d snapshot id %d part %d%s"
              .formatted(
                  head,
                  m.meta().lastIndex(),
                  m.snapshotId(),
                  m.chunk(),
                  m.last() ? ", the last" : "");
      case PeerMessage.SnapshotChunkStored m ->
          "%s snapshot id %d wants part %d%s"
              .formatted(
                  head, m.snapshotId(), m.nextChunk(), m.request().isPresent() ? ", request" : "");
      case PeerMessage.Part m -> head + " from byte " + m.offset();
      default -> message.toString();
    };
  }

  static String events(List<JournalEvent> events) {
    return events.stream().map(Describe::event).collect(Collectors.joining(", "));
  }

  private static String event(JournalEvent event) {
    return event instanceof JournalEvent.Appended(var entries)
        ? entries(entries)
        : event.toString();
  }

  private static String entries(List<LogEntry> entries) {
    return entries.stream().map(Describe::entry).collect(Collectors.joining(", ", "[", "]"));
  }

  private static String entry(LogEntry entry) {
    String content =
        entry.kind() == LogEntry.Kind.COMMAND
            ? Command.id(entry.payload())
            : entry.kind().toString();
    return entry.index() + "/" + entry.term() + " " + content;
  }
}

package dchat.node;

import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PublicHistory;
import dchat.chat.file.CheckedFiles;
import dchat.chat.search.SearchIndex;
import dchat.chat.snapshot.Backup;
import dchat.http.HttpServer;
import dchat.node.config.NodeSettings;
import dchat.presence.ActiveUsers;
import dchat.raft.PeerConnections;
import dchat.service.AuditLines;
import dchat.service.Jobs;
import dchat.storage.NodeData;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.util.ByteString;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The chat's state machine on this node, and the parts that read its tables or follow its events.
 */
record ChatParts(
    PublicHistory history,
    EventFeed<ByteString> feed,
    ActiveUsers activeUsers,
    SearchIndex search,
    CheckedFiles files,
    RoundCount rounds,
    ChatStateMachine stateMachine) {
  private static final Duration LIMIT_LOG_EVERY = Duration.ofSeconds(1);
  private static final Duration CHECK_SEARCH_EVERY = Duration.ofSeconds(5);

  // Erased data must leave the disk within a day, even if some attempts fail.
  private static final Duration EMPTY_LOGS_EVERY = Duration.ofMinutes(10);
  private static final Duration PURGE_SEARCH_EVERY = Duration.ofHours(6);

  /** Opens the stored chat, and starts the jobs that maintain its databases and files. */
  static ChatParts open(
      ActorContext<?> context,
      NodeSettings settings,
      NodeData data,
      StatusWatch status,
      PeerConnections connections,
      Jobs jobs,
      ShutdownTasks shutdownTasks,
      Consumer<String> onDatabaseDamaged) {
    ActorSystem<?> system = context.getSystem();
    ExecutionContextExecutor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    PublicHistory history = new PublicHistory(data.chat().reader());
    EventFeed<ByteString> feed = HttpServer.feed(system, settings.clients(), history);
    ActiveUsers activeUsers = new ActiveUsers(history);
    SearchIndex search = new SearchIndex(data, history, blocking);
    shutdownTasks.finishIndexing(search);
    jobs.every("WAL limit", LIMIT_LOG_EVERY, blocking, data::limitLog);
    jobs.every("WAL checkpoint", EMPTY_LOGS_EVERY, blocking, data::emptyLogs);
    jobs.every("search purge", EMPTY_LOGS_EVERY, PURGE_SEARCH_EVERY, blocking, search::purge);
    jobs.every("search indexing", CHECK_SEARCH_EVERY, blocking, search::throwIfFailing);
    AuditLines auditLines = new AuditLines(() -> status.get().isLeader());
    PartExchange exchange =
        new PartExchange(
            settings.clusterName(),
            status,
            (address, message) ->
                connections.send(
                    address,
                    PartExchange.NAME,
                    message,
                    message instanceof PartExchange.Copy copy ? copy.bytes().length : 0),
            PartExchange.TIMEOUT);
    CheckedFiles files = new CheckedFiles(data.chat(), exchange, onDatabaseDamaged);
    RoundCount rounds = new RoundCount();
    ChatStateMachine stateMachine =
        new ChatStateMachine(
            data.chat(),
            ChatListener.all(feed, activeUsers, search, auditLines, files, rounds),
            files);
    context.spawn(
        exchange.serve(stateMachine::historyId, files::ownCopy),
        PartExchange.NAME,
        DispatcherSelector.blocking());
    system.getWhenTerminated().thenRun(files::close);
    files.start();
    return new ChatParts(history, feed, activeUsers, search, files, rounds, stateMachine);
  }

  Backup backup(NodeSettings settings, NodeData data) {
    return new Backup(
        stateMachine.openSnapshot(),
        settings.clusterName(),
        settings.id().value(),
        data.chat().schemaVersion(),
        System.currentTimeMillis());
  }
}

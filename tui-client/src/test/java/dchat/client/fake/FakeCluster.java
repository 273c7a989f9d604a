package dchat.client.fake;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A fake cluster for testing clients: HTTP servers on free local ports that share one log. There is
 * no consensus; the test chooses the leader and how each node behaves.
 */
public final class FakeCluster implements AutoCloseable {
  private final List<FakeNode> nodes = new ArrayList<>();
  private final List<ChatEvent> log = new ArrayList<>();
  private final Map<String, Long> indexes = new LinkedHashMap<>();
  private long nextIndex = 1;
  private volatile byte[] backup = {};
  private volatile Optional<Boolean> backupVerified = Optional.empty();
  private final Map<String, SharedFile> descriptions = new ConcurrentHashMap<>();
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private volatile String chat = "chat-1";
  private volatile InstantSource clock = InstantSource.system();

  /** Starts {@code size} nodes, the first of which leads. */
  public FakeCluster(int size) {
    for (int i = 0; i < size; i++) {
      nodes.add(new FakeNode(this, "node" + i));
    }
    lead(0);
  }

  public FakeNode node(int i) {
    return nodes.get(i);
  }

  public List<FakeNode> nodes() {
    return List.copyOf(nodes);
  }

  public List<URI> urls() {
    return nodes.stream().map(FakeNode::url).toList();
  }

  /** Makes node {@code i} the leader. The others redirect to it. */
  public void lead(int i) {
    nodes.forEach(n -> n.setBehavior(new FakeNode.Behavior.Follower(nodes.get(i))));
    nodes.get(i).setBehavior(new FakeNode.Behavior.Leader());
  }

  public void holdElection() {
    nodes.forEach(n -> n.setBehavior(new FakeNode.Behavior.Electing()));
  }

  /** Commits like a leader: a repeated id returns its first index. */
  public long commit(String id, ChatEvent.Type type, String user, String room, String text) {
    return commit(id, type, user, room, text, MessageDetails.NONE);
  }

  public synchronized long commit(
      String id,
      ChatEvent.Type type,
      String user,
      String room,
      String text,
      MessageDetails details) {
    Long known = indexes.get(id);
    if (known != null) {
      return known;
    }
    long index = nextIndex;
    // Not every log entry is a chat event, so indexes have gaps.
    nextIndex += index % 3 == 0 ? 2 : 1;
    indexes.put(id, index);
    log.add(
        new ChatEvent(
            index,
            type,
            user,
            text,
            ConversationId.parse(room),
            id,
            clock.instant(),
            ChatEvent.Standing.GUEST,
            details));
    notifyAll();
    return index;
  }

  /** Sets the clock that gives the following events their times. */
  public void setClock(InstantSource next) {
    clock = next;
  }

  public long say(String user, String text) {
    return commit(
        java.util.UUID.randomUUID().toString(), ChatEvent.Type.CHAT, user, "general", text);
  }

  synchronized boolean hasCommitted(String id) {
    return indexes.containsKey(id);
  }

  public synchronized List<ChatEvent> log() {
    return List.copyOf(log);
  }

  synchronized Set<String> rooms() {
    Set<String> rooms = new LinkedHashSet<>(List.of("general"));
    for (ChatEvent event : log) {
      switch (event.type()) {
        case ROOM_ADD -> rooms.add(event.conversation().name());
        case ROOM_DELETE -> rooms.remove(event.conversation().name());
        default -> {}
      }
    }
    return rooms;
  }

  public synchronized List<ChatEvent> after(long index) {
    return log.stream().filter(e -> e.index() > index).toList();
  }

  public synchronized long lastIndex() {
    return log.isEmpty() ? 0 : log.getLast().index();
  }

  synchronized void awaitAfter(long index, long millis) throws InterruptedException {
    if (lastIndex() <= index) {
      wait(millis);
    }
  }

  /** Returns the id of the chat that the nodes serve. */
  public String chat() {
    return chat;
  }

  /** Serves another, empty chat at the same addresses from now on. */
  public synchronized void serveAnotherChat(String id) {
    chat = id;
    log.clear();
    indexes.clear();
    nextIndex = 1;
    nodes.forEach(FakeNode::cutStreams);
  }

  /** Returns what is known about the files, by id. */
  Map<String, SharedFile> descriptions() {
    return descriptions;
  }

  /** Returns the files by id. They have zeros where nothing has arrived. */
  public Map<String, byte[]> files() {
    return files;
  }

  /** Sets the response to requests for a backup. */
  public void setBackup(byte[] bytes) {
    backup = bytes;
  }

  /** Sets what nodes report about their backups. Until then, they report nothing. */
  public void setBackupVerified(boolean verified) {
    backupVerified = Optional.of(verified);
  }

  Optional<Boolean> backupVerified() {
    return backupVerified;
  }

  byte[] backup() {
    return backup;
  }

  @Override
  public void close() {
    nodes.forEach(FakeNode::close);
  }
}

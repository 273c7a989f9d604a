package dchat.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatView;
import dchat.chat.command.ChatResult;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PublicHistory;
import dchat.chat.event.StreamScope;
import dchat.http.api.Rejections;
import dchat.http.message.Problem;
import dchat.presence.Presence;
import dchat.presence.Typing;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.service.HeapBudget;
import dchat.storage.DataFolder;
import dchat.storage.NewData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

class EventStreamTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  @TempDir Path folder;

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  /** A client that accepts one frame at a time. */
  private static final class SlowClient implements Subscriber<ByteString> {
    final CompletableFuture<Subscription> subscription = new CompletableFuture<>();
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    String next() throws InterruptedException {
      accept();
      return received.poll(20, TimeUnit.SECONDS);
    }

    void accept() {
      subscription.join().request(1);
    }

    @Override
    public void onSubscribe(Subscription begun) {
      subscription.complete(begun);
    }

    @Override
    public void onNext(ByteString frame) {
      received.add(frame.utf8String());
    }

    @Override
    public void onError(Throwable failure) {
      received.add(failure.toString());
    }

    @Override
    public void onComplete() {}
  }

  @Test
  void a_slow_reader_whose_session_ends_gets_the_reason_instead_of_later_events() throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      EventFeed<ByteString> feed = feed(data);
      var presence = new Presence(InstantSource.system());
      var end = new CompletableFuture<Problem>();
      var client = new SlowClient();
      Source.fromGraph(stream(feed, presence, end))
          .runWith(Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), KIT.system())
          .subscribe(client);
      assertThat(client.next()).contains("event: cluster");

      // The stream waits for events. Meanwhile a notice uses up what the client accepts.
      client.accept();
      KIT.createTestProbe()
          .awaitAssert(
              () -> {
                // The state of the cluster may come once more.
                if (client.received.poll() != null) {
                  client.accept();
                }
                return assertThat(feed.waiting()).isOne();
              });
      presence.publish(typing("ann"));
      assertThat(client.received.poll(20, TimeUnit.SECONDS)).isNotNull();

      end.complete(Rejections.of(ChatResult.Reason.BANNED, ""));
      presence.publish(typing("ann"));
      feed.onApplied(1, List.of(message("secret")));
      assertThat(client.next()).contains("session-ended").doesNotContain("secret");
    }
  }

  /** A message ends its author's typing, so a notice must not come after it. */
  @Test
  void held_notices_arrive_before_the_next_message() throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      EventFeed<ByteString> feed = feed(data);
      var presence = new Presence(InstantSource.system());
      var client = new SlowClient();
      Source.fromGraph(stream(feed, presence, new CompletableFuture<>()))
          .runWith(Sink.fromSubscriber(client), KIT.system());
      client.subscription.join().request(Long.MAX_VALUE);
      KIT.createTestProbe().awaitAssert(() -> assertThat(feed.waiting()).isOne());

      for (int i = 0; i < 2 * HeldNotices.BURST; i++) {
        presence.publish(typing("bob"));
      }
      presence.publish(typing("ann"));
      feed.onApplied(1, List.of(message("hello")));

      var received = new StringBuilder();
      while (received.indexOf("hello") < 0) {
        received.append(Objects.requireNonNull(client.received.poll(20, TimeUnit.SECONDS)));
      }
      assertThat(received.substring(0, received.indexOf("event: chat"))).contains("ann");
    }
  }

  private static EventFeed<ByteString> feed(DataFolder data) {
    return new EventFeed<>(
        new PublicHistory(data.chat().reader()),
        new EventFeed.Threads(Runnable::run, Runnable::run, Runnable::run, Runnable::run),
        EventFeed.Limits.DEFAULT,
        EventFrames::event);
  }

  private static ChatEvent message(String text) {
    return new ChatEvent(1, ChatEvent.Type.CHAT, "m", "ann", "general", Optional.of(text), 0);
  }

  private static Typing typing(String user) {
    return new Typing(
        user, Optional.of(Room.GENERAL), OptionalLong.empty(), List.of(), Optional.empty());
  }

  private static EventStream stream(
      EventFeed<ByteString> feed, Presence presence, CompletableFuture<Problem> end) {
    var node = Member.voter(new NodeId("node0"), "127.0.0.1:9100");
    var status =
        new RaftStatus(
            node.id(),
            RaftStatus.Role.LEADER,
            1,
            Optional.of(node),
            0,
            0,
            0,
            0,
            Membership.of(node),
            true,
            false,
            Optional.empty());
    var general = new Room(Room.GENERAL, 0, 0);
    var chat = new ChatView(0, 0, Map.of(Room.GENERAL, general), null);
    return new EventStream(
        new EventStream.Range(OptionalLong.of(0), OptionalLong.empty(), () -> 0),
        feed,
        new ClusterEvents(
            KIT.system(),
            () -> status,
            () -> false,
            () -> chat,
            () -> false,
            List::of,
            new ReconnectSpread(false, 1),
            Duration.ofHours(1)),
        new TypingEvents(presence, () -> chat),
        () -> CompletableFuture.failedFuture(new AssertionError("no snapshot was requested")),
        Duration.ofHours(1),
        new HeapBudget(new HeapBudget.Size(1 << 20, 0, 0)).loan(),
        new EventStream.Reader(
            StreamScope.all(OptionalLong.empty()),
            () -> Optional.ofNullable(end.getNow(null)),
            () -> () -> {}));
  }
}

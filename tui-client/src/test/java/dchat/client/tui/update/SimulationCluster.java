package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.model.Request;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** The cluster behind a {@link Simulation}. Node 0 leads, and the others may lag behind it. */
interface SimulationCluster {
  int NODES = 3;

  /** An event of the stream, and the log index after which the stream resumes. */
  record Numbered(long index, StreamEvent event) {}

  /** Sends a command as its user. */
  Outcome<Reply> send(Command command);

  /** Sends a call that changes something. */
  Outcome<Reply> change(String user, Call<Reply> call);

  /** Sends a request of the reader. Changes always go to the leader. */
  <T> Outcome<T> ask(int node, Request<T> request);

  /**
   * Returns the reader's events that a node has applied, followed by a heartbeat.
   *
   * @param after empty for a snapshot
   * @param also the rooms to include besides the joined ones
   */
  List<Numbered> events(int node, OptionalLong after, Set<ConversationId> also);

  /** Returns whether the reader's quiet hours silence the event at this index. */
  default boolean silences(long index) {
    return false;
  }

  /** Returns the ids of the reader's unread messages by their indexes, as far as they are known. */
  default Map<Long, String> unreadMessages() {
    return Map.of();
  }

  /** Sets the time of the next entries, if the cluster's clock is simulated. */
  default void setClock(Instant now) {}

  default boolean isErased(String account) {
    return false;
  }

  default boolean supports(Ingredient ingredient) {
    return true;
  }

  /** Lets a node apply the log up to an index, or up to its end. */
  void catchUp(int node, long index);

  /** Returns the reader's unread mentions. */
  default List<Activity.Item> unreadMentions(String reader) {
    Reply reply =
        ask(0, new Request.Api<>(AttentionCalls.activity(true, OptionalLong.empty())))
            .answer()
            .orElseThrow();
    return Activity.of(reply.body(), reader).items().stream()
        .filter(item -> item.cause() == Cause.MENTION)
        .toList();
  }
}

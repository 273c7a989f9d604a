package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.Room;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replicas that apply the same changes in the same order, each at its own pace. */
final class SimulatedCluster implements SimulationCluster {
  private final List<SimulatedNode> nodes;
  private final List<Function<SimulatedNode, Outcome<Reply>>> log = new ArrayList<>();

  private Instant now = TestClient.START;

  SimulatedCluster(String reader, boolean hasQuietHours) {
    nodes = Stream.generate(() -> new SimulatedNode(reader, hasQuietHours)).limit(NODES).toList();
  }

  private Outcome<Reply> commit(Function<SimulatedNode, Outcome<Reply>> entry) {
    Instant at = now;
    log.add(
        node -> {
          node.times.add(at.plusMillis(node.index()));
          return entry.apply(node);
        });
    return nodes.getFirst().apply(log.getLast());
  }

  void setStanding(String account, SimulatedNode.Standing standing) {
    commit(node -> node.setStanding(account, standing));
  }

  @Override
  public boolean isErased(String account) {
    return nodes.getFirst().standings.get(account) == SimulatedNode.Standing.ERASED;
  }

  @Override
  public void setClock(Instant time) {
    now = time;
  }

  @Override
  public Map<Long, String> unreadMessages() {
    SimulatedNode leader = nodes.getFirst();
    return leader.posts.values().stream()
        .filter(
            post ->
                post.conv.isReadable
                    && !post.text.isEmpty()
                    && !post.say.user().equals(leader.reader))
        .filter(
            post ->
                post.isInRoom()
                    ? post.conv.isJoined && post.index > post.conv.marker
                    : post.reachesFollower && post.index > post.root.orElseThrow().marker)
        .collect(Collectors.toMap(post -> post.index, post -> post.say.id()));
  }

  @Override
  public boolean silences(long index) {
    return nodes.getFirst().hasQuietHours
        && nodes.getFirst().entries.stream()
            .anyMatch(entry -> entry.index() == index && !entry.conv().breaksThrough());
  }

  @Override
  public Outcome<Reply> send(Command command) {
    return commit(node -> node.execute(command));
  }

  @Override
  public Outcome<Reply> change(String user, Call<Reply> call) {
    return commit(node -> node.change(user, call));
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> Outcome<T> ask(int number, Request<T> request) {
    SimulatedNode node = nodes.get(number);
    SimulatedAnswers answers = new SimulatedAnswers(node);
    Outcome<?> outcome =
        switch (request) {
          case Request.Api<?>(Call<?> call) when "GET".equals(call.method()) ->
              answers.get(call.path()).flatMap(call::read);
          case Request.Api<?>(Call<?> call) ->
              commit(leader -> leader.change(node.reader, call)).flatMap(call::read);
          case Request.Marker(Place place, long index, var conversationId) ->
              commit(leader -> leader.markRead(place, index, conversationId));
          case Request.Page(ConversationId id, Part part, var conversationId) ->
              node.isOther(id, conversationId)
                  ? new Outcome.Unavailable<>("another room")
                  : answers.page(id, part);
          case Request.Replies(ConversationId id, String root, Part part) ->
              answers.replies(id, root, part);
          case Request.OneRoom(ConversationId id) -> answers.room(id).map(Room::of);
          case Request.Message(MessageLink link) -> answers.message(link.index());
          case Request.Quoted(MessageLink link) -> answers.message(link.index());
          case Request.People _ -> new Outcome.Done<>(answers.people());
          case Request.Reach _ -> new Outcome.Done<>(Audience.NOBODY);
          case Request.Away _ -> new Outcome.Done<>(Audience.NOBODY);
          case Request.OwnEmail _ -> new Outcome.Rejected<>("not-found", "no mail");
          case Request.Saved _ -> new Outcome.Done<>(List.of());
          case Request.Search _ -> new Outcome.Done<>(new SearchResults(List.of()));
          default -> throw new IllegalArgumentException("not simulated: " + request);
        };
    return (Outcome<T>) outcome;
  }

  @Override
  public List<Numbered> events(int node, OptionalLong after, Set<ConversationId> also) {
    return new SimulatedAnswers(nodes.get(node)).events(after, also);
  }

  @Override
  public void catchUp(int number, long index) {
    SimulatedNode node = nodes.get(number);
    while (node.index() < Math.min(index, log.size())) {
      node.apply(log.get((int) node.index()));
    }
  }

  @Override
  public List<Activity.Item> unreadMentions(String reader) {
    SimulatedAnswers leader = new SimulatedAnswers(nodes.getFirst());
    return leader.node().posts.values().stream()
        .filter(post -> post.isUnreadItem() && "mention".equals(post.cause))
        .map(post -> new Activity.Item(post.item, Cause.MENTION, false, leader.stored(post)))
        .toList();
  }
}

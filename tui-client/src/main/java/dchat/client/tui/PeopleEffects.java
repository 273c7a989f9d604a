package dchat.client.tui;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.text.Loss;
import dchat.client.text.PeopleText;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.tui.model.Restriction;
import dchat.client.unicode.Sanitizer;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends requests about accounts, rules and moderation, and shows the answers. */
final class PeopleEffects {
  private static final Duration BUDGET = Duration.ofSeconds(15);

  private final ClusterClient client;
  private final Consumer<Msg> post;

  PeopleEffects(ClusterClient client, Consumer<Msg> post) {
    this.client = client;
    this.post = post;
  }

  void ask(PeopleRequest request) {
    answer(request)
        .ifPresent(
            body ->
                new PeopleText(ZoneId.systemDefault())
                    .lines(body, request.done())
                    .forEach(line -> tell(line, false)));
  }

  /** Says what a change takes away from people. If it is nothing, sends the change. */
  void weigh(PeopleRequest preview, Loss loss, PeopleRequest change) {
    Optional<JsonNode> answer = answer(preview);
    if (answer.isEmpty()) {
      return;
    }
    List<String> lost = new ArrayList<>(loss.in(answer.get(), ZoneId.systemDefault()));
    lost.addAll(change.exposes());
    if (lost.isEmpty()) {
      ask(change);
    } else {
      lost.forEach(line -> tell(line, false));
      post.accept(new Msg.Weighed(change));
    }
  }

  /** Says what a change takes away from people, if a node tells. The question is open already. */
  void count(PeopleRequest preview, Loss loss) {
    if (send(preview) instanceof Outcome.Done found) {
      loss.in(found.body(), ZoneId.systemDefault()).forEach(line -> tell(line, false));
    }
  }

  /**
   * Restores a room. Owners of the chat make private rooms public in this way, so they are asked.
   */
  void restore(String room, Optional<Long> id) {
    Optional<JsonNode> answer = answer(PeopleRequest.deletedRooms());
    if (answer.isEmpty()) {
      return;
    }
    PeopleRequest change = PeopleRequest.restoreRoom(room, id);
    Optional<JsonNode> meant =
        answer
            .get()
            .path("rooms")
            .valueStream()
            .filter(
                one ->
                    id.isPresent()
                        ? one.path("id").asLong() == id.get()
                        : one.path("name").asText().equals(room))
            .findFirst();
    if (meant.filter(one -> one.path("private").asBoolean()).isPresent()) {
      tell(
          "this room is private, and becomes public; what was written while it was private stays"
              + " with its members",
          false);
      post.accept(new Msg.Weighed(change));
    } else {
      ask(change);
    }
  }

  /** Lifts all restrictions of somebody, whichever client made them. */
  void lift(Restriction lifted) {
    Optional<JsonNode> answer = answer(PeopleRequest.restrictions());
    if (answer.isEmpty()) {
      return;
    }
    List<String> ids = new ArrayList<>();
    for (JsonNode present : answer.get().path("restrictions")) {
      if (lifted.concerns(present)) {
        ids.add(present.path("id").asText());
      }
    }
    if (ids.isEmpty()) {
      tell(lifted.nothingToLift(), true);
    } else if (ids.stream().allMatch(id -> answer(PeopleRequest.lift(id)).isPresent())) {
      tell(lifted.lifted(), false);
    }
  }

  /** Returns the answer, or shows why there is none. */
  private Optional<JsonNode> answer(PeopleRequest request) {
    return switch (send(request)) {
      case Outcome.Done(JsonNode body, boolean replayed) -> Optional.of(body);
      case Outcome.Rejected(String code, String detail) -> refuse(detail);
      case Outcome.Unknown(String detail) ->
          refuse("it isn't known whether this took effect: " + detail);
      case Outcome.NoLeader(String detail) -> refuse("nothing was changed: " + detail);
    };
  }

  private Outcome send(PeopleRequest request) {
    return client.request(request.method(), request.path(), request.body(), BUDGET, progress -> {});
  }

  private Optional<JsonNode> refuse(String reason) {
    tell(reason, true);
    return Optional.empty();
  }

  private void tell(String line, boolean isError) {
    post.accept(new Msg.Told(Sanitizer.line(line), isError));
  }
}

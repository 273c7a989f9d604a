package dchat.acme;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.service.PeerCalls;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The answers to the HTTP challenges of all members, because the CA asks whichever node the common
 * name leads it to. They are sent ahead, so that strangers' requests cause no calls between nodes.
 * Thread-safe.
 */
final class Challenges {
  static final String PATH = "/.well-known/acme-challenge/";

  private static final String TOPIC = "acme";
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  /** Each member needs three at a time. */
  private static final int KEPT = 128;

  private final PeerCalls peers;
  private final LinkedHashMap<String, String> answers = new LinkedHashMap<>();

  Challenges(PeerCalls peers) {
    this.peers = peers;
    peers.serve(
        TOPIC,
        challenge -> {
          keep(challenge.path("token").asText(), challenge.path("answer").asText());
          return CompletableFuture.completedFuture(JsonNodeFactory.instance.objectNode());
        });
  }

  /** Blocks until the members that respond have the answer. */
  void publish(String token, String answer) {
    keep(token, answer);
    ObjectNode challenge =
        JsonNodeFactory.instance.objectNode().put("token", token).put("answer", answer);
    peers.reachable().stream()
        .map(member -> peers.call(member, TOPIC, challenge, CALL_TIMEOUT))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private synchronized void keep(String token, String answer) {
    answers.putLast(token, answer);
    if (answers.size() > KEPT) {
      answers.pollFirstEntry();
    }
  }

  synchronized Optional<String> answer(String token) {
    return Optional.ofNullable(answers.get(token));
  }
}

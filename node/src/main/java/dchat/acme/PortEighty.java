package dchat.acme;

import dchat.http.HttpListener;
import dchat.service.HostLookup;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Answers challenges on port 80 and redirects everything else to the chat. Also tries what the CA
 * will do, to name a wrong record or a closed port. Its methods block, and need one caller at a
 * time.
 */
final class PortEighty {
  private static final int PORT = 80;
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final int MAX_ANSWER_BYTES = 2_048;

  private final ActorSystem<?> system;
  private final String bindHost;
  private final String publicUrl;
  private final Challenges challenges;
  private final String ownToken = UUID.randomUUID().toString();
  private final String ownAnswer = UUID.randomUUID().toString();
  private boolean listens;

  PortEighty(ActorSystem<?> system, String bindHost, String publicUrl, Challenges challenges) {
    this.system = system;
    this.bindHost = bindHost;
    this.publicUrl = publicUrl;
    this.challenges = challenges;
  }

  /** Listens unless it does already, and returns why it can't. The chat works without this port. */
  Optional<String> listen() {
    try {
      if (!listens) {
        HttpListener.bindPlain(system, bindHost, PORT, this::answer).toCompletableFuture().join();
        listens = true;
      }
      return Optional.empty();
    } catch (CompletionException e) {
      return Optional.of("it can't listen on port 80: " + e.getCause().getMessage() + ".");
    }
  }

  private HttpResponse answer(HttpRequest request) {
    request.discardEntityBytes(system);
    String path = request.getUri().getPathString();
    if (path.startsWith(Challenges.PATH)) {
      return challenges
          .answer(path.substring(Challenges.PATH.length()))
          .map(text -> HttpResponse.create().withEntity(text))
          .orElseGet(() -> HttpResponse.create().withStatus(StatusCodes.NOT_FOUND));
    }
    String query = request.getUri().rawQueryString().map(text -> "?" + text).orElse("");
    return HttpResponse.create()
        .withStatus(StatusCodes.PERMANENT_REDIRECT)
        .addHeader(RawHeader.create("Location", publicUrl + path + query));
  }

  /** Returns what would make a validation fail, as far as this node can see. */
  List<String> obstacles(List<String> names, HostLookup dns) {
    challenges.publish(ownToken, ownAnswer);
    List<String> found = new ArrayList<>();
    for (String name : names) {
      List<InetAddress> addresses = dns.addresses(name);
      if (addresses.isEmpty()) {
        found.add(name + " has no DNS record.");
      }
      for (InetAddress address : addresses) {
        obstacle(name, address)
            .map(why -> "%s leads to %s, %s.".formatted(name, address.getHostAddress(), why))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /** Java's HTTP client can't ask one address of a name. */
  private Optional<String> obstacle(String name, InetAddress address) {
    String request =
        "GET %s%s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
            .formatted(Challenges.PATH, ownToken, name);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, PORT), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      InputStream answer = socket.getInputStream();
      return new String(answer.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.US_ASCII)
              .contains(ownAnswer)
          ? Optional.empty()
          : Optional.of("whose port 80 isn't served by a member of this cluster");
    } catch (IOException e) {
      return Optional.of("which doesn't answer on port 80");
    }
  }
}

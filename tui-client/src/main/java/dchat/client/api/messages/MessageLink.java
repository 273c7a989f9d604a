package dchat.client.api.messages;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Addresses;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The link to a message, which also opens it in a browser.
 *
 * @param base the URL of the browser client; empty if only the index is known
 */
public record MessageLink(Optional<URI> base, long index) {
  private static final Pattern LINK = Pattern.compile("(?:(\\S+)#/message/)?(\\d{1,18})");
  private static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.1");

  /** Returns the link to a message of this client's cluster. */
  public static MessageLink of(ClusterClient client, long index) {
    URI base = client.settings().publicAddress().orElse(client.nodes().getFirst());
    return new MessageLink(Optional.of(Addresses.origin(base)), index);
  }

  /** Parses a link or an index. Returns empty for anything else. */
  public static Optional<MessageLink> parse(String text) {
    Matcher link = LINK.matcher(text);
    if (!link.matches()) {
      return Optional.empty();
    }
    long index = Long.parseLong(link.group(2));
    return link.group(1) == null
        ? Optional.of(new MessageLink(Optional.empty(), index))
        : Addresses.parse(link.group(1))
            .map(base -> new MessageLink(Optional.of(Addresses.origin(base)), index));
  }

  /** Returns whether it may belong to another cluster, where its index means another message. */
  public boolean isForeignTo(ClusterClient client) {
    return base.filter(url -> spellings(url).noneMatch(client.transport().addresses::knows))
        .isPresent();
  }

  /** People open this machine in a browser under either name. */
  private static Stream<URI> spellings(URI url) {
    return THIS_MACHINE.contains(url.getHost())
        ? THIS_MACHINE.stream().map(host -> URI.create(url.toString().replace(url.getHost(), host)))
        : Stream.of(url);
  }

  @Override
  public String toString() {
    return base.map(url -> url + "/#/message/").orElse("") + index;
  }
}

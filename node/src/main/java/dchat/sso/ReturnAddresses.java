package dchat.sso;

import dchat.http.api.Context;
import dchat.http.api.HttpSettings;
import dchat.net.Subnet;
import dchat.raft.cluster.RaftStatus;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Decides where the provider may send a person back to. A client only chooses among the origins
 * that the settings and the members name. Wildcards don't count, and neither does {@code Host}.
 */
final class ReturnAddresses {
  private static final String PATH = "/sign-in";
  private static final Pattern ORIGIN =
      Pattern.compile("https?://([a-z0-9.-]{1,253}|\\[[0-9a-f:.]{2,45}])(:[0-9]{1,5})?");

  private final Context context;
  private final HttpSettings settings;
  private final Supplier<RaftStatus> status;

  ReturnAddresses(Context context) {
    this.context = context;
    settings = context.settings();
    status = context.services().consensus()::status;
  }

  /** Returns the redirect URI for a page of this origin, or empty if it isn't the chat's. */
  Optional<URI> of(String origin) {
    return parsed(origin).filter(this::isOwn).map(own -> URI.create(own + PATH));
  }

  /** Returns the members' URLs that the page's Content-Security-Policy shows to anybody. */
  List<String> reachableNodes() {
    return context.urlsForPages();
  }

  private boolean isOwn(URI origin) {
    List<URI> members =
        status.get().membership().members().stream()
            .flatMap(member -> member.clientUrl().flatMap(ReturnAddresses::parsed).stream())
            .toList();
    return settings.allowedHosts().contains(origin.getHost())
        || context.services().names().origins().contains(origin.toString())
        || members.stream().anyMatch(member -> isSame(member, origin))
        || settings
            .publicHost()
            .flatMap(host -> parsed(settings.publicScheme() + "://" + host))
            .filter(known -> isSame(known, origin))
            .isPresent();
  }

  private static boolean isSame(URI known, URI origin) {
    return known.getScheme().equals(origin.getScheme())
        && port(known) == port(origin)
        && (known.getHost().equals(origin.getHost())
            || Subnet.isLoopback(known.getHost()) && Subnet.isLoopback(origin.getHost()));
  }

  private static int port(URI url) {
    if (url.getPort() >= 0) {
      return url.getPort();
    }
    return url.getScheme().equals("https") ? 443 : 80;
  }

  private static Optional<URI> parsed(String origin) {
    try {
      return Optional.of(origin.toLowerCase(Locale.ROOT))
          .filter(ORIGIN.asMatchPredicate())
          .map(URI::create)
          .filter(url -> url.getHost() != null);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}

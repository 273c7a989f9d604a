package dchat.push;

import dchat.http.api.HttpSettings;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address at which push services can reach the chat's operators (RFC 8292, section 2.1). Apple
 * refuses notifications if its domain can't exist on the Internet.
 */
final class SenderContact {
  private static final Logger LOG = LoggerFactory.getLogger(SenderContact.class);
  private static final String NOBODY = "mailto:nobody@dchat.invalid";

  private static final Pattern DOMAIN = Pattern.compile("[a-z0-9.-]+\\.[a-z][a-z0-9-]+");
  private static final Pattern PRIVATE_DOMAIN =
      Pattern.compile(
          ".*\\.(arpa|corp|example|home|internal|invalid|lan|local|localdomain|localhost|svc|test)");

  private final HttpSettings settings;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  SenderContact(HttpSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the configured address, or one with the chat's public name. Warns once if there is
   * neither.
   *
   * @param clientUrl this node's
   */
  String address(Optional<String> clientUrl) {
    return settings
        .pushContact()
        .or(() -> publicName(clientUrl).map(name -> "https://" + name))
        .orElseGet(() -> placeholder(clientUrl));
  }

  private Optional<String> publicName(Optional<String> clientUrl) {
    // Behind a proxy, only allowed-hosts may have the name.
    return Stream.of(
            settings.publicHost().stream(), clientUrl.stream(), settings.allowedHosts().stream())
        .flatMap(Function.identity())
        .map(place -> place.toLowerCase(Locale.ROOT).replaceAll("^https?://|^\\.|[:/].*", ""))
        .filter(DOMAIN.asMatchPredicate())
        .filter(PRIVATE_DOMAIN.asMatchPredicate().negate())
        .findFirst();
  }

  private String placeholder(Optional<String> clientUrl) {
    if (!hasWarned.getAndSet(true)) {
      LOG.warn(
          "The chat has no public name, so Apple's push service may refuse its notifications. Set"
              + " dchat.http.push.contact to mailto: and your email address on all nodes.");
    }
    return clientUrl.filter(url -> url.startsWith("https:")).orElse(NOBODY);
  }
}

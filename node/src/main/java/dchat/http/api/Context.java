package dchat.http.api;

import dchat.service.Services;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Everything that endpoints need.
 *
 * @param blocking runs queries
 */
public record Context(
    Api api,
    Proposals proposals,
    Redirects redirects,
    Consistency consistency,
    HttpSettings settings,
    Services services,
    AddressBans bans,
    Executor blocking) {

  public Context(
      Api api, HttpSettings settings, Services services, AddressBans bans, Executor blocking) {
    var redirects = new Redirects(settings, services.consensus());
    this(
        api,
        new Proposals(services, settings, redirects, blocking),
        redirects,
        new Consistency(services.consensus(), services.chat()),
        settings,
        services,
        bans,
        blocking);
  }

  /**
   * Returns the members' URLs that a page may use. With a public host, browsers may be unable to
   * reach their own addresses, and trying would make them ask the user for permission.
   */
  public List<String> urlsForPages() {
    return settings.publicHost().isPresent()
        ? services.names().urls()
        : services.consensus().status().membership().members().stream()
            .flatMap(member -> member.clientUrl().stream())
            .toList();
  }
}

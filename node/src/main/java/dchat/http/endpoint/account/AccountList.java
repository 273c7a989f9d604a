package dchat.http.endpoint.account;

import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Page;
import dchat.chat.account.Account;
import dchat.chat.account.HoldingQueries;
import dchat.chat.account.Session;
import dchat.chat.account.TwoFactorQueries;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import dchat.http.api.Authority;
import dchat.http.endpoint.moderation.RestrictionEndpoints;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.service.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All accounts in the order of their names, with role and last use. Moderators also see bans and
 * mutes.
 */
final class AccountList {
  private static final int MAX_ACCOUNTS = 500;

  private final Services services;

  AccountList(Services services) {
    this.services = services;
  }

  /** Members see their colleagues, unless any stranger can become a member. */
  boolean isShownTo(Role role) {
    return role.includes(Role.MODERATOR)
        || role == Role.MEMBER && !services.policy().isRegistrationOpen();
  }

  /**
   * Returns a page. The parameters are {@code after}, the last name of the previous one, which may
   * be gone by now, and {@code role}. Blocks on the disk.
   *
   * @param found the accounts to list, in the order of their names
   */
  ObjectNode page(Authority reader, Stream<Account> found, QueryParameters parameters, long limit) {
    Moderation moderation = services.moderation();
    String after = Account.key(parameters.text("after").orElse(""));
    Optional<Role> wanted = parameters.text("role").map(AccountList::role);
    int max = (int) Math.min(limit, MAX_ACCOUNTS);
    Page<Account> page =
        Page.of(
            found
                .filter(account -> Account.key(account.name()).compareTo(after) > 0)
                .filter(account -> wanted.stream().allMatch(moderation.role(account.id())::equals))
                .limit(max + 1L)
                .toList(),
            max);
    Map<Long, List<Restriction>> restrictions =
        RestrictionEndpoints.shownTo(reader, services)
            .filter(restriction -> restriction.subject().type() == Subject.Type.ACCOUNT)
            .collect(groupingBy(restriction -> restriction.subject().account()));
    Set<Long> connected = services.presence().connected();
    Set<Long> withSecondFactor =
        reader.role(moderation) == Role.OWNER
            ? new TwoFactorQueries(services.history()).accounts()
            : Set.of();
    Map<Long, Boolean> bots = new HoldingQueries(services.history()).bots();

    ObjectNode body = Json.object();
    ArrayNode names = body.putArray("names");
    ArrayNode accounts = body.putArray("accounts");
    for (Account account : page.items()) {
      names.add(account.name());
      ObjectNode json = accounts.addObject();
      json.put("name", account.name());
      account.displayName().ifPresent(name -> json.put("displayName", name));
      json.put("role", moderation.role(account.id()).code());
      if (moderation.isDeactivated(account.id())) {
        json.put("deactivated", true);
      }
      if (moderation.isLimited(account.id())) {
        json.put("limited", true);
      }
      if (bots.containsKey(account.id())) {
        json.put("bot", bots.get(account.id()) ? "stopped" : "active");
      }
      if (withSecondFactor.contains(account.id())) {
        json.put("twoFactor", true);
      }
      json.put("createdAt", Json.time(account.createdAtMillis()));
      json.put("online", connected.contains(account.id()));
      if (connected.contains(account.id()) && services.isIdle(account.id())) {
        json.put("idle", true);
      }
      OptionalLong used = account.sessions().stream().mapToLong(Session::usedAtMillis).max();
      json.put("lastUsed", used.isPresent() ? Json.time(used.getAsLong()) : null);
      ArrayNode restricted = json.putArray("restrictions");
      restrictions
          .getOrDefault(account.id(), List.of())
          .forEach(restriction -> RestrictionEndpoints.write(restricted.addObject(), restriction));
    }
    return body.put("next", page.more() && max > 0 ? page.items().getLast().name() : null);
  }

  private static Role role(String code) {
    return Role.ofCode(code)
        .orElseThrow(
            () -> QueryParameters.invalid("role", "role must be member, bot, moderator or owner."));
  }
}

package dchat.chat.moderation;

import dchat.chat.account.Account;
import dchat.chat.command.Policy;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.webhook.Hook;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Policy, roles, restrictions, webhooks and the names of groups as of one applied index. Immutable.
 *
 * @param founded the policy, once the log contains one. Until then, everything works as in the
 *     version without roles
 * @param roles the roles of moderators and owners, by account
 * @param restrictions all restrictions by id, including expired ones
 * @param hooks by {@link Hook#key}
 * @param groups in lower case
 * @param deactivated the accounts that can't sign in until an owner reactivates them
 */
public record Moderation(
    Optional<Policy> founded,
    Map<Long, Role> roles,
    Map<String, Restriction> restrictions,
    Map<String, Hook> hooks,
    Set<String> groups,
    Set<Long> deactivated,
    LimitedAccounts limited) {
  static final Moderation NONE = new Moderation(Optional.empty(), Map.of(), Map.of());

  /** Creates one without webhooks, groups and deactivated accounts. */
  public Moderation(
      Optional<Policy> founded, Map<Long, Role> roles, Map<String, Restriction> restrictions) {
    this(founded, roles, restrictions, Map.of(), Set.of(), Set.of(), LimitedAccounts.NONE);
  }

  public Moderation {
    roles = Map.copyOf(roles);
    restrictions = Map.copyOf(restrictions);
    hooks = Map.copyOf(hooks);
    groups = Set.copyOf(groups);
    deactivated = Set.copyOf(deactivated);
  }

  /** Returns the webhook with this name, ignoring case. */
  public Optional<Hook> hook(String name) {
    return Optional.ofNullable(hooks.get(Account.key(name)));
  }

  /** Returns the webhooks whose messages page this group. */
  public List<Hook> hooksPaging(String group) {
    return hooks.values().stream().filter(hook -> hook.alarm().pages().equals(group)).toList();
  }

  public Policy policy() {
    return founded.orElse(Policy.BEFORE);
  }

  public boolean isDeactivated(long account) {
    return deactivated.contains(account);
  }

  public boolean isLimited(long account) {
    return limited.ids().contains(account);
  }

  /** Returns whether an account is banned from the whole chat. */
  public boolean isBanned(long account, long atMillis) {
    return ban(subject -> subject.account() == account, Optional.empty(), atMillis).isPresent();
  }

  /** Returns the {@link #restriction} if it is a ban. */
  public Optional<Restriction> ban(
      Predicate<Restriction.Subject> subject, Optional<String> room, long atMillis) {
    return restriction(subject, room, atMillis).filter(one -> one.kind() == Restriction.Kind.BAN);
  }

  public Role role(long account) {
    return roles.getOrDefault(account, Role.MEMBER);
  }

  /** Returns a restriction that applies everywhere and at this time, a ban before a mute. */
  public Optional<Restriction> restriction(
      Predicate<Restriction.Subject> subject, Optional<String> room, long atMillis) {
    if (restrictions.isEmpty()) {
      return Optional.empty();
    }
    return restrictions.values().stream()
        .filter(r -> r.appliesAt(atMillis) && subject.test(r.subject()))
        .filter(r -> r.room().isEmpty() || r.room().equals(room))
        .min(Comparator.comparing(Restriction::kind).thenComparing(Restriction::id));
  }

  Moderation with(Policy policy) {
    return new Moderation(
        Optional.of(policy), roles, restrictions, hooks, groups, deactivated, limited);
  }

  public Moderation with(long account, Role role) {
    Map<Long, Role> changed = new HashMap<>(roles);
    if (role == Role.MEMBER) {
      changed.remove(account);
    } else {
      changed.put(account, role);
    }
    return new Moderation(founded, changed, restrictions, hooks, groups, deactivated, limited);
  }

  Moderation with(Restriction restriction) {
    Map<String, Restriction> changed = new HashMap<>(restrictions);
    changed.put(restriction.id(), restriction);
    return new Moderation(founded, roles, changed, hooks, groups, deactivated, limited);
  }

  public Moderation without(Predicate<Restriction> lifted) {
    Map<String, Restriction> changed = new HashMap<>(restrictions);
    changed.values().removeIf(lifted);
    return new Moderation(founded, roles, changed, hooks, groups, deactivated, limited);
  }

  public Moderation withGroups(Set<String> names) {
    return new Moderation(founded, roles, restrictions, hooks, names, deactivated, limited);
  }

  public Moderation withDeactivated(Set<Long> accounts) {
    return new Moderation(founded, roles, restrictions, hooks, groups, accounts, limited);
  }

  public Moderation with(LimitedAccounts accounts) {
    return new Moderation(founded, roles, restrictions, hooks, groups, deactivated, accounts);
  }

  public Moderation with(Hook hook) {
    Map<String, Hook> changed = new HashMap<>(hooks);
    changed.put(hook.key(), hook);
    return new Moderation(founded, roles, restrictions, changed, groups, deactivated, limited);
  }

  public Moderation without(Hook hook) {
    Map<String, Hook> changed = new HashMap<>(hooks);
    changed.remove(hook.key());
    return new Moderation(founded, roles, restrictions, changed, groups, deactivated, limited);
  }

  /** Returns whether an account may have an ordinary password. See also {@code PasswordUse}. */
  public boolean mayUsePassword(long account) {
    return policy().allowsPasswords(role(account), isLimited(account));
  }

  /** Returns whether the policy demands a second factor beside an account's password. */
  public boolean needsSecondFactor(long account) {
    return policy().demandsSecondFactor(role(account));
  }
}

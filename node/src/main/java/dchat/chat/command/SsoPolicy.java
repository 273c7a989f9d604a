package dchat.chat.command;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of the {@link Policy} that says who single sign-on admits, and what groups give. */
public final class SsoPolicy {
  /** The setting that lists the provider's groups whose members get and keep an account. */
  public static final String ADMIT_GROUPS = "sso.admit-groups";

  /** The setting that lets verified addresses get e-mail. Only new chats begin with it on. */
  public static final String EMAIL = "sso.email";

  static final String PREFIX = "sso.";
  static final String NAME = "sso.name";
  static final String ADMIT_DOMAINS = "sso.admit-domains";
  static final String PASSWORDS = "sso.passwords";
  static final String OWNERS = "sso.owners";
  static final String MODERATORS = "sso.moderators";
  static final String GROUPS = "sso.groups";
  static final String GROUPS_CLAIM = "sso.groups-claim";
  static final String SCOPES = "sso.scopes";
  static final String NONE = "none";

  private static final String VISIBLE = "[^\\p{Cc}\\p{Cs}\\u2028\\u2029]";
  private static final String GROUP = "[" + VISIBLE + "&&[^, ]][" + VISIBLE + "&&[^,]]*+";

  static final String LINE_SYNTAX = "(?! )" + VISIBLE + "{1,64}";
  static final String CLAIM_SYNTAX = "[!-~]{1,200}";
  static final String DOMAINS_SYNTAX = listOf("@?[A-Za-z0-9-]++(?:\\.[A-Za-z0-9-]++)++");
  static final String GROUPS_SYNTAX = listOf(GROUP);
  static final String PAIRS_SYNTAX = listOf("@?[A-Za-z0-9_.-]{1,32}+ *+= *+" + GROUP);
  static final String SCOPES_SYNTAX = "(?! )[ -~&&[^\"\\\\]]{1,500}";

  private final Map<String, String> values;

  SsoPolicy(Map<String, String> values) {
    this.values = values;
  }

  private static String listOf(String item) {
    return NONE + "|(?=.{1,2000}$) *+" + item + "(?: *+, *+" + item + ")*+ *+";
  }

  /** Returns whether this is the name of one of these settings. Their values are never numbers. */
  public static boolean has(String key) {
    return key.startsWith(PREFIX);
  }

  /** Returns what clients call the provider. */
  public String name() {
    return values.get(NAME);
  }

  /** Returns whether an address that the provider has verified gets e-mail. */
  public boolean usesEmail() {
    return values.get(EMAIL).equals("use");
  }

  /** Returns the claim that lists a person's groups. */
  public String groupsClaim() {
    return values.get(GROUPS_CLAIM);
  }

  /** Returns the scopes to ask for besides the usual ones. */
  public List<String> scopes() {
    return list(SCOPES).flatMap(scopes -> Stream.of(scopes.split(" +"))).toList();
  }

  /** Returns whether a newcomer with this verified domain and these groups gets an account. */
  public boolean admits(Optional<String> domain, Collection<String> groups) {
    return admitsByGroup(groups)
        || domain.isPresent()
            && list(ADMIT_DOMAINS).map(SsoPolicy::plain).anyMatch(domain.get()::equals);
  }

  /** Returns whether one of these groups of the provider is admitted. */
  public boolean admitsByGroup(Collection<String> groups) {
    return list(ADMIT_GROUPS).anyMatch(groups::contains);
  }

  /** Returns whether any domain or group is admitted. */
  public boolean admitsWithoutInvitation() {
    return hasAdmitGroups() || hasAdmitDomains();
  }

  /** Returns whether any domain is admitted. */
  public boolean hasAdmitDomains() {
    return list(ADMIT_DOMAINS).findAny().isPresent();
  }

  /** Returns whether any group is admitted. */
  public boolean hasAdmitGroups() {
    return list(ADMIT_GROUPS).findAny().isPresent();
  }

  /**
   * Returns whether people may lose their access when {@code next} replaces this policy. Without
   * any admitted group nobody does, so the first group can shut people out as a removal can.
   */
  public boolean admitsMoreGroupsThan(SsoPolicy next) {
    return next.hasAdmitGroups() && (!hasAdmitGroups() || !groupsMissingIn(next).isEmpty());
  }

  /** Returns the admitted groups that {@code next} doesn't admit. */
  public List<String> groupsMissingIn(SsoPolicy next) {
    return list(ADMIT_GROUPS).filter(group -> !next.admitsByGroup(List.of(group))).toList();
  }

  /** Returns whether people with a link may have a password, for when the provider is down. */
  public boolean allowsPasswords() {
    return values.get(PASSWORDS).equals("allow");
  }

  /** Returns the highest role that these groups of the provider give. */
  public Role role(Collection<String> groups) {
    if (list(OWNERS).anyMatch(groups::contains)) {
      return Role.OWNER;
    }
    return list(MODERATORS).anyMatch(groups::contains) ? Role.MODERATOR : Role.MEMBER;
  }

  /** Returns the chat's groups that these groups of the provider fill. */
  public SortedSet<String> chatGroups(Collection<String> groups) {
    return pairs()
        .filter(pair -> groups.contains(pair.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the provider's groups that have any effect. */
  public Set<String> namedGroups() {
    return Stream.concat(
            Stream.of(ADMIT_GROUPS, OWNERS, MODERATORS).flatMap(this::list),
            pairs().map(Map.Entry::getValue))
        .collect(Collectors.toUnmodifiableSet());
  }

  private Stream<Map.Entry<String, String>> pairs() {
    return list(GROUPS)
        .map(pair -> pair.split("=", 2))
        .map(pair -> Map.entry(plain(pair[0].trim()), pair[1].trim()));
  }

  private Stream<String> list(String key) {
    String value = values.get(key);
    return value.equals(NONE)
        ? Stream.empty()
        : Stream.of(value.split(",")).map(String::trim).filter(item -> !item.isEmpty());
  }

  private static String plain(String name) {
    return name.replace("@", "").toLowerCase(Locale.ROOT);
  }
}

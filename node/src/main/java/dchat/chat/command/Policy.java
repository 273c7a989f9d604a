package dchat.chat.command;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The settings that apply to the whole chat. They are part of the replicated state, so nodes can
 * never disagree about who may enter.
 *
 * @param values the value of every setting by name, as text
 */
public record Policy(Map<String, String> values) {
  /** Nothing is erased because of its age. */
  public static final String FOREVER = "forever";

  /** The setting that decides who may use a password. Version 0.3.0 lacks it. */
  public static final String PASSWORDS = "passwords";

  /** The setting that decides who is in a new public room. Version 0.3.0 lacks it. */
  static final String NEW_ROOMS = "new-rooms";

  /** The setting that decides who must have a second factor. Version 0.4.0 lacks it. */
  static final String TWO_FACTOR = "two-factor";

  /** The prefix of the settings for limited accounts. Version 0.7.0 lacks them. */
  private static final String LIMITED = "limited.";

  private static final String UNLIMITED = "unlimited";
  private static final String DAYS = "[1-9][0-9]{0,4}d";
  private static final String LIST = ", separated by commas, in at most 2,000 characters";
  private static final String GROUPS = "none, or groups of the provider" + LIST;

  private enum Setting {
    GUESTS("guests", "allow", "allow|read-only|deny", "allow, read-only or deny"),
    REGISTRATION("registration", "open", "open|invite|closed", "open, invite or closed"),
    SESSIONS("sessions", "many", "many|one", "many or one"),
    PASSWORD_USERS(PASSWORDS, "everybody", "everybody|owners", "everybody or owners"),
    SECOND_FACTOR(
        TWO_FACTOR, "optional", "optional|owners|everybody", "optional, owners or everybody"),
    CREATORS(
        "rooms.create", "guests", "guests|members|moderators", "guests, members or moderators"),
    MAX_ROOMS("rooms.max", "1000", "[1-9][0-9]{0,6}", "a positive number"),
    MAX_PER_PERSON("rooms.max-per-person", "50", "[1-9][0-9]{0,6}", "a positive number"),
    KEEP_DELETED("rooms.keep-deleted", "30d", DAYS, "a number of days such as 30d"),
    RETENTION(
        "retention", FOREVER, FOREVER + "|" + DAYS, "forever or a number of days such as 30d"),
    FILES_FROM(
        "files.from", "members", "members|moderators|nobody", "members, moderators or nobody"),
    MAX_FILE("files.max-mib", "25", "[1-9][0-9]{0,3}", "a number of MiB from 1 to 9999"),
    FILES_PER_DAY("files.mib-per-day", "500", "[1-9][0-9]{0,6}", "a positive number of MiB"),
    ALL_FILES(
        "files.total-mib",
        UNLIMITED,
        UNLIMITED + "|[1-9][0-9]{0,8}",
        "unlimited or a positive number of MiB"),
    KEEP_FILES(
        "files.keep", FOREVER, FOREVER + "|" + DAYS, "forever or a number of days such as 30d"),
    SSO_NAME(SsoPolicy.NAME, "single sign-on", SsoPolicy.LINE_SYNTAX, "1 to 64 characters"),
    SSO_DOMAINS(
        SsoPolicy.ADMIT_DOMAINS,
        SsoPolicy.NONE,
        SsoPolicy.DOMAINS_SYNTAX,
        "none, or domains such as example.org" + LIST),
    SSO_ADMITTED(SsoPolicy.ADMIT_GROUPS, SsoPolicy.NONE, SsoPolicy.GROUPS_SYNTAX, GROUPS),
    SSO_OWNERS(SsoPolicy.OWNERS, SsoPolicy.NONE, SsoPolicy.GROUPS_SYNTAX, GROUPS),
    SSO_MODERATORS(SsoPolicy.MODERATORS, SsoPolicy.NONE, SsoPolicy.GROUPS_SYNTAX, GROUPS),
    SSO_GROUPS(
        SsoPolicy.GROUPS,
        SsoPolicy.NONE,
        SsoPolicy.PAIRS_SYNTAX,
        "none, or pairs of a group here and one of the provider such as oncall=sre" + LIST),
    SSO_CLAIM(SsoPolicy.GROUPS_CLAIM, "groups", SsoPolicy.CLAIM_SYNTAX, "the name of a claim"),
    SSO_SCOPES(SsoPolicy.SCOPES, SsoPolicy.NONE, SsoPolicy.SCOPES_SYNTAX, "none, or scopes"),
    SSO_PASSWORDS(SsoPolicy.PASSWORDS, "deny", "deny|allow", "deny or allow"),
    SSO_EMAIL(SsoPolicy.EMAIL, "ignore", "use|ignore", "use or ignore"),
    PUSH("push", "texts", "texts|names|off", "texts, names or off"),
    AUDIENCE(NEW_ROOMS, "everybody", "everybody|directory", "everybody or directory"),
    LIMITED_ADD(LIMITED + "add", "members", "members|moderators", "members or moderators"),
    LIMITED_PASSWORDS(
        LIMITED + "passwords", "as-members", "as-members|allow", "as-members or allow");

    /** Returns whether the setting came after the first format with a policy. */
    private static boolean isLater(String key) {
      return key.startsWith("files.")
          || key.startsWith(LIMITED)
          || SsoPolicy.has(key)
          || key.equals(PASSWORDS)
          || key.equals(TWO_FACTOR)
          || key.equals(PUSH.key)
          || key.equals(NEW_ROOMS);
    }

    private final String key;
    private final String first;
    private final String syntax;
    private final String description;

    Setting(String key, String first, String syntax, String description) {
      this.key = key;
      this.first = first;
      this.syntax = syntax;
      this.description = description;
    }
  }

  private static final long MIB = 1 << 20;

  /** The policy of a new chat, unless another one is configured. */
  public static final Policy DEFAULT =
      new Policy(
          Arrays.stream(Setting.values())
              .collect(
                  Collectors.toMap(
                      setting -> setting.key,
                      setting -> setting.first,
                      (one, other) -> one,
                      LinkedHashMap::new)));

  /**
   * The behaviour of earlier versions, which had no policy. It applies until the log contains one.
   */
  public static final Policy BEFORE =
      DEFAULT.with(
          Map.of("sessions", "one", "rooms.max", "9999999", "rooms.max-per-person", "9999999"));

  public Policy {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  /**
   * Returns this policy with some settings changed.
   *
   * @throws IllegalArgumentException if there is no such setting or a value isn't valid; the
   *     message is a sentence for the user
   */
  public Policy with(Map<String, String> changes) {
    Map<String, String> changed = new LinkedHashMap<>(values);
    changes.forEach(
        (key, value) -> {
          Setting setting = setting(key);
          if (!value.matches(setting.syntax)) {
            throw new IllegalArgumentException(key + " must be " + setting.description + ".");
          }
          changed.put(key, value);
        });
    return new Policy(changed);
  }

  private static Setting setting(String key) {
    return Arrays.stream(Setting.values())
        .filter(setting -> setting.key.equals(key))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "There is no setting "
                        + key
                        + ". Settings: "
                        + String.join(", ", DEFAULT.values.keySet())
                        + "."));
  }

  /**
   * Returns the values without the later settings that nobody has changed. Replicas that were
   * migrated have no rows for them, and all replicas must be equal.
   */
  public Map<String, String> stored() {
    Map<String, String> stored = new LinkedHashMap<>(values);
    stored
        .entrySet()
        .removeIf(
            setting ->
                Setting.isLater(setting.getKey())
                    && setting.getValue().equals(DEFAULT.values.get(setting.getKey())));
    return stored;
  }

  /** Returns whether the first format with a policy has all these settings. */
  static boolean isKnownBefore(Map<String, String> changes) {
    return changes.keySet().stream().noneMatch(Setting::isLater);
  }

  /** Returns these settings without those that version 0.7.0 would refuse. */
  static Map<String, String> knownTo070(Map<String, String> settings) {
    Map<String, String> known = new LinkedHashMap<>(settings);
    known.keySet().removeIf(key -> key.startsWith(LIMITED));
    return known;
  }

  /** Returns these settings without those that version 0.12.0 would refuse. */
  public static Map<String, String> knownTo0120(Map<String, String> settings) {
    Map<String, String> known = new LinkedHashMap<>(settings);
    known.remove(SsoPolicy.PASSWORDS);
    known.remove(SsoPolicy.EMAIL);
    return known;
  }

  /** Returns whether ordinary members may add limited accounts to rooms, and remove them. */
  public boolean membersAddLimited() {
    return is(Setting.LIMITED_ADD, "members");
  }

  public boolean guestsMayRead() {
    return !is(Setting.GUESTS, "deny");
  }

  public boolean guestsMayWrite() {
    return is(Setting.GUESTS, "allow");
  }

  public boolean isRegistrationOpen() {
    return is(Setting.REGISTRATION, "open");
  }

  public boolean isRegistrationClosed() {
    return is(Setting.REGISTRATION, "closed");
  }

  /** Returns whether people with this role may use a password. A bot's token is its password. */
  public boolean allowsPasswords(Role role) {
    return is(Setting.PASSWORD_USERS, "everybody") || role == Role.OWNER || role == Role.BOT;
  }

  /** The same for an account that may be limited. */
  public boolean allowsPasswords(Role role, boolean isLimited) {
    return allowsPasswords(role) || isLimited && is(Setting.LIMITED_PASSWORDS, "allow");
  }

  /** Returns whether a password alone isn't enough for people with this role. */
  public boolean demandsSecondFactor(Role role) {
    return is(Setting.SECOND_FACTOR, "everybody") && role != Role.BOT
        || is(Setting.SECOND_FACTOR, "owners") && role == Role.OWNER;
  }

  /** Returns whether several devices of an account may be signed in at the same time. */
  public boolean allowsManySessions() {
    return is(Setting.SESSIONS, "many");
  }

  /**
   * Returns whether this role may create rooms.
   *
   * @param role empty for a guest
   */
  public boolean mayCreateRooms(Optional<Role> role) {
    return switch (values.get(Setting.CREATORS.key)) {
      case "guests" -> true;
      case "members" -> role.isPresent();
      default -> role.filter(r -> r.includes(Role.MODERATOR)).isPresent();
    };
  }

  /** Returns whether everybody is in a new public room, or finds it in the directory. */
  public boolean addsEverybodyToRooms() {
    return is(Setting.AUDIENCE, "everybody");
  }

  /** Returns the settings for single sign-on. */
  public SsoPolicy sso() {
    return new SsoPolicy(values);
  }

  public int maxRooms() {
    return Integer.parseInt(values.get(Setting.MAX_ROOMS.key));
  }

  public int maxRoomsPerPerson() {
    return Integer.parseInt(values.get(Setting.MAX_PER_PERSON.key));
  }

  /** Returns how long a deleted room can be restored. */
  public int keepDeletedDays() {
    return days(values.get(Setting.KEEP_DELETED.key)).orElseThrow();
  }

  /** Returns after how many days messages are erased, or empty if they are kept. */
  public OptionalInt retentionDays() {
    return days(values.get(Setting.RETENTION.key));
  }

  /** Returns whether an account with this role may send files. */
  public boolean maySendFiles(Role role) {
    return is(Setting.FILES_FROM, "members")
        || is(Setting.FILES_FROM, "moderators") && role.includes(Role.MODERATOR);
  }

  public long maxFileBytes() {
    return Long.parseLong(values.get(Setting.MAX_FILE.key)) * MIB;
  }

  /** Returns how much one person may send within 24 hours. */
  public long fileBytesPerDay() {
    return Long.parseLong(values.get(Setting.FILES_PER_DAY.key)) * MIB;
  }

  /** Returns how large all files may be together, or empty if there is no limit. */
  public OptionalLong totalFileBytes() {
    return is(Setting.ALL_FILES, UNLIMITED)
        ? OptionalLong.empty()
        : OptionalLong.of(Long.parseLong(values.get(Setting.ALL_FILES.key)) * MIB);
  }

  /** Returns after how many days files are erased, or empty if they are kept with their message. */
  public OptionalInt keepFilesDays() {
    return days(values.get(Setting.KEEP_FILES.key));
  }

  /** Returns whether devices get notifications while the chat is closed there. */
  public boolean sendsPush() {
    return !is(Setting.PUSH, "off");
  }

  /** Returns whether these notifications contain the beginning of the message. */
  public boolean pushesTexts() {
    return is(Setting.PUSH, "texts");
  }

  private boolean is(Setting setting, String value) {
    return values.get(setting.key).equals(value);
  }

  /**
   * Parses a number of days such as {@code 30d}. Returns empty for {@code forever}.
   *
   * @throws IllegalArgumentException if {@code value} is neither; the message is a sentence for the
   *     user
   */
  public static OptionalInt days(String value) {
    if (value.equals(FOREVER)) {
      return OptionalInt.empty();
    }
    if (!value.matches(DAYS)) {
      throw new IllegalArgumentException(
          "retention must be " + Setting.RETENTION.description + ".");
    }
    return OptionalInt.of(Integer.parseInt(value.substring(0, value.length() - 1)));
  }
}

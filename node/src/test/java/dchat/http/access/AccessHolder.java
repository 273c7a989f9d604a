package dchat.http.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@link AccessHistory} knows about a person, who never forgets a secret. */
final class AccessHolder {
  /** The name and the password of an account. */
  record Login(String name, String password) {}

  /** The name at the provider. */
  final String id;

  /** The tokens of the person's own sessions. */
  final List<String> sessions = new ArrayList<>();

  /** Those of them that must work. */
  final List<String> liveSessions = new ArrayList<>();

  /** The invitations that the person has made, and whether each is still valid. */
  final Map<String, Boolean> invitations = new HashMap<>();

  final List<String> botTokens = new ArrayList<>();

  /** Those of bots, too. */
  final List<Login> logins = new ArrayList<>();

  /** The hashes of the tokens of outgoing webhooks, by their names. */
  final Map<String, String> programs = new HashMap<>();

  Optional<String> account = Optional.empty();
  String password = "";
  String role = "member";

  /** What the groups at the provider stand for, and the role that they last gave. */
  String roleAtProvider = "member";

  String givenRole = "";

  /** A reset code for this account that the person has kept. */
  Optional<String> resetCode = Optional.empty();

  boolean linked;

  /** Whether the node has a refresh token. A refusal takes it away. */
  boolean checkable;

  boolean disabledAtProvider;
  boolean refused;
  boolean deactivated;
  boolean banned;
  boolean muted;
  private List<?> lastSeen = List.of();

  AccessHolder(String id) {
    this.id = id;
  }

  String name() {
    return account.orElse(id);
  }

  String token() {
    return sessions.isEmpty() ? "none" : sessions.getLast();
  }

  void signedIn(String token) {
    sessions.add(token);
    liveSessions.add(token);
  }

  void setRole(String next) {
    if (isDemotion(next)) {
      invitations.replaceAll((code, valid) -> false);
    }
    role = next;
  }

  /** The provider takes away only a role that it has given. */
  void followProvider() {
    boolean follows = !isDemotion(roleAtProvider) || givenRole.equals(role);
    givenRole = follows ? roleAtProvider : "";
    if (follows) {
      setRole(roleAtProvider);
    }
  }

  private boolean isDemotion(String next) {
    List<String> roles = List.of("member", "moderator", "owner");
    return roles.indexOf(next) < roles.indexOf(role);
  }

  void choose(String chosen) {
    liveSessions.clear();
    password = chosen;
    logins.add(new Login(name(), chosen));
  }

  /** Returns whether the access or the secrets have changed since the last call. */
  boolean hasNews() {
    List<?> before = lastSeen;
    lastSeen = List.of(whyOut(), role, muted, sessions.size(), logins.size(), Map.copyOf(programs));
    return !lastSeen.equals(before);
  }

  /** Returns why the person has no access, if that is so. */
  Optional<String> whyOut() {
    if (account.isEmpty()) {
      return Optional.of("deleted");
    }
    if (deactivated || banned) {
      return Optional.of(banned ? "banned" : "deactivated");
    }
    return Optional.of("refused").filter(why -> refused);
  }
}

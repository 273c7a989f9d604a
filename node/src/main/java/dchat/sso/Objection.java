package dchat.sso;

import dchat.chat.command.SsoPolicy;
import dchat.service.OidcSettings;
import dchat.sso.OpenIdProvider.Answer;
import dchat.sso.OpenIdProvider.Profile;
import java.util.EnumSet;
import java.util.Set;

/**
 * What an answer of the provider can hold against a person. A fault of the provider looks the same,
 * so an objection counts only if answers about other people don't have it.
 */
enum Objection {
  /** The token wasn't renewed, with any error or without an answer. */
  NOT_RENEWED,
  /** The userinfo endpoint rejects the token that the provider has just issued. */
  NO_PROFILE,
  /** The person isn't in {@code sso.admit-groups}, which the settings require. */
  NOT_ADMITTED,
  /** The person has left those groups, see {@link Admission}. */
  LEFT,
  /** The claim with the groups is missing. Some providers omit it for people without groups. */
  NO_CLAIM;

  /** Returns the objections that this answer disproves for its person. */
  static Set<Objection> clearedBy(Answer answer, SsoPolicy policy) {
    Set<Objection> cleared = EnumSet.of(NOT_RENEWED);
    if (answer.profile() == Profile.SENT) {
      cleared.add(NO_PROFILE);
    }
    if (answer.groups().isPresent()) {
      cleared.add(NO_CLAIM);
    }
    if (answer.groups().filter(policy::admitsByGroup).isPresent()) {
      cleared.add(NOT_ADMITTED);
    }
    if (answer.groups().filter(all -> policy.admits(answer.claims().domain(), all)).isPresent()) {
      cleared.add(LEFT);
    }
    return cleared;
  }

  /** Returns whether the answer fails to show a group that the settings require. */
  static boolean lacksRequiredGroup(Answer answer, OidcSettings settings, SsoPolicy policy) {
    return settings.requiresGroups()
        && policy.hasAdmitGroups()
        && answer.groups().filter(policy::admitsByGroup).isEmpty();
  }
}

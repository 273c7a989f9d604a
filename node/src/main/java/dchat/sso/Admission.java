package dchat.sso;

import dchat.chat.account.Link;
import dchat.chat.account.LinkQueries;
import dchat.chat.command.Role;
import dchat.chat.command.SsoPolicy;
import dchat.service.Services;
import dchat.sso.OpenIdProvider.Answer;
import java.util.List;

/**
 * Decides whether a person who was once in one of {@code sso.admit-groups} has left, and isn't
 * admitted by their domain either. The last owner never has. Its methods may block on the disk.
 */
record Admission(Services services) {
  /** For owners, as a part of a sentence. */
  static final String LEFT = "the provider no longer lists a group of sso.admit-groups";

  /**
   * Returns whether the answer says so. A missing claim does too, because some providers omit it
   * for people without groups. Only answers about other people can rule out a provider's fault.
   */
  boolean seemsEnded(Link link, Answer answer) {
    return lacksAdmission(link, answer)
        && (answer.lacksClaim() || isComplete(answer))
        && !isLastOwner(link);
  }

  /**
   * Returns whether a sign-in is refused. The leader's checks decide about owners, who may have to
   * repair the policy, and about a missing claim if the person has a token to check.
   */
  boolean refusesSignIn(Link link, Answer answer) {
    if (link.refused() && link.hasLeftAdmittedGroups()) {
      // People can choose to be in too many groups, so only proof lifts this refusal.
      return lacksAdmission(link, answer) && !isLastOwner(link);
    }
    boolean hasToken = !link.sealed().isEmpty() || answer.refreshToken().isPresent();
    boolean isOwner = services.moderation().role(link.account()) == Role.OWNER;
    boolean isLeftToChecks = !link.refused() && (isOwner || hasToken && answer.lacksClaim());
    return !isLeftToChecks && seemsEnded(link, answer);
  }

  boolean isLastOwner(Link link) {
    return link.isOfLastOwner(
        services.moderation(),
        new LinkQueries(services.history()).refused(),
        id -> services.accounts().withId(id).isPresent());
  }

  private boolean lacksAdmission(Link link, Answer answer) {
    SsoPolicy policy = services.policy().sso();
    return link.wasInAdmittedGroup()
        && policy.hasAdmitGroups()
        && !policy.admits(answer.claims().domain(), answer.groups().orElse(List.of()));
  }

  /** If the userinfo endpoint has failed, the ID token may have the groups but lack the domain. */
  private boolean isComplete(Answer answer) {
    return answer.groups().isPresent()
        && (answer.remark().isEmpty()
            || answer.claims().domain().isPresent()
            || !services.policy().sso().hasAdmitDomains());
  }
}

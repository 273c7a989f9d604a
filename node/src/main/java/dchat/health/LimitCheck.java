package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.chat.moderation.LimitedAccounts;
import dchat.chat.moderation.Moderation;
import dchat.health.Observations.Seen;
import dchat.service.Services;
import java.util.List;
import java.util.Optional;

/** There are limited accounts, but the policy lets their holders read public rooms anyway. */
record LimitCheck(Services services) implements Check {

  @Override
  public String kind() {
    return "limited";
  }

  @Override
  public List<Finding> find(Facts facts) {
    Moderation moderation = services.moderation();
    boolean isInUse =
        moderation.limited().ids().stream()
            .anyMatch(
                id -> services.accounts().withId(id).isPresent() && !moderation.isDeactivated(id));
    return LimitedAccounts.warning(services.policy())
        .filter(text -> isInUse)
        .map(text -> Finding.of(kind(), text, LimitedAccounts.ADVICE, true))
        .stream()
        .toList();
  }

  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    return Optional.of("");
  }
}

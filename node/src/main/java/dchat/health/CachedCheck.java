package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import java.util.List;
import java.util.Optional;

/** A check that reads the database. Its last result remains while the database doesn't answer. */
final class CachedCheck implements Check {
  private final Check check;
  private volatile List<Finding> found = List.of();

  CachedCheck(Check check) {
    this.check = check;
  }

  /** Blocks on the disk. */
  void refresh(Facts facts) {
    found = check.find(facts);
  }

  @Override
  public String kind() {
    return check.kind();
  }

  @Override
  public List<Finding> find(Facts facts) {
    return found;
  }

  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    return check.ending(matter, node, facts);
  }
}

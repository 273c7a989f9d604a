package dchat.health;

import dchat.chat.command.HealthCommand.Ending;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.UpdateMatters;
import dchat.chat.health.HealthRecord;
import dchat.chat.health.StoredMatter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Damage in a backup folder. Nodes can't see the folder, so {@code dchat backup} reports it. */
public final class BackupDamage implements Check {
  static final String KIND = "backup-damage";
  private static final Duration REMIND_AFTER = Duration.ofDays(7);

  /** No run reports on a folder that was replaced or abandoned. */
  private static final Duration EXPIRE_AFTER = REMIND_AFTER.plusDays(2);

  private static final String ADVICE =
      "Check the backup disk, and stop any job that deletes old files there. `dchat backup --check"
          + " FOLDER` shows what each backup lacks; the rest may still be usable. See `dchat"
          + " manual operate/backup`.";

  /** Returns the command for a report. An empty text ends the incident. */
  public static UpdateMatters report(
      String incident, String text, HealthRecord stored, long nowMillis) {
    Matter matter =
        Finding.of(KIND + "/" + incident.replace(':', '-'), text, ADVICE, true).matter();
    return report(matter, "The backup folder is intact again.", stored, nowMillis);
  }

  static UpdateMatters report(Matter matter, String ending, HealthRecord stored, long nowMillis) {
    if (matter.text().isEmpty()) {
      return new UpdateMatters(List.of(), List.of(new Ending(matter.name(), ending)));
    }
    boolean isKnown =
        stored.open().stream()
            .anyMatch(
                open ->
                    open.matter().equals(matter)
                        && nowMillis - open.openedAtMillis() < REMIND_AFTER.toMillis());
    // Ending it silently first replaces its text, and warns the owners again.
    return new UpdateMatters(
        List.of(matter), isKnown ? List.of() : List.of(new Ending(matter.name(), "")));
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public List<Finding> find(Facts facts) {
    return List.of();
  }

  @Override
  public Optional<String> ending(
      StoredMatter matter, Optional<Observations.Seen> node, Facts facts) {
    return facts.nowMillis() - matter.openedAtMillis() > EXPIRE_AFTER.toMillis()
        ? Optional.of("")
        : Optional.empty();
  }
}

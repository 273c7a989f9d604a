package dchat.service;

import dchat.chat.ChatListener;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent.Audited;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each entry of the audit log as a log line of the logger {@code dchat.audit}, on the leader
 * only.
 */
public final class AuditLines implements ChatListener {
  private static final Logger AUDIT = LoggerFactory.getLogger("dchat.audit");

  private final BooleanSupplier leads;

  public AuditLines(BooleanSupplier leads) {
    this.leads = leads;
  }

  @Override
  public void onApplied(long appliedIndex, List<Event> events) {
    for (Event event : events) {
      if (event instanceof Audited done && leads.getAsBoolean()) {
        AUDIT.info(
            "{} {} {}{}{}",
            done.actor(),
            done.action(),
            done.target(),
            done.reason().isEmpty() ? "" : " (" + oneLine(done.reason()) + ")",
            done.address().isEmpty() ? "" : " from " + done.address());
      }
    }
  }

  /** People write the reasons, and could otherwise add lines that look like others in the log. */
  private static String oneLine(String reason) {
    return reason.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
  }

  @Override
  public void onReset(long appliedIndex) {}
}

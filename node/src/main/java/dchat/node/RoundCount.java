package dchat.node;

import dchat.chat.ChatListener;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Counts the rounds of pages that this node has applied since its start. */
final class RoundCount implements ChatListener {
  private final LongAdder rounds = new LongAdder();

  long total() {
    return rounds.sum();
  }

  @Override
  public void onApplied(long appliedIndex, List<Event> events) {
    for (Event event : events) {
      Event plain = event instanceof PersonalEvent.Addressed some ? some.event() : event;
      if (plain instanceof ChatEvent posted && posted.details().marks().contains("round")) {
        rounds.increment();
      }
    }
  }

  @Override
  public void onReset(long appliedIndex) {}
}

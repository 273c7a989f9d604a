package dchat.service;

import dchat.chat.command.Restriction;
import dchat.net.Subnet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the parsed address ranges of bans until the restrictions change, because every request is
 * compared with all of them. Thread-safe.
 */
public final class BannedRanges {
  private record Parsed(Map<String, Restriction> restrictions, Map<String, Subnet> ranges) {}

  private volatile Parsed latest = new Parsed(Map.of(), new ConcurrentHashMap<>());

  /**
   * @param restrictions those in force; immutable, so a change brings another object
   * @param text the address or range that one of them names
   */
  Subnet range(Map<String, Restriction> restrictions, String text) {
    Parsed parsed = latest;
    if (parsed.restrictions() != restrictions) {
      parsed = new Parsed(restrictions, new ConcurrentHashMap<>());
      latest = parsed;
    }
    return parsed.ranges().computeIfAbsent(text, Subnet::ofPerson);
  }
}

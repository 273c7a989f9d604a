package dchat.client.api.accounts;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Who is online.
 *
 * @param connected signed-in users connected to any node
 * @param idle those of them who haven't used a client lately
 * @param spoke users who have posted in the last minutes, and when
 * @param guests users without an account
 */
public record ActivePeople(
    List<String> connected, Set<String> idle, Map<String, Instant> spoke, Set<String> guests) {
  public ActivePeople {
    guests = Set.copyOf(guests);
    connected = List.copyOf(connected);
    spoke = Map.copyOf(spoke);
  }
}

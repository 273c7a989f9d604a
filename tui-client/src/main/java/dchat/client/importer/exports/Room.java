package dchat.client.importer.exports;

import java.util.List;
import java.util.Optional;

/**
 * A room of another chat.
 *
 * @param id the same in each export
 * @param name a name that rooms can have here
 * @param team its team or workspace
 * @param members the accounts that may see it; empty for a public room
 */
public record Room(
    String id, String name, String team, String topic, Optional<List<String>> members) {}

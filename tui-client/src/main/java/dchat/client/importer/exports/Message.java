package dchat.client.importer.exports;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message of another chat.
 *
 * @param id the same in each export
 * @param atMicros microseconds since 1970
 * @param editedAtMillis 0 if never
 * @param replyTo the id of an earlier message in the same room
 * @param reactions accounts by emoji
 * @param files those that the export contains
 */
record Message(
    String id,
    People.Author author,
    String text,
    long atMicros,
    long editedAtMillis,
    Optional<String> replyTo,
    boolean pinned,
    Map<String, List<String>> reactions,
    List<Attachment> files) {}

package dchat.client.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.importer.exports.Attachment;
import dchat.client.importer.exports.Export;
import dchat.client.importer.exports.Omitted;
import dchat.client.local.LocalFile;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the files of imported messages. A file that doesn't fit never stops an import: its message
 * arrives with the file's name.
 */
final class ImportFiles {
  /** {@link LocalFile#copy} takes no more. */
  private static final long MAX_BYTES = 256 * ImportPolicy.MIB;

  private static final Map<String, Omitted> REFUSALS =
      Map.of(
          "file-limit", Omitted.FILES_BEYOND_ALLOWANCE,
          "storage-full", Omitted.FILES_BEYOND_SPACE,
          "file-too-large", Omitted.LARGE_FILES);

  private final ImportRequests requests;
  private final Export export;
  private final Map<String, Attachment> all;
  private final ImportPolicy policy;

  /** The ids of the files that the cluster needs. */
  private final Set<String> missing = new HashSet<>();

  /** The smallest file that the cluster has refused, by reason. Larger ones aren't tried. */
  private final Map<Omitted, Long> refused = new EnumMap<>(Omitted.class);

  ImportFiles(
      ImportRequests requests, Export export, Map<String, Attachment> all, ImportPolicy policy) {
    this.requests = requests;
    this.export = export;
    this.all = all;
    this.policy = policy;
  }

  /** Removes the files that the policy never allows, and returns the reason for each. */
  List<Omitted> removeUnsuitable(ObjectNode message) {
    List<Omitted> reasons = new ArrayList<>();
    for (Attachment file : of(message)) {
      Optional<Omitted> why = rejection(file);
      if (why.isPresent()) {
        reasons.add(why.get());
        remove(file, message);
      }
    }
    return reasons;
  }

  private Optional<Omitted> rejection(Attachment file) {
    if (!policy.allowsFiles()) {
      return Optional.of(Omitted.FILES_FORBIDDEN);
    }
    if (file.size() == 0) {
      return Optional.of(Omitted.EMPTY_FILES);
    }
    return file.size() > Math.min(MAX_BYTES, policy.maxFileBytes())
        ? Optional.of(Omitted.LARGE_FILES)
        : Optional.empty();
  }

  private List<Attachment> of(JsonNode message) {
    return message.path("files").valueStream().map(id -> all.get(id.asText())).toList();
  }

  private static void remove(Attachment file, ObjectNode message) {
    message.withArrayProperty("files").removeIf(id -> id.asText().equals(file.id()));
    message.put("text", Sanitizer.sendable(message.path("text").asText() + "\n📎 " + file.name()));
  }

  /** Records that the cluster needs the files with these ids. */
  void addMissing(JsonNode ids) {
    ids.forEach(id -> missing.add(id.asText()));
  }

  long missingCount() {
    return missing.size();
  }

  long missingBytes() {
    return missing.stream().mapToLong(id -> all.get(id).size()).sum();
  }

  /**
   * Stores the files of a message. If one is refused, the message loses all of them, because a
   * later import adds files only to a message that has none.
   *
   * @return whether the message has kept its files
   */
  boolean store(ObjectNode message, ImportCounts counts) throws IOException {
    List<Attachment> files = of(message);
    for (Attachment file : files) {
      Optional<Omitted> why = missing.contains(file.id()) ? store(file) : Optional.empty();
      if (why.isPresent()) {
        counts.omit(why.get(), files.size());
        files.forEach(each -> remove(each, message));
        return false;
      }
    }
    return true;
  }

  private Optional<Omitted> store(Attachment file) throws IOException {
    Optional<Omitted> known =
        refused.keySet().stream().filter(why -> refused.get(why) <= file.size()).findFirst();
    if (known.isPresent()) {
      return known;
    }
    Outcome<Reply> stored;
    try (InputStream content = export.open(file);
        LocalFile copy = LocalFile.copy(file.name(), file.path(), content)) {
      stored = requests.upload(file.id(), copy);
    }
    if (stored instanceof Outcome.Rejected(String code, String _) && REFUSALS.containsKey(code)) {
      refused.put(REFUSALS.get(code), file.size());
      return Optional.of(REFUSALS.get(code));
    }
    // With that code, the file belongs to an earlier message, which this person can't see.
    if (!stored.isRejected("unknown-file")) {
      requests.done(stored);
    }
    return Optional.empty();
  }
}

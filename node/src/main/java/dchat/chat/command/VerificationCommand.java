package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Commands with which replicas compare their tables. */
public sealed interface VerificationCommand extends LogCommand {

  /**
   * Makes every replica hash its tables as they are after this entry. Changes nothing.
   *
   * @param indexes whether each replica also checks that its indexes match its tables
   * @param files whether each replica also begins to check all files against their checksums
   */
  @Stored(name = "verify", format = 8)
  record Verify(boolean indexes, @JsonInclude(NON_DEFAULT) boolean files)
      implements VerificationCommand, ByNode {
    public Verify(boolean indexes) {
      this(indexes, false);
    }
  }

  /**
   * Tells all replicas what one of them has found. Changes nothing.
   *
   * @param index of the {@link Verify} entry
   * @param schema version of the node's tables; hashes of different versions can't be compared
   * @param unverifiedCopy whether the node has its state from a snapshot, and no verification has
   *     confirmed it since
   * @param hashes by table, without empty tables
   */
  @Stored(name = "report_hashes", format = 8)
  record ReportHashes(
      long index, String node, String schema, boolean unverifiedCopy, Map<String, String> hashes)
      implements VerificationCommand, ByNode {
    private static final int MAX_TABLES = 256;
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
    private static final Pattern WORD = Pattern.compile("[a-z0-9_]{1,64}");

    /**
     * @throws IllegalArgumentException if a name or a hash isn't valid, or there are too many
     */
    public ReportHashes {
      hashes = Collections.unmodifiableMap(new TreeMap<>(hashes));
      if (!NODE.matcher(node).matches()
          || hashes.size() > MAX_TABLES
          || !hashes.keySet().stream().allMatch(WORD.asMatchPredicate())
          || !hashes.values().stream().allMatch(WORD.asMatchPredicate())) {
        throw new IllegalArgumentException("the node or the hashes aren't valid");
      }
    }
  }
}

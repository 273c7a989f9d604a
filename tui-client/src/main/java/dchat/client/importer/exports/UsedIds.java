package dchat.client.importer.exports;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers which ids an export has used. It keeps 64 bits of a hash for each, because a set of
 * strings wouldn't fit into the client's heap for millions of messages.
 */
final class UsedIds {
  private final Map<String, Integer> repetitions = new HashMap<>();

  /** A hash table with linear probing. 0 marks a free slot. */
  private long[] slots = new long[16];

  private int size;

  /** Returns whether the id is new. */
  boolean add(String id) {
    if (!insert(slots, ByteBuffer.wrap(Ids.sha256(id)).getLong() | Long.MIN_VALUE)) {
      return false;
    }
    size++;
    if (size > slots.length / 4 * 3) {
      long[] larger = new long[2 * slots.length];
      for (long hash : slots) {
        insert(larger, hash);
      }
      slots = larger;
    }
    return true;
  }

  /** Returns the id itself the first time, as earlier imports did, and then numbered ones. */
  String unique(String id) {
    return add(id) ? id : Ids.of(id, "again", repetitions.merge(id, 1, Integer::sum).toString());
  }

  private static boolean insert(long[] table, long hash) {
    int slot = (int) hash & (table.length - 1);
    while (table[slot] != hash) {
      if (table[slot] == 0) {
        table[slot] = hash;
        return true;
      }
      slot = (slot + 1) & (table.length - 1);
    }
    return false;
  }
}

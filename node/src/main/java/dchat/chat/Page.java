package dchat.chat;

import java.util.List;

/**
 * A part of a longer list. Long texts end a page early, so only {@code more} tells whether it is
 * the last one, never its size.
 *
 * @param items empty only if nothing follows
 * @param more whether there is more in the requested direction
 */
public record Page<T>(List<T> items, boolean more) {
  public Page {
    items = List.copyOf(items);
  }

  /**
   * Returns the first {@code max} items of {@code found}, which has one more item if more follows.
   */
  public static <T> Page<T> of(List<T> found, int max) {
    return new Page<>(found.subList(0, Math.min(max, found.size())), found.size() > max);
  }
}

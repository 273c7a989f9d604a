package dchat.client.api.messages;

import java.util.List;
import java.util.stream.Stream;

/**
 * The messages of a {@link Part} of a conversation, oldest first.
 *
 * @param older whether there may be others before them
 * @param newer whether there may be others after them
 */
public record MessagePage(List<ChatEvent> lines, boolean older, boolean newer) {
  public MessagePage {
    lines = List.copyOf(lines);
  }

  MessagePage followedBy(MessagePage later) {
    return new MessagePage(
        Stream.concat(lines.stream(), later.lines.stream()).toList(), older, later.newer);
  }
}

package dchat.client.cli.common;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code ops}, {@code #ops}, {@code @bob} or {@code @bob,carl}. */
public final class ConversationConverter implements ITypeConverter<ConversationId> {
  /** The help for such an argument. */
  public static final String DESCRIPTION = "The room, or @NAME[,NAME...] for direct messages.";

  @Override
  public ConversationId convert(String text) {
    ConversationId conversation = ConversationId.parse(text);
    // A shell splits "@bob, carl" at the space, which would make "carl" part of the message.
    if (conversation instanceof ConversationId.Direct(List<String> others)
        && text.contains(",")
        && !others.stream().allMatch(Names::isValid)) {
      throw new TypeConversionException(
          "'" + text + "' isn't a list of names: write @bob,carl without spaces");
    }
    return conversation;
  }
}

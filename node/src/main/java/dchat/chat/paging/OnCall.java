package dchat.chat.paging;

import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whom one group calls for a page.
 *
 * @param mayBeCalled whether an account can read the room and isn't the page's sender
 */
record OnCall(Moderation moderation, Predicate<Long> mayBeCalled) {

  /** The second group is also called if nobody in the first can take the page. */
  List<Long> among(List<Long> members, List<Long> secondGroup, boolean isEscalated) {
    List<Long> first = active(members).toList();
    return isEscalated || first.stream().allMatch(one -> moderation.role(one) == Role.BOT)
        ? Stream.concat(first.stream(), active(secondGroup)).toList()
        : first;
  }

  private Stream<Long> active(List<Long> accounts) {
    return accounts.stream().filter(mayBeCalled).filter(one -> !moderation.isDeactivated(one));
  }
}

package dchat.http.endpoint.conversation;

import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.Expecting;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.conversation.Room;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Context;
import dchat.http.api.Futures;
import dchat.http.api.Rejections;
import dchat.http.message.Problem;
import dchat.service.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Checks the {@code conversationId} of messages and read markers during an upgrade, while some
 * nodes can't read it. This misses what is committed between the check and the command.
 */
final class ExpectedConversations {
  private final Services services;
  private final ConversationHistory history;
  private final Executor blocking;

  ExpectedConversations(Context context) {
    services = context.services();
    history = new ConversationHistory(services.history());
    blocking = context.blocking();
  }

  /** An id is a log index, so this node may still take the name for an earlier account. Blocks. */
  void catchUpWith(Optional<Long> conversationId) {
    if (isAhead(conversationId)) {
      Futures.await(services.consensus().awaitLatest());
    }
  }

  boolean isAhead(Optional<Long> conversationId) {
    return conversationId.orElse(0L) > services.chat().get().appliedIndex();
  }

  /** Returns the command to propose, or fails with {@code conversation-changed}. */
  CompletionStage<LogCommand> checked(LogCommand command) {
    return checked(List.of(command), (problem, position) -> problem).thenApply(List::getFirst);
  }

  /** The same for a list, of which nothing is proposed if one command fails. */
  CompletionStage<List<LogCommand>> checked(List<LogCommand> commands) {
    return checked(commands, Problem::inList);
  }

  private CompletionStage<List<LogCommand>> checked(
      List<LogCommand> commands, BiFunction<Problem, Integer, Problem> located) {
    if (isUpgraded() || commands.stream().noneMatch(ExpectedConversations::hasId)) {
      return CompletableFuture.completedFuture(commands);
    }
    return services
        .consensus()
        .awaitLatest()
        .thenApplyAsync(latest -> isUpgraded() ? commands : unwrapped(commands, located), blocking);
  }

  private static boolean hasId(LogCommand command) {
    return command instanceof Expecting
        || command instanceof MoveMarker move && move.conversationId() != MoveMarker.ANYWHERE;
  }

  private boolean isUpgraded() {
    return services.formatInUse().getAsInt() >= LogCommand.RULES_OF_0_5_0;
  }

  private List<LogCommand> unwrapped(
      List<LogCommand> commands, BiFunction<Problem, Integer, Problem> located) {
    List<LogCommand> plain = new ArrayList<>();
    for (LogCommand command : commands) {
      if (hasId(command) && !mayPropose(command)) {
        throw located
            .apply(Rejections.of(Reason.CONVERSATION_CHANGED, ""), plain.size())
            .asException();
      }
      plain.add(
          switch (command) {
            case Expecting post -> post.wrapped();
            case MoveMarker move -> move.withoutConditions();
            default -> command;
          });
    }
    return plain;
  }

  private boolean mayPropose(LogCommand command) {
    if (command instanceof MoveMarker move) {
      OptionalLong reader = OptionalLong.of(move.session().account());
      return leadsTo(move.conversation(), move.conversationId(), reader);
    }
    var post = (Expecting) command;
    Expecting.Target target = Expecting.targetOf(post.wrapped());
    // A message whose id was accepted can't be stored again, and needs its first answer.
    return leadsTo(target.where(), post.conversationId(), target.author())
        || services.history().findAccepted(target.requestId()).isPresent();
  }

  private boolean leadsTo(Conversation where, long conversationId, OptionalLong account) {
    Optional<Long> present =
        switch (where) {
          case Conversation.InRoom(String name) ->
              services.room(name).filter(room -> room.isVisibleTo(account)).map(Room::createdIndex);
          case Conversation.With one -> Optional.of(one.partner());
          case Conversation.Group group -> history.groupId(account.orElseThrow(), group);
        };
    return present.equals(Optional.of(conversationId));
  }
}

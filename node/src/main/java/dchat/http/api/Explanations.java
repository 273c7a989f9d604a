package dchat.http.api;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.SessionRef;
import dchat.http.message.Problem;
import dchat.service.Services;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Adds what only the chat's state knows to a rejection: how long and why somebody is banned, which
 * room they may have meant, or when they can post again.
 */
record Explanations(Services services, Executor blocking) {
  /** Answers a rejected command. The caller's function handles the reasons that need no details. */
  CompletionStage<HttpResponse> of(
      ChatResult.Reason reason,
      LogCommand command,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    return switch (reason) {
      case BANNED, MUTED ->
          CompletableFuture.completedFuture(
              services
                  .restriction(command)
                  .map(why -> Rejections.restricted(reason, why).response())
                  .orElseGet(() -> rejected.apply(reason)));
      case UNKNOWN_ROOM ->
          CompletableFuture.completedFuture(
              misspelledRoom(command)
                  .map(Problem::response)
                  .orElseGet(() -> rejected.apply(reason)));
      case NOT_ALLOWED ->
          CompletableFuture.completedFuture(Rejections.notAllowed(command).response());
      case SLOW_MODE ->
          CompletableFuture.supplyAsync(() -> services.slowModeLeft(message(command)), blocking)
              .thenApply(left -> Rejections.slowMode(left).response());
      default -> CompletableFuture.completedFuture(rejected.apply(reason));
    };
  }

  private Optional<Problem> misspelledRoom(LogCommand command) {
    OptionalLong sender = command.sender().stream().mapToLong(SessionRef::account).findAny();
    return command
        .where()
        .flatMap(Conversation::room)
        .flatMap(room -> Rejections.misspelledRoom(room, services.chat().get(), sender));
  }

  private ChatCommand.Chat message(LogCommand command) {
    return switch (command) {
      case FileCommand.PostFiles post ->
          new ChatCommand.Chat(
              post.id(),
              services.accounts().withId(post.session().account()).orElseThrow().name(),
              "files",
              post.conversation().room().orElseThrow());
      case ChatCommand.Chat chat -> chat;
      case AsMember(_, ChatCommand.Chat chat) -> chat;
      default -> throw new IllegalArgumentException("slow mode concerns only messages");
    };
  }
}

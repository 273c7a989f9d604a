package dchat.http.endpoint;

import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.conversation.Room;
import dchat.http.api.Rejections;
import dchat.http.message.Problem;
import dchat.http.message.Valid;
import dchat.service.Services;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Finds what a request names, even if it was created on another node a moment ago. Fails with a
 * {@link dchat.http.message.ProblemException} if it doesn't exist.
 */
public final class Lookups {
  private final Services services;
  private final Executor blocking;

  Lookups(Services services, Executor blocking) {
    this.services = services;
    this.blocking = blocking;
  }

  public CompletionStage<Account> account(String name) {
    Valid.name("name", name);
    return inMemory(
        () -> services.accounts().named(name), () -> Rejections.of(Reason.UNKNOWN_ACCOUNT, name));
  }

  /** The same, but an account that the reader may not know of doesn't exist. */
  public CompletionStage<Account> account(String name, long reader) {
    Valid.name("name", name);
    return inDatabase(
        () -> services.accounts().named(name).filter(services.peopleVisibleTo(reader)::includes),
        Reason.UNKNOWN_ACCOUNT,
        name);
  }

  /**
   * @param reader the account that must be able to see the room; empty for a guest
   */
  public CompletionStage<Room> room(String name, OptionalLong reader) {
    Valid.name("room", name);
    return inMemory(
        () -> services.room(name).filter(room -> room.isVisibleTo(reader)),
        unknownRoom(name, reader));
  }

  /** Returns the problem for a room that doesn't exist, or that the reader can't see. */
  public Supplier<Problem> unknownRoom(String name, OptionalLong reader) {
    return () -> Rejections.unknownRoom(name, services.chat().get(), reader);
  }

  public <T> CompletionStage<T> inMemory(Supplier<Optional<T>> look, Supplier<Problem> missing) {
    return find(look, Runnable::run, missing);
  }

  public <T> CompletionStage<T> inDatabase(Supplier<Optional<T>> look, Supplier<Problem> missing) {
    return find(look, blocking, missing);
  }

  /**
   * @param about the name or id that the request contains
   */
  public <T> CompletionStage<T> inDatabase(
      Supplier<Optional<T>> look, Reason missing, String about) {
    return inDatabase(look, () -> Rejections.of(missing, about));
  }

  private <T> CompletionStage<T> find(
      Supplier<Optional<T>> look, Executor executor, Supplier<Problem> missing) {
    return services
        .consensus()
        .find(look, executor)
        .thenApply(found -> found.orElseThrow(() -> missing.get().asException()));
  }
}

package dchat.http.api;

import static dchat.http.api.Futures.await;

import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.Role;
import dchat.chat.command.WebhookCommand;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.raft.cluster.Member;
import dchat.service.CommandCheck;
import dchat.service.Consensus;
import dchat.service.Outcome;
import dchat.service.PersonLimits;
import dchat.service.Portions;
import dchat.service.ReadMarkers;
import dchat.service.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Proposes commands and turns their outcomes into responses. Unless they return a future, the
 * methods that submit wait for the outcome, and need a virtual thread.
 */
public final class Proposals {
  private static final String SEND_AGAIN =
      " Send it again with the same id, if it has one, so that it takes effect at most once.";

  private static final int PORTION = 100;

  private final Services services;
  private final Consensus consensus;
  private final Explanations explanations;
  private final Redirects redirects;
  private final PersonLimits limits;
  private final ReadMarkers markers;
  private final Executor blocking;

  /**
   * @param blocking runs queries
   */
  Proposals(Services services, HttpSettings settings, Redirects redirects, Executor blocking) {
    this.blocking = blocking;
    this.services = services;
    this.consensus = services.consensus();
    this.redirects = redirects;
    explanations = new Explanations(services, blocking);
    limits =
        new PersonLimits(
            settings.personLimits().commands(),
            settings.personLimits().charactersPerHour(),
            account -> services.chat().get().moderation().role(account) == Role.BOT,
            System::nanoTime);
    markers =
        new ReadMarkers(
            consensus::submitUntilApplied,
            CompletableFuture.delayedExecutor(
                ReadMarkers.PAUSE.toMillis(), TimeUnit.MILLISECONDS, blocking));
  }

  /**
   * Proposes a command.
   *
   * @param about the name, room or message concerned, for the error message if the command is
   *     rejected
   * @param accepted creates the response if the command took effect
   */
  public HttpResponse submit(
      Request request,
      LogCommand command,
      String about,
      Function<ChatResult.Accepted, HttpResponse> accepted) {
    return submit(request, command, accepted, reason -> Rejections.of(reason, about).response());
  }

  /**
   * Proposes a command.
   *
   * @param accepted creates the response if the command took effect
   * @param rejected creates the response if it was rejected
   */
  public HttpResponse submit(
      Request request,
      LogCommand command,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    return await(respond(request, command, await(propose(request, command)), accepted, rejected));
  }

  /** The same without waiting. Neither function may block. */
  public CompletionStage<HttpResponse> submitAsync(
      Request request,
      LogCommand command,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    return propose(request, command)
        .thenCompose(outcome -> respond(request, command, outcome, accepted, rejected));
  }

  /**
   * Like {@link #submit}, but both functions may query the database, which has an accepted command
   * by then.
   */
  public HttpResponse submitAndQuery(
      Request request,
      LogCommand command,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    Outcome outcome = await(propose(request, command));
    return await(
        CompletableFuture.completedFuture(outcome)
            .thenComposeAsync(it -> respond(request, command, it, accepted, rejected), blocking));
  }

  /**
   * Proposes a command that is expensive to prepare. The sender's limits apply before that work.
   *
   * @param draft counts towards the limits in place of the command
   */
  public HttpResponse prepareAndSubmit(
      Request request,
      LogCommand draft,
      Supplier<LogCommand> prepare,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    request.refuseRest();
    count(request, draft);
    LogCommand command = prepare.get();
    Outcome outcome = await(proposeCounted(request, command));
    return await(respond(request, command, outcome, accepted, rejected));
  }

  /**
   * Proposes a message of a program, and tries again until the outcome is known. Programs don't
   * follow redirects, and many of them send a message only once. Call {@link #count} first.
   *
   * @param hasKey whether a repeated request is recognized. If not, a node that lags acknowledges
   *     the message without showing it yet, because an error would cause a duplicate.
   * @param accepted creates the response, and may query the database
   */
  public CompletionStage<HttpResponse> submitPatiently(
      Request request,
      WebhookCommand command,
      boolean hasKey,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    Function<LogCommand, CompletionStage<Outcome>> submit =
        hasKey ? consensus::submitUntilApplied : consensus::submitUntilKnown;
    return submit
        .apply(command)
        .thenApply(
            outcome ->
                outcome instanceof Outcome.NotLeader
                    ? new Outcome.NotLeader(Optional.empty())
                    : outcome)
        .thenComposeAsync(
            outcome -> respond(request, command, outcome, accepted, rejected), blocking);
  }

  private CompletionStage<HttpResponse> respond(
      Request request,
      LogCommand command,
      Outcome outcome,
      Function<ChatResult.Accepted, HttpResponse> accepted,
      Function<ChatResult.Reason, HttpResponse> rejected) {
    return outcome instanceof Outcome.Applied(ChatResult.Rejected(ChatResult.Reason reason))
        ? explanations.of(reason, command.withoutPlacement(), rejected)
        : CompletableFuture.completedFuture(respond(request, outcome, accepted));
  }

  private CompletionStage<Outcome> propose(Request request, LogCommand command) {
    return request
        .refuseRest()
        .map(read -> read.thenCompose(nothing -> proposeNow(request, command)))
        .orElseGet(() -> proposeNow(request, command));
  }

  private CompletionStage<Outcome> proposeNow(Request request, LogCommand command) {
    count(request, List.of(command));
    return proposeCounted(request, command);
  }

  private CompletionStage<Outcome> proposeCounted(Request request, LogCommand command) {
    boolean forward = redirects.forwards(request);
    if (forward && command instanceof MessageCommand.MoveMarker marker) {
      return markers.move(marker);
    }
    if (!request.isVersioned()) {
      return consensus.submit(command, forward);
    }
    LogCommand once = CommandCheck.once(command, request.chosenKey());
    return forward ? consensus.submitAnywhere(once) : consensus.submit(once, false);
  }

  private HttpResponse respond(
      Request request, Outcome outcome, Function<ChatResult.Accepted, HttpResponse> accepted) {
    return switch (outcome) {
      case Outcome.Applied(ChatResult.Accepted done) -> accepted.apply(done);
      case Outcome.Applied(ChatResult.Rejected rejected) ->
          throw new IllegalArgumentException("not handled here: " + rejected);
      case Outcome.NotLeader(Optional<Member> leader) -> redirects.toLeader(request, leader);
      case Outcome.Overloaded(String reason) -> Rejections.overloaded(reason);
      case Outcome.UpgradeUnderWay(String reason) -> Rejections.upgradeUnderWay(reason).response();
      case Outcome.Unknown(String reason) -> Rejections.outcomeUnknown(reason + SEND_AGAIN);
    };
  }

  /** Proposes several commands at once, each with its own outcome, in the same order. */
  public CompletionStage<List<Outcome>> submitAll(
      Request request, List<? extends LogCommand> commands) {
    request.refuseRest();
    count(request, commands);
    return consensus.submitAll(commands, redirects.forwards(request));
  }

  /**
   * Proposes several commands for one action of the sender. They count as one.
   *
   * @param accepted creates the response when all have taken effect and this node has applied them
   */
  public HttpResponse submitAsOne(
      Request request, List<? extends LogCommand> commands, Supplier<HttpResponse> accepted) {
    return submitAsOne(request, commands, commands.size(), accepted);
  }

  /** The same in {@link Portions}, for any number of commands that may be repeated. */
  public HttpResponse submitInPortions(
      Request request, List<? extends LogCommand> commands, Supplier<HttpResponse> accepted) {
    return submitAsOne(request, commands, PORTION, accepted);
  }

  private HttpResponse submitAsOne(
      Request request,
      List<? extends LogCommand> commands,
      int portion,
      Supplier<HttpResponse> accepted) {
    if (commands.isEmpty()) {
      return accepted.get();
    }
    request.refuseRest();
    count(request, commands.subList(0, 1));
    List<Outcome> outcomes = new ArrayList<>();
    boolean forward = redirects.forwards(request);
    await(
        Portions.write(
            commands,
            portion,
            next ->
                consensus
                    .submitAll(next, forward)
                    .thenApply(
                        latest -> {
                          outcomes.addAll(latest);
                          return latest.stream().allMatch(Outcome.Applied.class::isInstance);
                        })));
    Function<ChatResult.Reason, HttpResponse> rejected = why -> Rejections.of(why, "").response();
    for (int i = 0; i < outcomes.size(); i++) {
      if (i >= portion && !(outcomes.get(i) instanceof Outcome.Applied)) {
        // The usual answers would say that nothing was written.
        return Rejections.outcomeUnknown(
            "Only a part has certainly taken effect. Send the request again.");
      }
      if (!(outcomes.get(i) instanceof Outcome.Applied(ChatResult.Accepted done))) {
        return await(respond(request, commands.get(i), outcomes.get(i), Responses::ok, rejected));
      }
    }
    await(consensus.awaitOwnWrites());
    return accepted.get();
  }

  /** Proposes the first parts of a large command one by one, until one fails. They count as one. */
  public void submitAhead(Request request, List<? extends LogCommand> parts) {
    count(request, parts.getFirst());
    for (LogCommand part : parts) {
      if (!(await(consensus.submitAnywhere(part)) instanceof Outcome.Applied)) {
        return;
      }
    }
  }

  /** Counts a command that the caller proposes itself. */
  public void count(Request request, LogCommand command) {
    count(request, List.of(command));
  }

  /** Counts the commands towards the sender's limits, unless the address is exempt. */
  private void count(Request request, List<? extends LogCommand> commands) {
    // The disk comes last, because asking it can block one of HTTP's threads.
    if (commands.stream().anyMatch(command -> command.withoutPlacement() instanceof ChatCommand)
        && services.diskIsAlmostFull()) {
      throw Problem.of(
              ProblemType.OVERLOADED,
              "The node's disk is almost full, so only people with an account can write.")
          .with("Retry-After", "30")
          .asException();
    }
    if (!request.isFromExemptAddress()) {
      limits.count(commands, request.addressName());
    }
  }
}

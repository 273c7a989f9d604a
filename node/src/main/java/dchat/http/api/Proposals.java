package dchat.http.api;

import static dchat.http.api.Futures.await;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.WebhookCommand;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.raft.cluster.Member;
import dchat.service.CommandCheck;
import dchat.service.Consensus;
import dchat.service.Outcome;
import dchat.service.PersonLimits;
import dchat.service.ReadMarkers;
import dchat.service.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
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
  private final HttpSettings settings;
  private final Optional<String> publicUrl;
  private final Redirects redirects;
  private final PersonLimits limits;
  private final ReadMarkers markers;
  private final Executor blocking;

  /**
   * @param blocking runs queries
   */
  Proposals(Services services, HttpSettings settings, Executor blocking) {
    this.blocking = blocking;
    this.services = services;
    this.consensus = services.consensus();
    this.settings = settings;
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
    publicUrl = settings.publicUrl();
    redirects = new Redirects(settings, publicUrl);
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
        ? explained(reason, command.withoutPlacement(), rejected)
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
      case Outcome.Overloaded(String reason) -> overloaded(reason);
      case Outcome.UpgradeUnderWay(String reason) -> upgradeUnderWay(reason).response();
      case Outcome.Unknown(String reason) -> outcomeUnknown(reason + SEND_AGAIN);
    };
  }

  /** Tells people how long they are banned or muted and why, who else may do it, or when. */
  private CompletionStage<HttpResponse> explained(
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
      case AsMember(var session, ChatCommand.Chat chat) -> chat;
      default -> throw new IllegalArgumentException("slow mode concerns only messages");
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

  /**
   * The same for any number of commands that may be repeated. What is proposed together is applied
   * together, within one timeout, and all other writes wait for it.
   */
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
    for (var next : commands.stream().gather(Gatherers.windowFixed(portion)).toList()) {
      List<Outcome> latest = await(consensus.submitAll(next, redirects.forwards(request)));
      outcomes.addAll(latest);
      if (!latest.stream().allMatch(Outcome.Applied.class::isInstance)) {
        break;
      }
    }
    Function<ChatResult.Reason, HttpResponse> rejected = why -> Rejections.of(why, "").response();
    for (int i = 0; i < outcomes.size(); i++) {
      if (i >= portion && !(outcomes.get(i) instanceof Outcome.Applied)) {
        // The usual answers would say that nothing was written.
        return outcomeUnknown("Only a part has certainly taken effect. Send the request again.");
      }
      if (!(outcomes.get(i) instanceof Outcome.Applied(ChatResult.Accepted done))) {
        return await(respond(request, commands.get(i), outcomes.get(i), Responses::ok, rejected));
      }
    }
    await(consensus.awaitOwnWrites());
    return accepted.get();
  }

  /**
   * Does expensive work that ends with a proposal. If this node would redirect the proposal anyway,
   * it redirects the request at once instead.
   */
  public HttpResponse orRedirect(Request request, Supplier<HttpResponse> work) {
    return consensus.status().isLeader() || redirects.forwards(request)
        ? work.get()
        : redirect(request, consensus.status().leader());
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

  /** Adds something to the audit log that an administrator did outside of the chat. */
  public void note(Request request, String action, String target) {
    note(request.addressName(), action, target);
  }

  /** The same for a client of another node. */
  public void note(String address, String action, String target) {
    consensus.submitAndForget(
        new ModerationCommand.Note(Origin.administrator(address), action, target));
  }

  /** Returns the base URL for links that people can open. */
  public String publicUrl(Request request) {
    return publicUrl
        .or(
            () ->
                request
                    .header("Host")
                    .map(host -> request.http().getUri().getScheme() + "://" + host))
        .orElse("");
  }

  /** Redirects a command that only the leader can propose. */
  public HttpResponse redirect(Request request, Optional<Member> leader) {
    return redirects.toLeader(request, leader);
  }

  /** Returns whether a change of the members or the leader is forwarded instead of redirected. */
  public boolean forwardsChange(Request request) {
    return redirects.forwardsChange(request);
  }

  /** Redirects to the leader's own address, for operators. */
  public HttpResponse redirectToNode(Request request, Optional<Member> leader) {
    return redirects.toNode(request, leader);
  }

  public static HttpResponse overloaded(String reason) {
    return Problem.of(ProblemType.OVERLOADED, reason).with("Retry-After", "1").response();
  }

  public static Problem upgradeUnderWay(String reason) {
    return Problem.of(
            ProblemType.UPGRADE_UNDER_WAY,
            "The cluster is being upgraded (%s). Try again when all nodes run the new version."
                .formatted(reason))
        .with("Retry-After", "30");
  }

  public static HttpResponse outcomeUnknown(String reason) {
    return Problem.of(ProblemType.OUTCOME_UNKNOWN, reason).response();
  }
}

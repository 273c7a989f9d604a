package dchat.webhook;

import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.chat.webhook.Hook;
import dchat.http.api.HttpSettings;
import dchat.http.api.Request;
import dchat.http.message.ProblemException;
import dchat.service.Outcome;
import dchat.service.Services;
import dchat.storage.RootCause;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to the programs for which they are meant, and posts the answers. Only the leader
 * does this. The chat stores which messages wait for an answer, so the next leader continues. Each
 * program gets one message after the other.
 */
public final class OutgoingHooks {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingHooks.class);
  private static final String JOB = "outgoing webhooks";
  private static final Duration LOOK_EVERY = Duration.ofMillis(250);

  /** Nobody expects that an old command still takes effect, for example after an outage. */
  private static final Duration TOO_OLD = Duration.ofMinutes(5);

  private final Services services;
  private final ProgramClient client;
  private final int maxTextLength;
  private final Executor blocking;

  /** The webhooks whose program is busy with a message. */
  private final Set<String> busy = ConcurrentHashMap.newKeySet();

  private OutgoingHooks(
      ActorSystem<?> system, HttpSettings settings, Services services, Executor blocking) {
    this.services = services;
    this.blocking = blocking;
    client = new ProgramClient(system, settings.hookTargets(), settings.outboundProxy(), blocking);
    maxTextLength = settings.maxTextLength();
  }

  /**
   * @param blocking runs queries and looks up addresses
   */
  public static Cancellable start(
      ActorSystem<?> system, HttpSettings settings, Services services, Executor blocking) {
    var hooks = new OutgoingHooks(system, settings, services, blocking);
    return services.jobs().every(JOB, LOOK_EVERY, system.executionContext(), hooks::look);
  }

  private void look() {
    if (!services.consensus().status().isLeader()) {
      return;
    }
    for (Hook hook : services.moderation().hooks().values()) {
      if (next(hook).isPresent() && busy.add(hook.key())) {
        answerNext(hook.key())
            .whenComplete(
                (done, failure) -> {
                  busy.remove(hook.key());
                  if (failure != null) {
                    services.jobs().failed(JOB, failure);
                  }
                });
      }
    }
  }

  private static Optional<Hook.Call> next(Hook hook) {
    return hook.target().flatMap(target -> target.waiting().stream().findFirst());
  }

  /** A new leader may not have applied yet that its predecessor has posted the answer. */
  private CompletionStage<Boolean> answerNext(String key) {
    return services
        .consensus()
        .awaitLatest()
        .thenComposeAsync(
            latest -> {
              Optional<Hook> hook = services.moderation().hook(key);
              Optional<Hook.Call> call = hook.flatMap(OutgoingHooks::next);
              return call.isEmpty()
                  ? CompletableFuture.completedFuture(false)
                  : answer(hook.get(), hook.get().target().orElseThrow(), call.get())
                      .thenCompose(services.consensus()::submitUntilKnown)
                      .thenApply(outcome -> outcome instanceof Outcome.Applied);
            },
            blocking);
  }

  private CompletionStage<EndHookCall> answer(Hook hook, Hook.Target target, Hook.Call call) {
    Optional<ChatEvent> message = message(hook, call).filter(found -> found.text().isPresent());
    if (message.isEmpty()) {
      // It was deleted or hidden in the meantime.
      return CompletableFuture.completedFuture(end(hook, call, "", false));
    }
    return text(hook, target, call, message.get())
        .thenApply(text -> end(hook, call, text, false))
        .exceptionally(failure -> failed(hook, call, failure));
  }

  /** Reads as the webhook's creator, because the room may have become private since the call. */
  private Optional<ChatEvent> message(Hook hook, Hook.Call call) {
    return services.history().eventsAfter(call.message() - 1, 1, hook.reader()).stream()
        .filter(event -> event.index() == call.message())
        .flatMap(event -> chatEvent(event).stream())
        .findFirst();
  }

  private static Optional<ChatEvent> chatEvent(Event event) {
    return switch (event) {
      case ChatEvent message -> Optional.of(message);
      case PersonalEvent.Addressed addressed -> Optional.of(addressed.event());
      case PersonalEvent other -> Optional.empty();
    };
  }

  private CompletionStage<String> text(
      Hook hook, Hook.Target target, Hook.Call call, ChatEvent message) {
    if (services.clock().millis() - call.atMillis() > TOO_OLD.toMillis()) {
      return CompletableFuture.failedFuture(
          new NoAnswerException(
              "the message couldn't be sent within " + TOO_OLD.toMinutes() + " minutes"));
    }
    boolean isExternal = services.moderation().isLimited(call.account());
    return client
        .send(URI.create(target.url()), ProgramCall.of(hook, target, message, isExternal))
        .thenApplyAsync(body -> text(body, message.room()), blocking);
  }

  /** Reads an answer like a message that the program sends by itself. */
  private String text(HookBody body, String room) {
    String start =
        new String(body.bytes(), 0, Math.min(body.bytes().length, 100), StandardCharsets.UTF_8)
            .strip()
            .toLowerCase(Locale.ROOT);
    if (start.startsWith("<!doctype") || start.startsWith("<html")) {
      throw new NoAnswerException("it sent a web page instead of a text");
    }
    try {
      ProgramMessage answer = body.read(Optional.empty());
      if (!answer.text().isEmpty() && body.isEphemeral()) {
        throw new NoAnswerException(
            "its answer was marked as ephemeral, and DChat can't show a message to only one"
                + " person");
      }
      return answer.text().isEmpty() ? "" : answer.textFor(room, maxTextLength);
    } catch (ProblemException e) {
      throw new NoAnswerException("its answer isn't valid JSON or text", e);
    }
  }

  private static EndHookCall failed(Hook hook, Hook.Call call, Throwable failure) {
    Throwable reason = failure instanceof CompletionException e ? e.getCause() : failure;
    String why = reason instanceof NoAnswerException ? reason.getMessage() : "an unexpected error";
    Throwable root = RootCause.of(reason);
    // RootCause would blame the disk for a timeout.
    boolean isExplained = root instanceof NoAnswerException || root instanceof TimeoutException;
    LOG.warn(
        "The program of the webhook {} didn't answer: {}",
        hook.name(),
        isExplained ? why : why + " (" + RootCause.describe(root) + ")");
    return end(hook, call, hook.name() + " didn't answer: " + why + ".", true);
  }

  private static EndHookCall end(Hook hook, Hook.Call call, String text, boolean failed) {
    return new EndHookCall(hook.name(), call.message(), Request.newId(), text, failed);
  }
}

package dchat.webhook;

import static org.apache.pekko.http.javadsl.server.Directives.extractUri;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.NamedThread;
import dchat.chat.command.Sha256;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.PostByHook.Arrival;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import dchat.chat.command.WebhookCommand.SignOfLife;
import dchat.chat.conversation.Room;
import dchat.chat.webhook.Hook;
import dchat.chat.webhook.HookQueries;
import dchat.chat.webhook.OversizedRequests;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Problem;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.MentionSyntax;
import dchat.service.Tokens;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/hooks/{name}/{token}}: the URL at which a sender posts messages, as at Slack's. */
public final class HookDeliveries extends Endpoint {
  /** The body of the answer is taken: Grafana and others take all but "ok" for a failure. */
  private static final String THREAD_HEADER = "X-DChat-Thread";

  /** Alerts of a large outage may be longer than any command. */
  private static final int MAX_BYTES = 1 << 20;

  private static final int SMALL_BYTES = 16 << 10;

  /**
   * Large bodies wait for one thread, because converting one can take a second and about ten times
   * its size, which the heap's reserve covers.
   */
  private final Executor forLarge;

  private final HookFiles files;
  private final HookQueries queries;

  public HookDeliveries(ActorSystem<?> system, Context context) {
    super(context);
    forLarge = system.dispatchers().lookup(DispatcherSelector.fromConfig("dchat-large-bodies"));
    files = new HookFiles(services);
    queries = new HookQueries(services.history());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/hooks/{name}/{token}",
        (name, token) ->
            post(
                () ->
                    extractUri(url -> api.anyone(request -> deliver(request, url, name, token)))));
  }

  private CompletionStage<HttpResponse> deliver(
      Request request, Uri url, String name, String token) {
    String hash = Tokens.hash(token);
    return lookups
        .inMemory(
            () -> services.moderation().hook(name).filter(hook -> hook.tokenHash().equals(hash)),
            () -> Rejections.of(Reason.UNKNOWN_HOOK, name))
        .thenCompose(hook -> receive(request, url, hook));
  }

  private CompletionStage<HttpResponse> receive(Request request, Uri url, Hook hook) {
    CompletionStage<byte[]> body = request.body(MAX_BYTES);
    return body.thenCompose(
            bytes ->
                body.thenComposeAsync(
                    _ -> publish(request, url, hook, bytes),
                    bytes.length > SMALL_BYTES ? forLarge : blocking))
        .whenComplete((response, failure) -> reportIfTooLarge(request, hook, failure));
  }

  private void reportIfTooLarge(Request request, Hook hook, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof ProblemException refused
        && refused.problem().type() == ProblemType.BODY_TOO_LARGE) {
      PostByHook report = OversizedRequests.report(hook, Request.newId(), request.bodyLength());
      // Above the webhook's limit, this drops the report. The sender still gets its 413.
      proposals.count(request, report);
      services.consensus().submitUntilKnown(report);
    }
  }

  private CompletionStage<HttpResponse> publish(Request request, Uri url, Hook hook, byte[] body) {
    // An empty body has no form, whatever its type says.
    ProgramMessage message =
        body.length == 0
            ? new ProgramMessage("")
            : new HookBody(request.entityType(), body).read(request.header("X-GitHub-Event"));
    boolean isWatchdog =
        message.thread().alerts().filter(ThreadFields.Group::isWatchdog).isPresent();
    if (hook.alarm().expects() && (body.length == 0 || isWatchdog)) {
      return signOfLife(request, hook);
    }
    if (message.text().isEmpty()) {
      throw ProblemType.MISSING_FIELD.exception(
          "The message is empty. Send text, attachments or blocks as to Slack, or alerts as"
              + " Alertmanager does.");
    }
    String room = room(hook, message);
    String whole = message.textFor(room);
    Optional<String> keyHeader = keyHeader(request);
    Optional<String> key = keyHeader.flatMap(request::header);
    var sent = new Received(body, ThreadFields.inUrl(url), key, host(request));
    PostByHook post =
        command(hook, sent, message, room, settings.maxTextLength(), services.groups());
    // Before the file, so that a sender that is too fast stores nothing.
    proposals.count(request, post);
    CompletionStage<Optional<String>> file =
        post.text().equals(whole)
            ? CompletableFuture.completedFuture(Optional.empty())
            : files.store(hook, whole);
    return file.thenCompose(
        stored ->
            proposals.submitPatiently(
                request,
                post.withFile(stored),
                key.isPresent(),
                this::posted,
                reason -> rejection(reason, keyHeader).response()));
  }

  /** What matters about a request besides its message. */
  record Received(byte[] body, ThreadFields inUrl, Optional<String> key, String host) {}

  /** Returns the command for a message, without its file. */
  static PostByHook command(
      Hook hook,
      Received sent,
      ProgramMessage message,
      String room,
      int maxLength,
      Set<String> groups) {
    String text = message.textFor(room, maxLength);
    ThreadFields fields = message.thread().or(sent.inUrl());
    Optional<NamedThread> thread = fields.named();
    String host = Tokens.hash(sent.host());
    return new PostByHook(
        hook.tokenHash(),
        sent.key().map(given -> messageId(hook, given)).orElseGet(Request::newId),
        user(message),
        text,
        Delivery.of(content(sent.body(), sent.inUrl(), sent.key()), subject(thread)),
        Optional.of(
            message.thread().alerts().isPresent() && thread.isPresent()
                ? Arrival.ofAlerts(host, subject(thread))
                : new Arrival(host, subject(thread))),
        Optional.empty(),
        thread,
        Optional.of(fields.beyond(omittedGroups(message.textFor(room), text, groups))));
  }

  private CompletionStage<HttpResponse> signOfLife(Request request, Hook hook) {
    var sign = new SignOfLife(hook.tokenHash());
    proposals.count(request, sign);
    return proposals.submitPatiently(
        request,
        sign,
        true,
        accepted -> Responses.text("ok", accepted),
        reason -> rejection(reason, Optional.empty()).response());
  }

  /**
   * Returns the groups that only the omitted part of a text mentions. If they page, that counts.
   */
  private static List<String> omittedGroups(String whole, String text, Set<String> groups) {
    if (text.equals(whole)) {
      return List.of();
    }
    List<String> shown = MentionSyntax.marked(text, groups::contains);
    return MentionSyntax.marked(whole, groups::contains).stream()
        .filter(group -> !shown.contains(group))
        .toList();
  }

  /** The same body may mean "firing" at one URL, and "resolved" at another. */
  private static String content(byte[] body, ThreadFields inUrl, Optional<String> key) {
    return Tokens.hash(
        HexFormat.of().formatHex(Sha256.of(body)) + key.orElse("") + inUrl.identity());
  }

  /**
   * Senders keep the order of one alert's messages, but not that of different alerts. A reply by id
   * goes on with a message that had no key, so it has no subject either.
   */
  private static String subject(Optional<NamedThread> thread) {
    return thread.filter(named -> named.message().isEmpty()).map(NamedThread::key).orElse("");
  }

  private HttpResponse posted(Accepted accepted) {
    HttpResponse ok = Responses.text("ok", accepted);
    return queries
        .rootId(accepted.index())
        .map(root -> ok.addHeader(RawHeader.create(THREAD_HEADER, root)))
        .orElse(ok);
  }

  /** Returns the name by which the sender knows the webhook's room. It may be a former one. */
  private String room(Hook hook, ProgramMessage message) {
    Optional<Room> room = services.chat().get().room(hook.room());
    return room.flatMap(found -> found.formerNames().stream().filter(message::isFor).findAny())
        .or(() -> room.map(Room::name))
        .orElse("");
  }

  private static Optional<String> user(ProgramMessage message) {
    return message
        .user()
        .map(wanted -> wanted.strip().replaceAll("\\s+", "-"))
        .filter(wanted -> ChatSyntax.isName(wanted) && !ChatSyntax.isReserved(wanted));
  }

  /**
   * Returns the host and port that the sender has used. The node would be wrong: behind a load
   * balancer, different nodes get different messages, and no copies.
   */
  private static String host(Request request) {
    return request
        .header("X-Forwarded-Host")
        .or(() -> request.header("Host"))
        .orElse("")
        .toLowerCase(Locale.ROOT);
  }

  /**
   * A key becomes the id of the message, so it lasts as long as other ids. The token is part of the
   * hash, so that nobody else can take the id first.
   */
  private static String messageId(Hook hook, String key) {
    return Tokens.hash(hook.tokenHash() + " " + key).substring(0, 32);
  }

  private static Problem rejection(Reason reason, Optional<String> keyHeader) {
    return reason == Reason.ID_REUSED && keyHeader.isPresent()
        ? Problem.ofField(
            ProblemType.ID_REUSED,
            keyHeader.get(),
            "This key was already used for a different message. Give each message a new one.")
        : Rejections.of(reason, "for this webhook any more");
  }

  /** Returns the header in which some senders identify a message and its copies. */
  private static Optional<String> keyHeader(Request request) {
    return Stream.of("Idempotency-Key", "X-GitHub-Delivery", "X-Gitlab-Event-UUID")
        .filter(name -> request.header(name).filter(key -> !key.isBlank()).isPresent())
        .findFirst();
  }
}

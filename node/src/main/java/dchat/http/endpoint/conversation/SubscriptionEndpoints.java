package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.annotation.JsonInclude;
import dchat.chat.account.Account;
import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.Cause;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.AttentionCommand.SetLevel;
import dchat.chat.command.AttentionCommand.SetReminder;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.Mentions;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.mail.DueQueries;
import dchat.chat.mail.MailAddresses;
import dchat.chat.paging.PageQueries;
import dchat.chat.push.PushHistory;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.MentionResolver;
import dchat.service.MentionSyntax;
import dchat.service.MisnamedPeople.Misnamed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** What a person wants from one conversation, and whom a text would notify there. */
public final class SubscriptionEndpoints extends ConversationResource {
  /** Clients ask the sender before a message notifies more people. */
  private static final int MAX_UNASKED = 20;

  private static final int MAX_AWAY = 20;

  private static final Duration LATEST_REMINDER = Duration.ofDays(10 * 366);

  /**
   * Whom a text would reach.
   *
   * @param unreachable the names of people in it who can't read the conversation
   * @param misnamed those whom it calls by their display name, which isn't a mention
   * @param away those whom it addresses personally, and whom neither a session nor a mail reaches
   * @param mentions the names in it that mean somebody
   * @param pages the groups that it would page as a new message
   */
  private record Preview(
      long notified,
      List<String> unreachable,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Misnamed> misnamed,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> away,
      boolean confirm,
      List<String> mentions,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> pages,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> called) {}

  /** Makes a command from the sender's session and the conversation in the path. */
  private interface Change extends BiFunction<SessionRef, Conversation, AttentionCommand> {}

  private final ActivityHistory activity;
  private final MentionResolver mentions;

  public SubscriptionEndpoints(Context context) {
    super(context);
    activity = new ActivityHistory(services.history());
    mentions = new MentionResolver(services.chat(), services.accounts(), services.presence());
  }

  @Override
  Route routes(Kind kind) {
    return concat(
        api.resource(
            kind.path + "/star",
            name ->
                concat(
                    put(() -> change(kind, name, request -> star(true))),
                    delete(() -> change(kind, name, request -> star(false))))),
        api.resource(
            kind.path + "/notifications",
            name -> put(() -> change(kind, name, SubscriptionEndpoints::setLevel))),
        api.resource(
            kind.path + "/unread",
            name -> put(() -> change(kind, name, SubscriptionEndpoints::markUnread))),
        api.resource(
            kind.path + "/messages/{id}/saved",
            (name, id) ->
                concat(
                    put(() -> change(kind, name, request -> save(id, request))),
                    delete(() -> change(kind, name, request -> save(id, false))))),
        api.resource(
            kind.path + "/audience",
            name ->
                post(() -> asMember((request, member) -> preview(request, member, kind, name)))));
  }

  /**
   * @param read checks the rest of the request
   */
  private Route change(Kind kind, String name, Function<Request, Change> read) {
    return asMember(
        (request, member) -> {
          Supplier<Conversation> conversation = named(kind, name, Optional.of(member));
          AttentionCommand command =
              read.apply(request).apply(member.session(), conversation.get());
          return proposals.submit(
              request, command, Responses::ok, reason -> refusal(reason, command, name).response());
        });
  }

  private static Problem refusal(Reason reason, AttentionCommand command, String name) {
    return reason == Reason.UNKNOWN_MESSAGE
            && (command instanceof SetLevel || command instanceof AttentionCommand.Star)
        ? Problem.ofField(
            ProblemType.UNKNOWN_MESSAGE, "user", "This group has no messages yet. Write one first.")
        : Rejections.of(reason, name);
  }

  private static Change star(boolean starred) {
    return (session, where) -> new AttentionCommand.Star(session, where, starred);
  }

  private static Change setLevel(Request request) {
    String level = await(request.fields("level")).required("level");
    if (!SetLevel.LEVELS.contains(level)) {
      throw JsonFields.wrongType("level", "one of " + String.join(", ", SetLevel.LEVELS));
    }
    return (session, where) -> new SetLevel(session, where, level);
  }

  private static Change markUnread(Request request) {
    long index = await(request.fields("index")).number("index");
    return (session, where) -> new AttentionCommand.MarkUnread(session, where, index);
  }

  /** The rule refuses a time in the past, because only it can tell a late repetition. */
  private Change save(String id, Request request) {
    String message = Valid.id("id", id);
    JsonFields fields = await(request.optionalFields("remindAt"));
    if (fields.isNull("remindAt")) {
      return (session, where) -> new SetReminder(session, where, message, SetReminder.NEVER);
    }
    if (!fields.has("remindAt")) {
      return save(id, true);
    }
    Instant at = fields.time("remindAt");
    if (!at.isAfter(Instant.ofEpochSecond(1))) {
      throw Rejections.of(Reason.TIME_PASSED, id).asException();
    }
    if (at.isAfter(services.clock().instant().plus(LATEST_REMINDER))) {
      throw JsonFields.wrongType("remindAt", "at most 10 years ahead");
    }
    return (session, where) -> new SetReminder(session, where, message, at.toEpochMilli());
  }

  private static Change save(String id, boolean saved) {
    String message = Valid.id("id", id);
    return (session, where) -> new AttentionCommand.Save(session, where, message, saved);
  }

  private HttpResponse preview(Request request, Caller member, Kind kind, String name) {
    Supplier<Conversation> conversation = named(kind, name, Optional.of(member));
    request.parameters();
    JsonFields fields = await(request.fields("text"));
    // Clients ask who is away when a direct conversation is opened.
    String text =
        kind == Kind.DIRECT
            ? Valid.text("text", fields.required("text"), settings.maxTextLength())
            : fields.text("text", settings.maxTextLength());
    VisiblePeople known = peopleVisibleTo(member.id());
    Mentions found = known.filter(mentions.in(text, false), services.accounts()::named);
    Conversation where = conversation.get();
    Predicate<Long> mayRead = readers(where, member);
    Map<Long, Cause> reached =
        query(
            () ->
                activity.audience(
                    member.id(), where, mayPost(where, member) ? found : found.withoutRoom()));
    long notified = reached.keySet().stream().filter(known::includes).filter(mayRead).count();
    List<String> unreachable =
        reached.keySet().stream()
            .filter(known::includes)
            .filter(mayRead.negate())
            .flatMap(account -> services.accounts().withId(account).stream())
            .map(Account::name)
            .sorted(String.CASE_INSENSITIVE_ORDER)
            .toList();
    List<Misnamed> misnamed = mentions.misnamed(text, found, member.id(), known);
    if (services.moderation().isLimited(member.id()) && misnamed.isEmpty()) {
      // Hidden and invented names get the same hint.
      unreachable =
          Stream.concat(
                  unreachable.stream(), MentionSyntax.namesExcept(found.names(), text).stream())
              .toList();
    }
    boolean confirm = notified > MAX_UNASKED || !unreachable.isEmpty() || !misnamed.isEmpty();
    List<String> pages = pages(found, where, member);
    List<Long> addressed =
        Stream.concat(
                where.partners().stream().map(Conversation.With::partner),
                found.accounts().stream())
            .distinct()
            .filter(known::includes)
            .filter(mayRead)
            .toList();
    Optional<List<String>> called =
        pages.isEmpty() ? Optional.empty() : Optional.of(query(() -> called(pages, where, member)));
    return Json.response(
        new Preview(
            notified,
            unreachable,
            misnamed,
            away(addressed, called.orElse(List.of())),
            confirm,
            found.names(),
            pages,
            called));
  }

  /** Returns the people who have no live session, get no e-mail, and whom no page will reach. */
  private List<String> away(List<Long> addressed, List<String> called) {
    long now = services.clock().millis();
    var addresses = new MailAddresses(services.history());
    var mails = new DueQueries(services.history());
    Predicate<Long> getsMail =
        id ->
            services.mail().isPresent()
                && !services.moderation().isBanned(id, now)
                && mails
                    .mailbox(DueQueries.Topic.MESSAGES, id)
                    .filter(box -> !box.address().hasBounced())
                    .isPresent();
    var devices = new PushHistory(services.history());
    Predicate<Account> isPaged =
        account ->
            called.contains(account.name())
                && !services.namesWithPush(devices.subscribersOf(account.id())).isEmpty();
    return query(
        () ->
            addressed.stream()
                .filter(id -> !services.moderation().isDeactivated(id))
                .flatMap(id -> services.accounts().withId(id).stream())
                .filter(account -> account.sessions().stream().noneMatch(it -> it.livesAt(now)))
                .filter(account -> !getsMail.test(account.id()) && !addresses.isBot(account.id()))
                .filter(isPaged.negate())
                .limit(MAX_AWAY)
                .map(Account::name)
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList());
  }

  private List<String> called(List<String> groups, Conversation where, Caller member) {
    var queries = new PageQueries(services.history());
    return where.room().flatMap(services::room).stream()
        .flatMap(
            room ->
                groups.stream()
                    .map(
                        group ->
                            queries.calledAtOnce(group, room, member.id(), services.moderation())))
        .flatMap(List::stream)
        .distinct()
        .flatMap(account -> services.accounts().withId(account).stream())
        .map(Account::name)
        .sorted(String.CASE_INSENSITIVE_ORDER)
        .toList();
  }

  private List<String> pages(Mentions found, Conversation where, Caller member) {
    if (found.groups().isEmpty()
        || where.room().isEmpty()
        || services.moderation().isLimited(member.id())) {
      return List.of();
    }
    return found.groups().stream()
        .filter(query(new PageQueries(services.history())::groups)::containsKey)
        .toList();
  }

  private boolean mayPost(Conversation where, Caller member) {
    Predicate<Room> allowed =
        new PeopleQueries(services.history())
            .mayPost(services.chat().get(), OptionalLong.of(member.id()));
    return where.room().flatMap(services::room).map(allowed::test).orElse(true);
  }

  private Predicate<Long> readers(Conversation where, Caller member) {
    if (where instanceof Conversation.InRoom(String name)) {
      Room room = await(lookups.room(name, OptionalLong.of(member.id())));
      return account -> room.isVisibleTo(OptionalLong.of(account));
    }
    return account -> where.partners().stream().anyMatch(with -> with.partner() == account);
  }
}

package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.annotation.JsonInclude;
import dchat.chat.account.Account;
import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.Cause;
import dchat.chat.command.Conversation;
import dchat.chat.command.Mentions;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.mail.DueQueries;
import dchat.chat.mail.MailAddresses;
import dchat.chat.paging.PageQueries;
import dchat.chat.push.PushHistory;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.MentionResolver;
import dchat.service.MentionSyntax;
import dchat.service.MisnamedPeople.Misnamed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Tells a writer whom a text would notify or page in a conversation, before it is sent. */
public final class AudienceEndpoint extends ConversationResource {
  /** Clients ask the sender before a message notifies more people. */
  private static final int MAX_UNASKED = 20;

  private static final int MAX_AWAY = 20;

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

  private final ActivityHistory activity;
  private final MentionResolver mentions;

  public AudienceEndpoint(Context context) {
    super(context);
    activity = new ActivityHistory(services.history());
    mentions = new MentionResolver(services.chat(), services.accounts(), services.presence());
  }

  @Override
  Route routes(Kind kind) {
    return api.resource(
        kind.path + "/audience",
        name -> post(() -> asMember((request, member) -> preview(request, member, kind, name))));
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
                && mails
                    .mailbox(DueQueries.Topic.MESSAGES, id)
                    .filter(
                        box ->
                            box.mayGetMail(services.moderation(), now)
                                && !box.address().hasBounced())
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

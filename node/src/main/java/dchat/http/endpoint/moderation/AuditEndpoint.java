package dchat.http.endpoint.moderation;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.audit.AuditSentences;
import dchat.chat.Page;
import dchat.chat.account.Account;
import dchat.chat.command.Role;
import dchat.chat.moderation.ModerationHistory;
import dchat.chat.moderation.ModerationHistory.AuditEntry;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /v1/audit}: who did what to whom, newest first. */
public final class AuditEndpoint extends Endpoint {
  private static final int MAX_ENTRIES = 1_000;

  /** How an entry about a group stores a member. */
  private static final Pattern MEMBER = Pattern.compile("account (\\d+)");

  private final ModerationHistory history;

  public AuditEndpoint(Context context) {
    super(context);
    history = new ModerationHistory(services.history());
  }

  @Override
  public Route routes() {
    return api.resource("/v1/audit", () -> get(() -> asAuthority(this::audit)));
  }

  private HttpResponse audit(Request request, Authority by) {
    QueryParameters parameters = request.parameters("before", "limit");
    long before = parameters.number("before").orElse(Long.MAX_VALUE);
    int limit = parameters.number("limit", 1, MAX_ENTRIES, 100);
    require(Role.MODERATOR, by);
    return answerFromDatabase(() -> page(history.audit(by.id(), before, limit)));
  }

  private ObjectNode page(Page<AuditEntry> page) {
    return Json.object()
        .putPOJO("entries", page.items().stream().map(this::withSentence).toList())
        .put("more", page.more())
        .put("prev", page.items().isEmpty() ? null : page.items().getLast().index());
  }

  private ObjectNode withSentence(AuditEntry entry) {
    ObjectNode json = json(entry);
    if (entry.action().startsWith("group-") && json.has("reason")) {
      json.put("reason", MEMBER.matcher(entry.reason()).replaceAll(this::name));
    }
    String reason = json.path("reason").asText();
    return json.put(
        "sentence", AuditSentences.of(entry.actor(), entry.action(), entry.target(), reason));
  }

  /** A deleted account keeps its number. */
  private String name(MatchResult member) {
    Optional<Account> account = services.accounts().withId(Long.parseLong(member.group(1)));
    return Matcher.quoteReplacement(account.map(Account::name).orElse(member.group()));
  }

  /** Omits empty fields. */
  public static ObjectNode json(AuditEntry entry) {
    ObjectNode json =
        Json.object()
            .put("index", entry.index())
            .put("at", Json.time(entry.atMillis()))
            .put("actor", entry.actor())
            .put("action", entry.action())
            .put("target", entry.target());
    if (!entry.reason().isEmpty()) {
      json.put("reason", entry.reason());
    }
    if (!entry.address().isEmpty()) {
      json.put("address", entry.address());
    }
    return json;
  }
}

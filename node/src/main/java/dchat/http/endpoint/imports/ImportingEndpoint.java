package dchat.http.endpoint.imports;

import dchat.chat.account.Account;
import dchat.chat.command.ImportCommand.RecountThreads;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.imports.ImportHistory;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** What the routes of {@code dchat import} share. */
abstract class ImportingEndpoint extends Endpoint {
  /** Longer than the messages that people can send here by default. */
  static final int MAX_TEXT = 16_384;

  static final int MAX_MEMBERS = 10_000;

  /** So many commands are proposed at once to count threads. */
  private static final int RECOUNTS = 100;

  final ImportHistory history;

  ImportingEndpoint(Context context) {
    super(context);
    history = new ImportHistory(services.history());
  }

  /** Reads the body of an owner's request. */
  final JsonFields ownersFields(Request request, Authority by, String... known) {
    JsonFields fields = await(request.fields(known));
    require(Role.OWNER, by);
    request.parameters();
    return fields;
  }

  final Room room(String id) {
    return await(
        lookups.inDatabase(
            () -> history.room(id, services.chat().get()),
            () ->
                Problem.ofField(
                    ProblemType.UNKNOWN_ROOM,
                    "id",
                    "This import hasn't started, or its room has been deleted.")));
  }

  final void requireSpace() {
    if (services.diskIsAlmostFull()) {
      throw ProblemType.STORAGE_FULL.exception(
          "The server's disk is almost full. Make room, then repeat the import.");
    }
  }

  /** Leaves out the names that have no account here. */
  final List<Long> accounts(JsonFields fields, String field, int max) {
    return fields.ids(field, max).stream()
        .flatMap(name -> services.accounts().named(name).stream())
        .map(Account::id)
        .toList();
  }

  /** Looks up the account that a field names. */
  final Account account(String name) {
    return services
        .accounts()
        .named(name)
        .orElseThrow(
            () ->
                ProblemType.UNKNOWN_ACCOUNT.exception(
                    "account", "There is no account " + name + "."));
  }

  /** Counts the threads again whose earlier replies have changed, and goes on. */
  final HttpResponse afterRecount(Request request, Authority by, Supplier<HttpResponse> next) {
    long left = Math.ceilDiv(query(history::staleThreads), RecountThreads.THREADS);
    for (; left > 0; left -= RECOUNTS) {
      var recounts =
          Collections.nCopies((int) Math.min(left, RECOUNTS), new RecountThreads(by.origin()));
      HttpResponse done = proposals.submitAsOne(request, recounts, HttpResponse::create);
      if (!done.status().isSuccess()) {
        return done;
      }
    }
    return next.get();
  }
}

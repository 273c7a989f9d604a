package dchat.http.endpoint.imports;

import dchat.chat.account.Account;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ImportCommand.Participant;
import dchat.chat.command.Origin;
import dchat.chat.imports.ImportHistory;
import dchat.chat.imports.ImportedPeople;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The people of a direct conversation of another chat.
 *
 * @param placeholders those that exist, by the ids of people
 */
record Participants(String chat, List<Person> people, Map<String, Long> placeholders) {

  record Person(String id, String user, Optional<Long> account) {}

  /** Reads the field {@code participants}. */
  static Participants of(String chat, JsonFields fields, Function<String, Account> accounts) {
    List<JsonFields> given = fields.objects("participants", "id", "user", "account");
    if (given.size() > Conversation.MAX_PARTICIPANTS) {
      throw ProblemType.TOO_MANY_PARTICIPANTS.exception(
          "participants",
          "A direct conversation has at most %d participants. Import a private room instead."
              .formatted(Conversation.MAX_PARTICIPANTS));
    }
    List<Person> people =
        given.stream()
            .map(
                one ->
                    new Person(
                        one.requiredId("id"),
                        one.name("user"),
                        one.optionalName("account").map(accounts).map(Account::id)))
            .toList();
    if (people.stream().allMatch(person -> person.account().isEmpty())) {
      throw ProblemType.UNKNOWN_ACCOUNT.exception(
          "participants", "A direct conversation needs at least one participant with an account.");
    }
    return new Participants(chat, people, Map.of());
  }

  /** Looks up the placeholders. Blocks on the disk. */
  Participants withPlaceholders(ImportedPeople known) {
    List<String> ids =
        Stream.concat(people.stream().map(Person::id), Stream.of(ImportedPeople.history(chat)))
            .toList();
    return new Participants(chat, people, known.placeholders(ids));
  }

  List<AddPlaceholder> missingPlaceholders(Origin by) {
    return Stream.concat(
            people.stream()
                .filter(person -> person.account().isEmpty())
                .map(
                    person ->
                        new AddPlaceholder(
                            by, person.id(), ChatSyntax.withEnding(person.user(), "-imported"))),
            Stream.of(
                new AddPlaceholder(
                    by, ImportedPeople.history(chat), ChatSyntax.withEnding(chat, "-history"))))
        .filter(add -> !placeholders.containsKey(add.person()))
        .toList();
  }

  /** Returns the account or the placeholder of the participant with this name. */
  long author(String user) {
    return people.stream()
        .filter(person -> person.user().equals(user))
        .findFirst()
        .map(person -> resolved(person).account())
        .orElseThrow(
            () ->
                ProblemType.UNKNOWN_ACCOUNT.exception(
                    "user", "The author " + user + " isn't one of the participants."));
  }

  List<Participant> resolved() {
    return people.stream().map(this::resolved).toList();
  }

  private Participant resolved(Person person) {
    long placeholder = placeholders.getOrDefault(person.id(), 0L);
    return person
        .account()
        .map(account -> new Participant(account, placeholder))
        .orElseGet(() -> new Participant(placeholder, 0));
  }

  long history() {
    return placeholders.get(ImportedPeople.history(chat));
  }

  /** Returns the time of the newest message that was imported for these people. */
  Optional<Long> newestIn(ImportHistory imported) {
    return imported.newestAmong(
        resolved().stream().flatMap(one -> Stream.of(one.account(), one.replaces())).toList(),
        resolved().stream().map(Participant::account).distinct().count(),
        placeholders.getOrDefault(ImportedPeople.history(chat), 0L));
  }

  List<Long> accounts() {
    return people.stream().flatMap(person -> person.account().stream()).toList();
  }

  /** Returns the placeholders of the people who have accounts now. */
  Set<Long> replaced() {
    return resolved().stream().map(Participant::replaces).collect(Collectors.toSet());
  }
}

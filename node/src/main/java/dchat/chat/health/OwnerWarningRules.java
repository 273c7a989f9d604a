package dchat.chat.health;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation;
import dchat.chat.command.HealthCommand;
import dchat.chat.command.HealthCommand.Ending;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.RecordBackup;
import dchat.chat.command.HealthCommand.RecordFolder;
import dchat.chat.command.HealthCommand.UpdateMatters;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Place;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.MessageDetails;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes to each owner once when a matter is opened, and once when it ends. The messages are direct
 * ones from a placeholder with a reserved name, so nobody can sign in as their sender.
 */
public final class OwnerWarningRules {
  /** Further matters wait for the next message. */
  private static final int FULL_AT_CHARACTERS = 2_000;

  private final CommandBatch batch;
  private final HealthTables tables;

  /** Creates the rules for one batch. */
  public OwnerWarningRules(CommandBatch batch) {
    this.batch = batch;
    tables = new HealthTables(batch.tables().sql());
  }

  /** Applies a command. It counts as repeated if it changes no matter and writes to nobody. */
  public ChatResult apply(HealthCommand command, Moment now) throws SQLException {
    return switch (command) {
      case UpdateMatters update -> update(update, now);
      case RecordBackup() -> {
        tables.recordBackup(now.atMillis());
        yield new Accepted(now.index(), false);
      }
      case RecordFolder folder -> {
        tables.recordFolder(folder, now.index());
        yield new Accepted(now.index(), false);
      }
    };
  }

  private ChatResult update(UpdateMatters command, Moment now) throws SQLException {
    tables.expectBackups(now.atMillis());
    List<StoredMatter> before = tables.matters();
    List<Long> owners = owners();
    Map<String, StoredMatter> matters = new LinkedHashMap<>();
    for (StoredMatter matter : before) {
      List<Long> warned = matter.warned().stream().filter(owners::contains).toList();
      matters.put(matter.name(), matter.withWarned(warned));
    }
    command.ended().forEach(ending -> end(matters, ending));
    command.opened().forEach(matter -> open(matters, matter, now));
    for (long owner : owners) {
      List<StoredMatter> news = newsFor(owner, matters);
      if (!news.isEmpty()) {
        send(owner, message(news), now);
        news.forEach(matter -> matters.put(matter.name(), matter.toldTo(owner)));
        break;
      }
    }
    List<StoredMatter> after =
        matters.values().stream()
            .filter(matter -> matter.isOpen() || !matter.warned().isEmpty())
            .toList();
    if (!after.equals(before)) {
      tables.replace(after);
    }
    return new Accepted(now.index(), after.equals(before));
  }

  private List<Long> owners() {
    return batch.moderation().roles().keySet().stream()
        .filter(id -> batch.moderation().role(id) == Role.OWNER && batch.account(id).isPresent())
        .sorted()
        .toList();
  }

  private static void end(Map<String, StoredMatter> matters, Ending ending) {
    StoredMatter known = matters.get(ending.name());
    if (known == null || !known.isOpen()) {
      return;
    }
    if (ending.text().isEmpty()) {
      matters.remove(ending.name());
    } else {
      matters.put(
          ending.name(),
          new StoredMatter(known.matter(), known.openedAtMillis(), ending.text(), known.warned()));
    }
  }

  /** An owner who hasn't learned of its last end needs no second warning. */
  private static void open(Map<String, StoredMatter> matters, Matter matter, Moment now) {
    StoredMatter known = matters.get(matter.name());
    if (known == null ? matters.size() < HealthCommand.MAX_MATTERS : !known.isOpen()) {
      List<Long> warned = known == null ? List.of() : known.warned();
      matters.put(matter.name(), new StoredMatter(matter, now.atMillis(), "", warned));
    }
  }

  private static List<StoredMatter> newsFor(long owner, Map<String, StoredMatter> matters) {
    List<StoredMatter> news = new ArrayList<>();
    for (StoredMatter matter : matters.values()) {
      if (matter.isNewsFor(owner) && message(news).length() < FULL_AT_CHARACTERS) {
        news.add(matter);
      }
    }
    return news;
  }

  /** Begins with what is wrong, because a notification shows only the beginning. */
  private static String message(List<StoredMatter> news) {
    List<Matter> open =
        news.stream().filter(StoredMatter::isOpen).map(StoredMatter::matter).toList();
    String endings = lines(news.stream().map(StoredMatter::ending));
    return Stream.of(
            lines(open.stream().map(Matter::text)),
            lines(open.stream().map(Matter::advice)),
            endings.isEmpty() ? "" : "Resolved: " + endings)
        .filter(paragraph -> !paragraph.isEmpty())
        .collect(Collectors.joining("\n\n"));
  }

  private static String lines(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining("\n"));
  }

  private void send(long owner, String text, Moment now) throws SQLException {
    long sender = batch.tables().accounts().clusterSender(now.index());
    String id = "health-" + now.index();
    Place place =
        batch.tables().directs().open(new Conversation.With(owner, ""), sender, now.index());
    batch.remember(RequestIds.direct(sender, id), now.index());
    batch.addEvent(
        ChatEvent.fromCluster(id, place.where(), text, MessageDetails.NONE, now),
        place,
        Optional.of(new SessionRef(sender, 0)));
  }
}

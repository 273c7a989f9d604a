package dchat.chat.moderation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.Role;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables.Message;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for reports. The author of a message never learns that somebody has reported it, not
 * even as the owner of the room or as a moderator.
 */
public class ReportRules {
  /** How many open reports of one message a person may have. */
  private static final int MAX_PER_MESSAGE = 5;

  private final CommandBatch batch;
  private final ReportTables tables;

  public ReportRules(CommandBatch batch) {
    this.batch = batch;
    tables = new ReportTables(batch.tables().sql());
  }

  public ChatResult report(Actor actor, Report command, Moment now) throws SQLException {
    Optional<Room> room = batch.visibleRoom(actor, command.room());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    if (actor.account().isEmpty()) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Account reporter = actor.account().get();
    Optional<Message> message =
        batch.messages().reportableBy(reporter.id(), Place.of(room.get()), command.messageId());
    if (message.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    List<ReportTables.Earlier> earlier = tables.by(reporter, message.get());
    if (earlier.stream().anyMatch(one -> repeats(one, command, message.get()))) {
      return new Accepted(now.index(), true);
    }
    if (earlier.size() >= MAX_PER_MESSAGE) {
      return new Rejected(Reason.TOO_MANY_REPORTS);
    }
    boolean isNew = tables.add(command, reporter, room.get(), message.get(), now);
    if (isNew) {
      keep(command.id(), message.get());
      announce(true, room, message.get().account(), now);
    }
    return new Accepted(now.index(), !isNew);
  }

  /** Returns whether a report adds nothing to an earlier one by the same person. */
  private boolean repeats(ReportTables.Earlier earlier, Report report, Message message) {
    return !batch.ruleSet().keepsLaterReports()
        || earlier.id().equals(report.id())
        || message.text().map(earlier.text()::equals).orElse(true)
            && (report.reason().isBlank() || report.reason().equals(earlier.reason()));
  }

  /** Notifies the moderators and the room's owner, but never the author. */
  private void announce(boolean added, Optional<Room> room, long author, Moment now) {
    Set<Long> readers = new HashSet<>(batch.moderation().roles().keySet());
    readers.removeIf(account -> !batch.moderation().role(account).includes(Role.MODERATOR));
    room.flatMap(Room::owner).ifPresent(owner -> owner.account().ifPresent(readers::add));
    readers.remove(author);
    batch.tell(new PersonalEvent.ReportsChanged(now.index(), added, Set.copyOf(readers)));
  }

  protected void keep(String report, Message message) throws SQLException {
    tables.keep(report, message);
  }

  public ChatResult close(Actor actor, CloseReport command, Moment now) throws SQLException {
    Optional<ReportTables.Subject> report =
        tables.find(command.id()).filter(found -> !isHiddenFrom(actor, found.author()));
    Optional<Room> room = report.flatMap(found -> batch.roomMadeAt(found.room()));
    Optional<Room> visible = room.filter(r -> r.isVisibleTo(actor.person().id()));
    boolean may =
        visible.filter(r -> batch.permissions().moderates(actor, r)).isPresent()
            || moderatorsMayClose(room) && actor.role().includes(Role.MODERATOR);
    if (!may) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (report.isEmpty()) {
      return new Accepted(now.index(), true);
    }
    tables.delete(command.id());
    announce(false, room, report.get().author(), now);
    batch.audit(
        actor,
        visible
            .map(r -> AuditLog.Act.of("close-report", r.name()).in(r))
            .orElse(AuditLog.Act.of("close-report", "")),
        now);
    return new Accepted(now.index(), false);
  }

  protected boolean isHiddenFrom(Actor actor, long author) {
    return actor.is(author);
  }

  /**
   * @param room that moderators needn't be able to see; empty if it is deleted
   */
  protected boolean moderatorsMayClose(Optional<Room> room) {
    return true;
  }
}

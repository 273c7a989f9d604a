package dchat.chat.file;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.Permissions;
import dchat.chat.Permissions.Person;
import dchat.chat.account.Account;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.FileCommand.SetPicture;
import dchat.chat.command.Role;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.PersonalEvent;
import dchat.chat.file.FileTables.Stored;
import dchat.chat.message.AttachedFile;
import dchat.chat.message.Draft;
import dchat.chat.message.PostingRules;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** The rules for files. The caller has already checked the session. */
public class FileRules {
  private final CommandBatch batch;
  private final FileTables tables;
  private final PostingRules posting;

  public FileRules(CommandBatch batch, PostingRules posting) {
    this.batch = batch;
    this.posting = posting;
    tables = batch.tables().files();
  }

  public ChatResult add(AddFile command, Account author, Moment now) throws SQLException {
    Optional<Stored> found = tables.find(command.file().id());
    if (found.isEmpty()) {
      tables.add(command.file(), author.id(), now);
      recordUpload(command.file(), author, now);
      return new Accepted(now.index(), false);
    }
    Stored stored = found.get();
    if (stored.account() != author.id()) {
      return new Rejected(Reason.ID_REUSED);
    }
    if (stored.file().equals(command.file())) {
      return new Accepted(stored.index(), true);
    }
    return addDimensions(stored, command.file());
  }

  protected void recordUpload(SharedFile file, Account author, Moment now) throws SQLException {
    tables.addUpload(file, author.id(), now);
  }

  /**
   * A picture is announced without dimensions if its first part doesn't contain them, and again
   * with them after its last part. A repeated upload begins without them again.
   */
  protected ChatResult addDimensions(Stored stored, SharedFile announced) throws SQLException {
    if (stored.isFree() && stored.file().equals(announced.withDimensions(0, 0))) {
      tables.setDimensions(stored.index(), announced);
      return new Accepted(stored.index(), false);
    }
    return announced.equals(stored.file().withDimensions(0, 0))
        ? new Accepted(stored.index(), true)
        : new Rejected(Reason.ID_REUSED);
  }

  public ChatResult addPart(AddFilePart command, Account author, Moment now) throws SQLException {
    Optional<Stored> found =
        tables.find(command.file()).filter(file -> file.account() == author.id());
    if (found.isEmpty()
        || command.bytes().length == 0
        || command.bytes().length != found.get().file().bytesIn(command.number())) {
      return new Rejected(Reason.UNKNOWN_FILE);
    }
    var part = new PartKey(found.get().index(), command.number());
    if (tables.hasPart(part)) {
      return new Accepted(now.index(), true);
    }
    tables.addPart(part, command.bytes());
    addChecksum(part, command.bytes());
    return new Accepted(now.index(), false);
  }

  public ChatResult addPreview(AddPreview command, Account author, Moment now) throws SQLException {
    Optional<Stored> found =
        tables.find(command.file()).filter(file -> file.account() == author.id() && file.isFree());
    if (found.isEmpty() || !tables.isComplete(found.get())) {
      return new Rejected(Reason.UNKNOWN_FILE);
    }
    PartKey preview = found.get().preview();
    if (tables.hasPart(preview)) {
      return new Accepted(now.index(), true);
    }
    tables.addPart(preview, command.bytes());
    tables.addChecksum(preview, command.bytes());
    SharedFile file = found.get().file();
    if (file.width() == 0 && file.height() == 0) {
      tables.setDimensions(preview.file(), file.withDimensions(command.width(), command.height()));
    }
    return new Accepted(now.index(), false);
  }

  protected void addChecksum(PartKey part, byte[] bytes) throws SQLException {
    tables.addChecksum(part, bytes);
  }

  public ChatResult addChecksums(Moment now) throws SQLException {
    return new Accepted(now.index(), !new ChecksumBackfill(tables.sql()).proceed());
  }

  public ChatResult setPicture(SetPicture command, Account author, Moment now) throws SQLException {
    Permissions permissions = batch.permissions();
    if (command.account() != author.id()
        && (command.file().isPresent()
            || !permissions.moderation().role(author.id()).includes(Role.MODERATOR)
            || !permissions.toWrite(Person.of(author), now.atMillis()).isEmpty())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<Stored> file = Optional.empty();
    if (command.file().isPresent()) {
      file = tables.find(command.file().get()).filter(found -> found.account() == author.id());
      if (file.isPresent() && file.get().isPictureOfPerson()) {
        return new Accepted(now.index(), true);
      }
      if (file.isEmpty() || !file.get().isFree() || !tables.isComplete(file.get())) {
        return new Rejected(Reason.UNKNOWN_FILE);
      }
    }
    Optional<Account> other = batch.account(command.account()).filter(a -> a.id() != author.id());
    if (other.isPresent()) {
      batch.audit(author, AuditLog.Act.on(other.get(), "remove-picture", ""), now);
    }
    tables.setPicture(command.account(), file);
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
    return new Accepted(now.index(), false);
  }

  public ChatResult post(
      PostFiles command,
      Optional<ThreadRef> thread,
      Account author,
      Optional<Reason> refusal,
      Moment now)
      throws SQLException {
    List<Stored> ready = new ArrayList<>();
    List<AttachedFile> listed = new ArrayList<>();
    for (String id : new LinkedHashSet<>(command.files())) {
      Optional<Stored> file = tables.find(id).filter(found -> found.account() == author.id());
      if (file.isPresent() && file.get().isFree() && tables.isComplete(file.get())) {
        ready.add(file.get());
        listed.add(new AttachedFile(file.get().file(), tables.hasPart(file.get().preview())));
      }
    }
    var draft =
        new Draft(
            command.id(),
            author.name(),
            command.sender(),
            command.conversation(),
            command.text(),
            command.replyTo(),
            thread,
            command.files(),
            List.copyOf(listed));
    // In a room, the same holds as for a message without files.
    Optional<Chat> inRoom =
        command
            .conversation()
            .room()
            .map(room -> new Chat(command.id(), author.name(), "files", room));
    ChatResult result =
        posting.post(
            draft,
            inRoom.isPresent()
                ? batch.permissions().refusal(inRoom.get(), command.sender(), now.atMillis())
                : refusal,
            now);
    if (result instanceof Accepted(long index, boolean replayed) && !replayed) {
      tables.attach(ready, index);
    }
    return result;
  }
}

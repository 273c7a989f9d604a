package dchat.chat.imports;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ImportCommand.ChooseAccount;
import dchat.chat.command.ImportCommand.EndDirectImport;
import dchat.chat.command.ImportCommand.ImportDirect;
import dchat.chat.command.ImportCommand.Participant;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.RequestIds;
import dchat.chat.command.ThreadRef;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.Place;
import dchat.chat.file.FileTables;
import dchat.chat.moderation.AuditLog;
import dchat.chat.retention.RunningImports;
import dchat.chat.thread.ThreadTables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The rules for direct messages of another chat. A participant without an account is a placeholder,
 * which looks like a deleted account. When the person has one, a repeated import moves each message
 * into the conversation with that account. So only somebody who has the export can move them.
 */
final class DirectImportRules {
  private final CommandBatch batch;
  private final ImportTables tables;
  private final DirectTables directs;
  private final ImportedMessages messages;
  private final ImportedThreads threads;

  DirectImportRules(CommandBatch batch) {
    this.batch = batch;
    tables = new ImportTables(batch.tables().sql());
    directs = batch.tables().directs();
    messages = new ImportedMessages(batch);
    threads = new ImportedThreads(batch);
  }

  ChatResult choose(Actor actor, ChooseAccount command, Moment now) throws SQLException {
    Optional<Account> account = command.account().flatMap(batch::account);
    if (command.account().isPresent() && account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    boolean isNew = tables.choose(command.person(), command.account().orElse(0L));
    if (isNew && account.isPresent()) {
      batch.audit(actor, AuditLog.Act.on(account.get(), "import-account", command.person()), now);
    }
    return new Accepted(now.index(), !isNew);
  }

  ChatResult addPlaceholder(AddPlaceholder command, Moment now) throws SQLException {
    boolean isNew = tables.setPlaceholder(command.person(), now.index());
    if (isNew) {
      String name = command.name();
      for (int number = 2; isTaken(name); number++) {
        name = ChatSyntax.withEnding(command.name(), "-" + number);
      }
      batch.tables().accounts().addPlaceholder(now.index(), name);
    }
    return new Accepted(now.index(), !isNew);
  }

  private boolean isTaken(String name) throws SQLException {
    return name.equalsIgnoreCase(ChatSyntax.CLUSTER_SENDER) || tables.isNameUsed(name);
  }

  ChatResult add(Actor actor, ImportDirect command, Moment now) throws SQLException {
    Post post = command.post();
    List<FileTables.Stored> files = messages.files(actor, post);
    Optional<Reason> obstacle = obstacle(command, files);
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    ChatResult result =
        batch.once(
            RequestIds.importedDirect(post.id()),
            "",
            Optional.empty(),
            now.index(),
            () -> insert(command, now));
    if (result instanceof Accepted(long index, boolean replayed)) {
      if (replayed) {
        complete(index, command, files, now);
      } else {
        attach(files, index);
      }
    }
    return result;
  }

  private Optional<Reason> obstacle(ImportDirect command, List<FileTables.Stored> files)
      throws SQLException {
    boolean isKnown = isPlaceholder(command.history());
    for (Participant one : command.participants()) {
      isKnown &=
          batch.account(one.account()).isPresent()
              ? one.replaces() == 0 || isPlaceholder(one.replaces())
              : one.replaces() == 0 && isPlaceholder(one.account());
    }
    if (!isKnown) {
      return Optional.of(Reason.UNKNOWN_ACCOUNT);
    }
    return files.size() < command.post().files().size()
        ? Optional.of(Reason.UNKNOWN_FILE)
        : Optional.empty();
  }

  private boolean isPlaceholder(long account) throws SQLException {
    return tables.nameOfPlaceholder(account).isPresent();
  }

  private void insert(ImportDirect command, Moment now) throws SQLException {
    Post post = command.post();
    long author = post.account().orElseThrow();
    SortedSet<Long> accounts =
        command.participants().stream()
            .map(Participant::account)
            .collect(Collectors.toCollection(TreeSet::new));
    Place place = open(accounts, command.history(), now.index(), now);
    Optional<String> name = batch.account(author).map(Account::name);
    messages.insert(
        post,
        place,
        name.isPresent() ? name.get() : tables.nameOfPlaceholder(author).orElseThrow(),
        post.account(),
        now);
    batch.remember(RequestIds.direct(author, post.id()), now.index());
    directs.setLastEvent(place, now.index());
    if (post.thread().isPresent()) {
      ThreadRef thread = post.thread().get();
      threads.attach(
          now.index(), place, RequestIds.importedDirect(thread.rootId()), thread.alsoInRoom(), now);
    }
  }

  /**
   * Opens the conversation for the message at an index. Messages are in the order of the log, so
   * years of history would bury what people have written here before. Then the history gets another
   * conversation, in which a placeholder takes part.
   */
  private Place open(SortedSet<Long> accounts, long history, long message, Moment now)
      throws SQLException {
    Optional<Place> existing = directs.findAmong(accounts);
    if (existing.isPresent()
        && (accounts.size() == Conversation.MAX_PARTICIPANTS
            || !tables.beganHere(existing.get().id(), message))) {
      return existing.get();
    }
    SortedSet<Long> all = new TreeSet<>(accounts);
    existing.ifPresent(begun -> all.add(history));
    return directs.openAmong(all, now.index());
  }

  /** The importing owner has stored the files, but mustn't find them among their own. */
  private void attach(List<FileTables.Stored> files, long message) throws SQLException {
    if (!files.isEmpty()) {
      messages.attach(files, message);
      batch.tables().files().giveTo(message, tables.row(message).orElseThrow().account());
    }
  }

  private void complete(
      long message, ImportDirect command, List<FileTables.Stored> files, Moment now)
      throws SQLException {
    moveToAccounts(message, command, now);
    // A message that was deleted since stays empty.
    if (batch.tables().messages().isThere(message)) {
      messages.react(message, command.post(), now);
      attach(files, message);
    }
  }

  /** Moves a message with its whole thread if accounts replace placeholders of its conversation. */
  private void moveToAccounts(long message, ImportDirect command, Moment now) throws SQLException {
    Optional<ImportTables.Row> row = tables.row(message);
    if (row.isEmpty()) {
      return;
    }
    List<Long> before = directs.participants(row.get().conversation());
    if (before.stream().allMatch(account -> command.replacementOf(account) == account)) {
      return;
    }
    SortedSet<Long> accounts =
        before.stream()
            .filter(account -> account != command.history())
            .map(command::replacementOf)
            .collect(Collectors.toCollection(TreeSet::new));
    long root =
        batch.tables().threads().position(message).map(ThreadTables.Position::root).orElse(message);
    Place place = open(accounts, command.history(), root, now);
    batch.tables().threads().move(root, place.id());
    for (long event : tables.eventsOfThread(root)) {
      move(event, place, command, now);
    }
    directs.listByLastMessage(row.get().conversation());
    directs.listByLastMessage(place.id());
  }

  private void move(long event, Place place, ImportDirect command, Moment now) throws SQLException {
    batch.tables().messages().move(event, place);
    batch.tables().activity().move(event, place);
    ImportTables.Row row = tables.row(event).orElseThrow();
    long author = command.replacementOf(row.account());
    if (author != row.account()) {
      batch.tables().messages().setAuthor(event, batch.account(author).orElseThrow());
      batch.tables().files().giveTo(event, author);
      batch.remember(RequestIds.direct(author, row.id()), event);
      threads.authorChanged(event, author, now);
    }
  }

  /** Lets the participants' devices read their lists of conversations again. */
  ChatResult end(EndDirectImport command, Moment now) throws SQLException {
    for (long account : new TreeSet<>(command.accounts())) {
      if (batch.account(account).isPresent()) {
        batch.tell(batch.tables().preferences().changed(account, now.index()));
      }
    }
    new RunningImports(tables.sql()).endDirect(command.accounts());
    batch.historyChanged(now);
    return new Accepted(now.index(), false);
  }
}

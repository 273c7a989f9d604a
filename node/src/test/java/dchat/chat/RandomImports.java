package dchat.chat;

import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ImportCommand.ArchiveImport;
import dchat.chat.command.ImportCommand.ChooseAccount;
import dchat.chat.command.ImportCommand.EndDirectImport;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportDirect;
import dchat.chat.command.ImportCommand.ImportJoins;
import dchat.chat.command.ImportCommand.ImportMember;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportReply;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.ImportCommand.Participant;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.ImportCommand.RecountThreads;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.ThreadRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Random commands that import threads, direct messages and memberships. */
record RandomImports(RandomCommands all, RandomChoices a) {

  void addAll() {
    all.add(2, ImportReply.class, () -> reply(a.flag() ? a.newId() : message().id(), a.flag()));
    all.add(1, RecountThreads.class, () -> new RecountThreads(owner()));
    all.add(
        1,
        ImportJoins.class,
        () -> new ImportJoins(owner(), ended(), List.of(a.accountId()), List.of(a.accountId())));
    all.add(
        4,
        ImportMember.class,
        () -> new ImportMember(owner(), a.flag() ? ended() : endedPrivate(), a.accountId()));
    all.add(1, ArchiveImport.class, () -> new ArchiveImport(owner(), ended()));
    all.add(
        1,
        ChooseAccount.class,
        () -> new ChooseAccount(owner(), a.oneOf("U1", "U2"), a.rarely(a.accountId())));
    all.add(1, AddPlaceholder.class, () -> new AddPlaceholder(owner(), a.newId(), a.name()));
    all.add(1, ImportDirect.class, () -> a.earlier(ImportDirect.class), this::withAccount);
    all.add(1, EndDirectImport.class, () -> new EndDirectImport(owner(), List.of(a.accountId())));
  }

  List<Supplier<? extends LogCommand>> story() {
    return a.flag() ? threadAndMembers() : directThread();
  }

  private List<Supplier<? extends LogCommand>> threadAndMembers() {
    Supplier<String> id = () -> a.earlier(ImportRoom.class).id();
    return List.of(
        all.example(ImportRoom.class),
        all.example(ImportMessage.class),
        () -> reply(a.newId(), false),
        () -> reply(a.earlier(ImportReply.class).post().id(), true),
        all.example(RecountThreads.class),
        () ->
            new EndImport(
                owner(), id.get(), Optional.of(List.of(a.accountId())).filter(m -> a.flag())),
        all.example(ImportJoins.class),
        // Most accounts can't be admitted.
        all.example(ImportMember.class),
        all.example(ImportMember.class),
        all.example(ImportMember.class),
        all.example(ArchiveImport.class));
  }

  /** A placeholder writes a root and a reply, and then gets an account. */
  private List<Supplier<? extends LogCommand>> directThread() {
    return List.of(
        all.example(AddPlaceholder.class),
        all.example(AddPlaceholder.class),
        this::firstDirect,
        () -> directReply(a.earlier(ImportDirect.class)),
        all.example(ImportDirect.class),
        all.example(ImportDirect.class),
        all.example(RecountThreads.class));
  }

  private Origin owner() {
    return a.by(Role.OWNER);
  }

  private String ended() {
    return a.earlier(EndImport.class).id();
  }

  private String endedPrivate() {
    return a.any(
            a.history.stream()
                .filter(EndImport.class::isInstance)
                .map(EndImport.class::cast)
                .filter(end -> end.members().isPresent()))
        .id();
  }

  private ImportMessage message() {
    return a.earlier(ImportMessage.class);
  }

  private ImportReply reply(String id, boolean hasAccount) {
    ImportMessage root = message();
    return new ImportReply(
        owner(),
        root.created(),
        post(
            id,
            Optional.of(a.accountId()).filter(account -> hasAccount),
            Optional.of(a.below(4) == 0 ? "missing" : root.id())));
  }

  /** The last two entries have added the placeholders. */
  private ImportDirect firstDirect() {
    long last = a.view().appliedIndex();
    return new ImportDirect(
        owner(),
        List.of(new Participant(a.accountId(), 0), new Participant(last, 0)),
        last - 1,
        post(a.newId(), Optional.of(last), Optional.empty()));
  }

  private ImportDirect directReply(ImportDirect root) {
    return new ImportDirect(
        owner(),
        root.participants(),
        root.history(),
        post(a.newId(), root.post().account(), Optional.of(root.post().id())));
  }

  private ImportDirect withAccount(ImportDirect earlier) {
    long account = a.accountId();
    Participant absent = earlier.participants().getLast();
    return new ImportDirect(
        owner(),
        List.of(earlier.participants().getFirst(), new Participant(account, absent.account())),
        earlier.history(),
        post(earlier.post().id(), Optional.of(account), Optional.empty()));
  }

  private Post post(String id, Optional<Long> account, Optional<String> root) {
    return new Post(
        id,
        a.name(),
        account,
        a.text(),
        Optional.empty(),
        root.map(rootId -> new ThreadRef(rootId, a.flag())),
        a.now() - a.duration(),
        0,
        a.flag(),
        Map.of("👍", List.of(a.accountId())),
        List.of());
  }
}

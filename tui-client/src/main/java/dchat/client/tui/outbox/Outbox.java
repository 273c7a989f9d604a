package dchat.client.tui.outbox;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commands that aren't committed yet, in the order they were typed. In each conversation only one
 * is sent at a time, so messages stay in order even if they must be repeated.
 *
 * @param inFlight the commands being sent
 * @param onDisk whether messages survive the end of this program
 * @param chat the id of the present chat; empty until a node has reported it
 * @param uploads the files that pending messages still wait for
 */
public record Outbox(
    List<Pending> pending,
    List<Flight> inFlight,
    boolean onDisk,
    Optional<String> chat,
    List<Upload> uploads) {
  /** Nodes accept twenty commands of one person at once. */
  private static final int MOST_FLIGHTS = 8;

  /**
   * A command being sent.
   *
   * @param queue the conversation in which others wait for it
   */
  public record Flight(String id, ConversationId queue, Instant since) {}

  /** The reason for holding back messages that were written for a different chat. */
  public static final String OTHER_CHAT = "written for another chat";

  public static final Outbox EMPTY =
      new Outbox(List.of(), List.of(), false, Optional.empty(), List.of());

  public Outbox {
    pending = List.copyOf(pending);
    inFlight = List.copyOf(inFlight);
    uploads = List.copyOf(uploads);
  }

  public Outbox add(Command command) {
    List<Pending> more = new ArrayList<>(pending);
    more.add(Pending.of(command).chat(chat));
    return pending(more);
  }

  /** Returns the commands to send now: the first of each conversation, if it is due. */
  public List<Command> due(Instant now) {
    Set<ConversationId> busy = inFlight.stream().map(Flight::queue).collect(Collectors.toSet());
    return pending.stream()
        .filter(p -> uploadAhead(p).isEmpty())
        .filter(p -> !p.isRejected() && busy.add(p.command().conversation()))
        .filter(p -> !p.notBefore().isAfter(now))
        .limit(Math.max(0, MOST_FLIGHTS - inFlight.size()))
        .map(Pending::command)
        .toList();
  }

  /**
   * Returns the first upload that a message waits for: an earlier one in its conversation or
   * thread, or its own. Reactions, edits and deletions don't wait.
   */
  public Optional<Upload> uploadAhead(Pending message) {
    if (uploads.isEmpty() || !(message.command() instanceof Command.Say say)) {
      return Optional.empty();
    }
    return pending.stream()
        .takeWhile(p -> !p.id().equals(say.id()))
        .filter(p -> !p.isRejected() && isBeside(p, say))
        .flatMap(p -> upload(p.id()).stream())
        .findFirst()
        .or(() -> upload(say.id()));
  }

  private static boolean isBeside(Pending other, Command.Say say) {
    return other.command() instanceof Command.Say earlier
        && earlier.conversation().equals(say.conversation())
        && earlier.thread().map(ThreadRef::id).equals(say.thread().map(ThreadRef::id));
  }

  /** Lets later messages pass some unfinished uploads. */
  public Outbox uploadsLast(Predicate<Pending> isMeant) {
    Comparator<Pending> order = Comparator.comparing(isMeant.and(this::isUploading)::test);
    return pending(pending.stream().sorted(order).toList());
  }

  /** Removes a failed upload, and holds back the messages behind it, which may refer to it. */
  public Outbox refused(Upload upload) {
    List<Pending> rest = pending.stream().dropWhile(p -> !p.id().equals(upload.id())).toList();
    return each(p ->
            rest.contains(p)
                    && !p.isRejected()
                    && !isUnderWay(p)
                    && p.command() instanceof Command.Say say
                    && isBeside(rest.getFirst(), say)
                ? p.rejected(upload.missing())
                : p)
        .givenUp(upload.id());
  }

  public boolean isUploading(Pending message) {
    return upload(message.id()).isPresent();
  }

  public Outbox sending(Command command, Instant now) {
    List<Flight> more = new ArrayList<>(inFlight);
    more.add(new Flight(command.id(), command.conversation(), now));
    return new Outbox(pending, more, onDisk, chat, uploads);
  }

  /** Returns when the present attempt to send a command began. */
  public Optional<Instant> sentAt(String id) {
    return inFlight.stream().filter(f -> f.id().equals(id)).map(Flight::since).findFirst();
  }

  /** Removes a command. */
  public Outbox without(String id) {
    if (find(id).isEmpty() && sentAt(id).isEmpty()) {
      return this;
    }
    return new Outbox(
        pending.stream().filter(p -> !p.id().equals(id)).toList(),
        landed(id),
        onDisk,
        chat,
        uploads);
  }

  /** Ends sending a command and changes it. */
  public Outbox back(String id, UnaryOperator<Pending> change) {
    return new Outbox(change(id, change), landed(id), onDisk, chat, uploads);
  }

  /** Changes a command without interrupting its sending. */
  public Outbox update(String id, UnaryOperator<Pending> change) {
    return pending(change(id, change));
  }

  /**
   * Tries a rejected command again, in the present chat. The ids of another chat mean nothing here.
   */
  public Outbox retry(String id) {
    return update(
        id, p -> (p.chat().equals(chat) ? p : p.withoutConversationId()).again().chat(chat));
  }

  /** Holds back all waiting commands until the reader releases them. */
  public Outbox heldBack(String reason) {
    return each(p -> p.isRejected() ? p : p.rejected(reason));
  }

  /** Holds back the waiting commands for a room that is gone. */
  public Outbox heldBack(ConversationId room, String reason) {
    return each(
        p ->
            p.isRejected()
                    || !p.command().conversation().equals(room)
                    || p.command() instanceof Command.AddRoom
                ? p
                : p.rejected(reason));
  }

  /** Addresses all commands to the new names of their conversations. */
  public Outbox renamed(UnaryOperator<ConversationId> rename) {
    return new Outbox(
        pending.stream().map(p -> p.to(rename.apply(p.command().conversation()))).toList(),
        inFlight.stream().map(f -> new Flight(f.id(), rename.apply(f.queue()), f.since())).toList(),
        onDisk,
        chat,
        uploads);
  }

  /**
   * Records which chat the nodes serve. Commands for another chat are held back until it is served
   * again, or until the reader decides.
   */
  public Outbox in(String id) {
    Optional<String> here = Optional.of(id);
    return new Outbox(
        pending.stream()
            .map(p -> p.chat().isEmpty() ? p.chat(here) : p)
            .map(
                p ->
                    !p.chat().equals(here)
                        ? p.isRejected() ? p : p.rejected(OTHER_CHAT)
                        : p.rejection().equals(Optional.of(OTHER_CHAT)) ? p.again() : p)
            .toList(),
        inFlight,
        onDisk,
        here,
        uploads);
  }

  /** Tries waiting commands as soon as possible. */
  public Outbox hurry() {
    return each(p -> p.isRejected() ? p : p.delayed(p.waitingFor(), Instant.EPOCH));
  }

  /** Removes a message that the reader has dropped. An answer to it may still come. */
  public Outbox givenUp(String id) {
    return pending(pending.stream().filter(p -> !p.id().equals(id)).toList()).withoutUpload(id);
  }

  /** Adds earlier messages before the current ones. */
  public Outbox recalled(List<Pending> lines) {
    List<Pending> all = new ArrayList<>(lines);
    Set<String> ids = lines.stream().map(Pending::id).collect(Collectors.toSet());
    pending.stream().filter(p -> !ids.contains(p.id())).forEach(all::add);
    return chat.map(pending(all)::in).orElseGet(() -> pending(all));
  }

  public Outbox onDisk(boolean isOnDisk) {
    return new Outbox(pending, inFlight, isOnDisk, chat, uploads);
  }

  public Outbox pending(List<Pending> next) {
    return new Outbox(next, inFlight, onDisk, chat, uploads);
  }

  /**
   * Returns the commands to store. The commands being sent may already be committed when they are
   * loaded again. Uploads don't survive, so the reader has to decide about the messages behind
   * them.
   */
  public List<Pending> kept() {
    return pending.stream()
        .filter(this::survives)
        .map(
            p ->
                Pending.kept(
                    p.command(),
                    p.chat(),
                    p.mayBeCommitted() || isUnderWay(p),
                    p.rejection().or(() -> uploadAhead(p).map(Upload::missing))))
        .toList();
  }

  /** Returns how many waiting commands would be lost if this program ended now. */
  public int endangered() {
    return onDisk
        ? (int)
            pending.stream()
                .filter(p -> !p.isRejected() && (!survives(p) || uploadAhead(p).isPresent()))
                .count()
        : waiting();
  }

  private boolean survives(Pending p) {
    return p.command() instanceof Command.Change change ? change.lasts() : !isUploading(p);
  }

  /** Adds files that are being sent. */
  public Outbox uploading(Upload upload) {
    return uploads(Stream.concat(uploads.stream(), Stream.of(upload)).toList());
  }

  /** Records the progress of files. */
  public Outbox uploading(String id, String names, long sent, long size, String waitingFor) {
    return uploads(
        uploads.stream()
            .map(u -> u.id().equals(id) ? new Upload(id, names, sent, size, waitingFor) : u)
            .toList());
  }

  /** Completes a message with its stored files. */
  public Outbox uploaded(String id, List<SharedFile> files) {
    return update(id, p -> p.withFiles(files)).withoutUpload(id);
  }

  private Outbox withoutUpload(String id) {
    return uploads(uploads.stream().filter(upload -> !upload.id().equals(id)).toList());
  }

  public Optional<Upload> upload(String id) {
    return uploads.stream().filter(upload -> upload.id().equals(id)).findFirst();
  }

  private Outbox uploads(List<Upload> next) {
    return new Outbox(pending, inFlight, onDisk, chat, next);
  }

  public Optional<Pending> find(String id) {
    return pending.stream().filter(p -> p.id().equals(id)).findFirst();
  }

  public int rejected() {
    return (int) pending.stream().filter(Pending::isRejected).count();
  }

  public int waiting() {
    return pending.size() - rejected();
  }

  public boolean isUnderWay(Pending p) {
    return sentAt(p.id()).isPresent();
  }

  private List<Flight> landed(String id) {
    return inFlight.stream().filter(f -> !f.id().equals(id)).toList();
  }

  private Outbox each(UnaryOperator<Pending> change) {
    return pending(pending.stream().map(change).toList());
  }

  private List<Pending> change(String id, UnaryOperator<Pending> change) {
    return pending.stream().map(p -> p.id().equals(id) ? change.apply(p) : p).toList();
  }
}

package dchat.chat.message;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.Permissions;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.Conversation.With;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.PosterRules;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.ChatEvent.Standing;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.thread.ReplyRules;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules for new messages, in rooms and in direct conversations. */
public class PostingRules {
  private final CommandBatch batch;

  public PostingRules(CommandBatch batch) {
    this.batch = batch;
  }

  /**
   * Posts a message that a person writes now.
   *
   * @param refusal why the person may not do that, for example because the session has ended
   */
  public ChatResult post(Draft draft, Optional<Reason> refusal, Moment now) throws SQLException {
    Optional<Reason> files =
        draft.files().size() < draft.uploads().size()
            ? Optional.of(Reason.UNKNOWN_FILE)
            : Optional.empty();
    if (draft.isDirect()) {
      VisiblePeople known = VisiblePeople.of(batch, draft.account());
      Optional<Reason> partners =
          draft.where().partners().stream().map(With::partner).allMatch(known::includes)
              ? deactivation(draft)
              : Optional.of(Reason.UNKNOWN_ACCOUNT);
      return store(draft, refusal.or(() -> partners).or(() -> files), Optional.empty(), now);
    }
    Optional<Room> room = draft.where().room().flatMap(batch::room);
    Optional<Reason> limit =
        refusal.isEmpty() && room.isPresent() ? limit(draft, room.get(), now) : Optional.empty();
    return store(draft, refusal, limit.or(() -> files), now);
  }

  /** Posts a message of a program without an account. It can be muted like a guest. */
  public ChatResult postFromProgram(Chat message, Moment now) throws SQLException {
    return postFromProgram(message, List.of(), now);
  }

  /** The same with files. */
  public ChatResult postFromProgram(Chat message, List<SharedFile> files, Moment now)
      throws SQLException {
    var program = new Permissions.Person(message.user(), Optional.empty());
    Room room = batch.room(message.room()).orElseThrow();
    return store(
        Draft.of(message, Optional.empty(), Optional.empty()).with(files),
        room.isArchived()
            ? Optional.of(Reason.ROOM_ARCHIVED)
            : batch.permissions().restriction(program, Optional.of(room.name()), now.atMillis()),
        Optional.empty(),
        batch.ruleSet().marksWebhookMessages() ? Standing.WEBHOOK : Standing.UNKNOWN,
        now);
  }

  /**
   * Stores a message at most once, whatever its author may do.
   *
   * @param refusal is reported before anything that is wrong with the message
   * @param limit is reported only if its conversation and its quote exist
   */
  ChatResult store(Draft draft, Optional<Reason> refusal, Optional<Reason> limit, Moment now)
      throws SQLException {
    Standing member =
        batch.moderation().role(draft.account()) == Role.BOT ? Standing.BOT : Standing.MEMBER;
    Standing guest = batch.ruleSet().marksWebhookMessages() ? Standing.GUEST : Standing.UNKNOWN;
    return store(draft, refusal, limit, draft.session().isPresent() ? member : guest, now);
  }

  private ChatResult store(
      Draft draft, Optional<Reason> refusal, Optional<Reason> limit, Standing author, Moment now)
      throws SQLException {
    Optional<Place> place = batch.place(draft.where(), draft.account());
    Optional<Reason> unreachable =
        obstacleToReach(draft.where(), draft.account(), place.isPresent());
    Optional<Message> quoted =
        draft.replyTo().isPresent()
            ? batch.messages().quotable(place, draft.replyTo().get(), draft.account())
            : Optional.empty();
    var replies = new ReplyRules(batch);
    Optional<Message> root =
        draft.thread().isPresent()
            ? replies.openRoot(draft.thread().get().rootId(), place, draft.account())
            : Optional.empty();
    ChatResult result =
        batch.once(
            draft.requestId(),
            draft.content(draft.where()),
            refusal
                .or(() -> unreachable)
                .or(
                    () ->
                        draft
                            .replyTo()
                            .filter(id -> quoted.isEmpty())
                            .map(id -> Reason.UNKNOWN_MESSAGE))
                .or(() -> limit)
                .or(
                    () ->
                        draft
                            .thread()
                            .filter(in -> root.isEmpty())
                            .map(in -> Reason.UNKNOWN_THREAD)),
            now.index(),
            () -> {
              add(draft, author, place, quoted, now);
              if (root.isPresent()) {
                replies.posted(root.get(), draft.thread().orElseThrow().alsoInRoom(), now.index());
              }
            });
    return result.equals(new Rejected(Reason.ID_REUSED))
        ? underAnotherName(draft).orElse(result)
        : result;
  }

  /** A repetition may call the room by another one of its names. */
  private Optional<ChatResult> underAnotherName(Draft draft) throws SQLException {
    Optional<Room> room = draft.where().room().flatMap(batch::room);
    if (room.isPresent()) {
      List<String> names = new ArrayList<>(batch.tables().rooms().earlierNames(room.get()));
      names.add(room.get().name());
      for (String name : names) {
        if (batch.repeated(draft.id(), draft.content(new InRoom(name))).orElseThrow()
            instanceof Accepted first) {
          return Optional.of(first);
        }
      }
    }
    return Optional.empty();
  }

  /** A direct conversation that isn't known begins with this message. */
  private void add(
      Draft draft, Standing author, Optional<Place> known, Optional<Message> quoted, Moment now)
      throws SQLException {
    Place place =
        known.isPresent()
            ? known.get()
            : batch.tables().directs().open(draft.where(), draft.account(), now.index());
    if (draft.isDirect()
        && place.readers().orElseThrow().stream().anyMatch(batch.moderation()::isLimited)
        && !batch.tables().directs().isListed(place)) {
      // A limited account sees its new partners from now on.
      batch.tell(new PersonalEvent.PeopleChanged(now.index(), place.readers()));
    }
    if (author == Standing.WEBHOOK) {
      batch.tables().messages().markAsOfWebhook(now.index());
    }
    MessageDetails details = MessageDetails.NONE;
    if (quoted.isPresent()) {
      batch.tables().messages().refer(now.index(), quoted.get().index());
      details = MessageDetails.about(quoted.get().quoted());
    }
    batch.addEvent(
        new ChatEvent(
            now.index(),
            ChatEvent.Type.CHAT,
            draft.id(),
            draft.isDirect() ? batch.account(draft.account()).orElseThrow().name() : draft.user(),
            place.where(),
            Optional.of(draft.shownText()),
            now.atMillis(),
            author,
            details.with(draft.files())),
        place,
        draft.session());
  }

  /** Returns which setting of a room keeps a person from posting this now. */
  private Optional<Reason> limit(Draft draft, Room room, Moment now) throws SQLException {
    Optional<Reason> restricted =
        draft.thread().map(ThreadRef::alsoInRoom).orElse(true)
            ? new PosterRules(batch).refusal(room, draft.session().map(SessionRef::account))
            : Optional.empty();
    long pauseMillis =
        1_000L * batch.permissions().slowModeSeconds(draft.user(), room, draft.session());
    return restricted.isEmpty()
            && pauseMillis > 0
            && hasPosted(room, draft.user(), now.atMillis() - pauseMillis)
        ? Optional.of(Reason.SLOW_MODE)
        : restricted;
  }

  protected boolean hasPosted(Room room, String author, long afterMillis) throws SQLException {
    return batch.tables().rooms().hasPosted(room, author, afterMillis);
  }

  /** Nobody writes to a deactivated account, but a group goes on while one partner can read it. */
  private Optional<Reason> deactivation(Draft draft) throws SQLException {
    List<Long> partners = draft.where().partners().stream().map(With::partner).toList();
    boolean goesOn =
        partners.stream().noneMatch(batch.moderation()::isDeactivated)
            || batch.place(draft.where(), draft.account()).isPresent()
                && partners.stream()
                    .anyMatch(
                        id ->
                            batch.account(id).isPresent() && !batch.moderation().isDeactivated(id));
    return goesOn ? Optional.empty() : Optional.of(Reason.ACCOUNT_DEACTIVATED);
  }

  /** A conversation begins only among existing accounts, and goes on while one partner is left. */
  private Optional<Reason> obstacleToReach(Conversation where, long sender, boolean hasBegun)
      throws SQLException {
    if (where instanceof InRoom) {
      return hasBegun ? Optional.empty() : Optional.of(Reason.UNKNOWN_ROOM);
    }
    List<Long> partners = where.partners().stream().map(With::partner).toList();
    if (where instanceof Conversation.Group && !hasBegun) {
      if (partners.contains(sender)) {
        return Optional.of(Reason.MALFORMED);
      }
      if (batch.tables().directs().countBegunBy(sender) >= Conversation.MAX_GROUPS_BEGUN) {
        return Optional.of(Reason.ROOM_LIMIT);
      }
    }
    long existing = partners.stream().filter(id -> batch.account(id).isPresent()).count();
    return existing < (hasBegun ? 1 : partners.size())
        ? Optional.of(Reason.UNKNOWN_ACCOUNT)
        : Optional.empty();
  }
}

package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Commands for moderation: policy, roles, rooms, restrictions and accounts. The stored format
 * consists of the names below and their fields, so neither may change.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
public sealed interface ModerationCommand extends LogCommand {

  /** A command of a member or an administrator. */
  sealed interface By extends ModerationCommand {
    Origin origin();

    @Override
    default Optional<SessionRef> sender() {
      return origin().session();
    }

    /** Returns the role without which the command is refused. Its rule may ask for more. */
    default Role lowestRole() {
      return Role.MEMBER;
    }
  }

  /** A command of a moderator, an owner or an administrator. */
  sealed interface ByModerator extends By {
    @Override
    default Role lowestRole() {
      return Role.MODERATOR;
    }
  }

  /** A command of an owner or an administrator. */
  sealed interface ByOwner extends By {
    @Override
    default Role lowestRole() {
      return Role.OWNER;
    }
  }

  /**
   * Sets the first policy. Ignored if there already is one. From this entry on, roles and policy
   * apply to all commands, including those of earlier formats.
   *
   * @param rules as in {@link CleanUp}
   */
  @Stored(name = "found_policy", format = 4)
  record FoundPolicy(Map<String, String> values, @JsonInclude(NON_DEFAULT) int rules)
      implements ModerationCommand, ByNode {
    public FoundPolicy(Map<String, String> values) {
      this(values, LogCommand.LATEST_FORMAT);
    }

    /**
     * @throws IllegalArgumentException if a value isn't valid
     */
    public FoundPolicy {
      Policy.DEFAULT.with(values);
    }
  }

  /** Changes some settings of the policy. */
  @Stored(name = "change_policy", format = 4)
  record ChangePolicy(Origin origin, Map<String, String> values) implements ByOwner {
    /**
     * @throws IllegalArgumentException if a value isn't valid
     */
    public ChangePolicy {
      Policy.DEFAULT.with(values);
    }
  }

  /** Gives an account another role. */
  @Stored(name = "set_role", format = 4)
  record SetRole(Origin origin, long account, Role role) implements ByOwner {}

  /**
   * Creates a room that only its creator sees. Nobody else learns its name, which they would if it
   * were created as a public room first.
   */
  @Stored(name = "add_private_room", format = 6)
  record AddPrivateRoom(Origin origin, String room) implements By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddPrivateRoom {
      if (!ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("room isn't a valid name");
      }
    }
  }

  /**
   * Changes a room's settings. Empty ones stay unchanged.
   *
   * @param hidden whether only members of the room see it
   * @param slowModeSeconds how long a person must wait between two messages; 0 for no limit
   * @param retention as in {@link Policy#retention}, or {@code policy} to follow the policy
   * @param owner the new owner's account
   * @param name the new name
   * @param archived whether the room is read-only and in no list
   */
  @Stored(name = "change_room", format = 4)
  record ChangeRoom(
      Origin origin,
      String room,
      Optional<Boolean> hidden,
      OptionalInt slowModeSeconds,
      Optional<String> retention,
      Optional<Long> owner,
      @JsonInclude(NON_EMPTY) Optional<String> name,
      @JsonInclude(NON_EMPTY) Optional<Boolean> archived)
      implements By {

    /** Creates a change that neither renames nor archives the room. */
    public ChangeRoom(
        Origin origin,
        String room,
        Optional<Boolean> hidden,
        OptionalInt slowModeSeconds,
        Optional<String> retention,
        Optional<Long> owner) {
      this(
          origin,
          room,
          hidden,
          slowModeSeconds,
          retention,
          owner,
          Optional.empty(),
          Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if the name isn't valid, or the change needs two events
     */
    public ChangeRoom {
      if (!name.map(ChatSyntax::isName).orElse(true)
          || hidden.isPresent() && (name.isPresent() || archived.isPresent())) {
        throw new IllegalArgumentException("an invalid name, or too much at once");
      }
    }

    public boolean renamesOrArchives() {
      return name.isPresent() || archived.isPresent();
    }
  }

  /** Lets an account see a private room. */
  @Stored(name = "add_to_room", format = 4)
  record AddToRoom(Origin origin, String room, long account) implements By {}

  /** Removes an account from a private room. Members may remove themselves. */
  @Stored(name = "remove_from_room", format = 4)
  record RemoveFromRoom(Origin origin, String room, long account) implements By {}

  /** Restores the most recently deleted room with this name. */
  @Stored(name = "restore_room", format = 4)
  record RestoreRoom(Origin origin, String room) implements By {}

  /**
   * Restores one of several deleted rooms, possibly under another name.
   *
   * @param deleted the index of the entry that created the deleted room
   */
  @Stored(name = "restore_room_as", format = 7)
  record RestoreRoomAs(Origin origin, long deleted, String room) implements By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public RestoreRoomAs {
      if (!ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("room isn't a valid name");
      }
    }
  }

  /**
   * Bans or mutes someone. Repeating an id changes the restriction.
   *
   * @param durationMillis 0 for unlimited
   */
  @Stored(name = "restrict", format = 4)
  record Restrict(
      Origin origin,
      String id,
      Restriction.Kind kind,
      Restriction.Subject subject,
      Optional<String> room,
      String reason,
      long durationMillis)
      implements By {
    @Override
    public String text() {
      return reason;
    }
  }

  /** Ends a restriction. */
  @Stored(name = "lift", format = 4)
  record Lift(Origin origin, String id) implements By {}

  /** Reports a message to the moderators. */
  @Stored(name = "report", format = 4)
  record Report(Origin origin, String id, String room, String messageId, String reason)
      implements By {
    @Override
    public String text() {
      return reason;
    }
  }

  /** Marks a report as dealt with. */
  @Stored(name = "close_report", format = 4)
  record CloseReport(Origin origin, String id) implements By {}

  /**
   * Creates an invitation.
   *
   * @param uses how many people may register with it
   */
  @Stored(name = "invite", format = 4)
  record Invite(Origin origin, String code, int uses, long validMillis) implements ByModerator {}

  /** Makes an invitation invalid. */
  @Stored(name = "revoke_invitation", format = 4)
  record RevokeInvitation(Origin origin, String code) implements ByModerator {}

  /**
   * Creates an account.
   *
   * @param invitation the code of an invitation
   * @param displayName as in {@link SetDisplayName}
   */
  @Stored(name = "register", format = 4)
  record RegisterFrom(
      MemberCommand.Register account,
      Optional<String> invitation,
      String address,
      @JsonInclude(NON_EMPTY) Optional<String> displayName)
      implements ModerationCommand, ByNode {

    /** Creates an account without a display name. */
    public RegisterFrom(
        MemberCommand.Register account, Optional<String> invitation, String address) {
      this(account, invitation, address, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if the display name isn't valid
     */
    public RegisterFrom {
      // Earlier versions don't write this field.
      displayName = Optional.ofNullable(displayName).flatMap(given -> given);
      requireDisplayName(displayName);
    }
  }

  /**
   * Sets or removes the name that others see beside the account's own name.
   *
   * @param name empty to remove it
   */
  @Stored(name = "set_display_name", format = 7)
  record SetDisplayName(Origin origin, long account, Optional<String> name) implements By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public SetDisplayName {
      requireDisplayName(name);
    }
  }

  private static void requireDisplayName(Optional<String> name) {
    if (!name.map(ChatSyntax::canBeDisplayName).orElse(true)) {
      throw new IllegalArgumentException("the display name isn't valid");
    }
  }

  /**
   * Creates an account for a program and signs it in. Needs no invitation.
   *
   * @param id the request's id; a repetition replaces the token, because the client may never have
   *     received it
   * @param phc the hash of the same token in PHC format, so that it can be used as a password
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param validMillis how long the session lasts
   */
  @Stored(name = "add_bot", format = 7)
  record AddBot(
      Origin origin, String id, String name, String phc, String tokenHash, long validMillis)
      implements ByOwner {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddBot {
      if (!ChatSyntax.isName(name)) {
        throw new IllegalArgumentException("name isn't valid");
      }
    }
  }

  /**
   * Starts a session on one of an account's devices.
   *
   * @param device a name that the owner recognises, for example {@code terminal on laptop}
   */
  @Stored(name = "sign_in", format = 4)
  record SignIn(MemberCommand.LogIn logIn, String device, String address)
      implements ModerationCommand, ByNode {}

  /** Records a wrong password. */
  @Stored(name = "sign_in_failed", format = 4)
  record SignInFailed(long account, String address) implements ModerationCommand, ByNode {}

  /** Ends another session of the same account. */
  @Stored(name = "end_session", format = 4)
  record EndSession(Origin origin, long session) implements By {}

  /**
   * Lets the owner of an account choose a new password.
   *
   * @param codeHash SHA-256 of a code that is valid once
   */
  @Stored(name = "allow_reset", format = 4)
  record AllowReset(Origin origin, long account, String codeHash, long validMillis)
      implements ByModerator {}

  /**
   * Sets a new password with the code of {@link AllowReset}. All sessions end.
   *
   * @param phc the new password's hash in PHC format
   */
  @Stored(name = "reset_password", format = 4)
  record ResetPassword(String id, long account, String codeHash, String phc, String address)
      implements ModerationCommand, ByNode {}

  /**
   * Deletes an account and all personal data.
   *
   * @param messages whether the person's messages are erased, too
   */
  @Stored(name = "erase_account", format = 4)
  record EraseAccount(Origin origin, long account, boolean messages) implements ByOwner {}

  /**
   * Erases all messages that guests have posted under a name. Moderators could also delete each of
   * them.
   */
  @Stored(name = "erase_guest", format = 7)
  record EraseGuest(Origin origin, String name) implements ByModerator {}

  /**
   * Posts a message that only one node's data still contained, with its author and time. Messages
   * are accepted once, so this has no effect if the chat has it already.
   *
   * @param member whether the author had an account
   * @param hidden whether the room was private
   * @param recipient the others' names, separated by commas, for a direct message instead of one in
   *     a room
   * @param replyTo left out if that message isn't there
   * @param readers the names of the private room's members
   */
  @Stored(name = "recover", format = 6)
  record Recover(
      Origin origin,
      String id,
      String user,
      boolean member,
      Optional<String> room,
      boolean hidden,
      Optional<String> recipient,
      String text,
      long writtenAtMillis,
      Optional<String> replyTo,
      List<String> readers)
      implements By {

    public List<String> recipients() {
      return recipient.map(names -> List.of(names.split(","))).orElse(List.of());
    }
  }

  /** Creates a public room for {@link Recover}, unless the chat has it or has deleted it. */
  @Stored(name = "recover_room", format = 7)
  record RecoverRoom(Origin origin, String room) implements By {}

  /**
   * Begins to import a room of another chat. Nobody sees it until {@link EndImport}, so that people
   * can't write between its old messages.
   *
   * @param id identifies the room in the other chat
   * @param retention as in {@link ChangeRoom}
   */
  @Stored(name = "import_room", format = 7)
  record ImportRoom(Origin origin, String id, String room, String topic, Optional<String> retention)
      implements ByOwner {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public ImportRoom {
      if (!ChatSyntax.isId(id)
          || !ChatSyntax.isName(room)
          || ChatSyntax.forbiddenCharacter(topic).isPresent()) {
        throw new IllegalArgumentException("id, room or topic isn't valid");
      }
    }
  }

  /**
   * Posts a message of another chat with its author and time. An import can be repeated: then this
   * only adds accounts and reactions that were missing.
   *
   * @param created log index at which the room was created
   * @param user the author's name
   * @param account the author's account; empty if there is none
   * @param editedAtMillis 0 if never
   * @param reactions accounts by emoji
   * @param files the ids of files that the sender has stored
   */
  @Stored(name = "import_message", format = 7)
  record ImportMessage(
      Origin origin,
      String id,
      String room,
      long created,
      String user,
      Optional<Long> account,
      String text,
      Optional<String> replyTo,
      long writtenAtMillis,
      long editedAtMillis,
      boolean pinned,
      Map<String, List<Long>> reactions,
      @JsonInclude(NON_EMPTY) List<String> files)
      implements ByOwner {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public ImportMessage {
      if (!ChatSyntax.isId(id) || !ChatSyntax.isName(user)) {
        throw new IllegalArgumentException("id or user isn't valid");
      }
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
      if (!reactions.keySet().stream().allMatch(ChatSyntax::canBeEmoji)) {
        throw new IllegalArgumentException("not an emoji");
      }
      // Most messages have none, and then their encoding has no such field.
      files = Optional.ofNullable(files).map(List::copyOf).orElse(List.of());
    }

    public ImportMessage withoutFiles() {
      return new ImportMessage(
          origin,
          id,
          room,
          created,
          user,
          account,
          text,
          replyTo,
          writtenAtMillis,
          editedAtMillis,
          pinned,
          reactions,
          List.of());
    }
  }

  /**
   * Shows a room whose messages have been imported.
   *
   * @param id as in {@link ImportRoom}
   * @param members the accounts that may see a private room; empty for a public one
   */
  @Stored(name = "end_import", format = 7)
  record EndImport(Origin origin, String id, Optional<List<Long>> members) implements ByOwner {}

  /** Adds an action outside of the chat to the audit log, such as a backup. */
  @Stored(name = "note", format = 4)
  record Note(Origin origin, String action, String target) implements ByOwner {}

  /**
   * Creates a webhook, with which a program can post messages in one room.
   *
   * @param id the request's id; a repetition replaces the token, because the client may never have
   *     received it
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param target the program that gets messages of the room, if any
   */
  @Stored(name = "add_hook", format = 7)
  record AddHook(
      Origin origin,
      String id,
      String name,
      String room,
      String tokenHash,
      @JsonInclude(NON_EMPTY) Optional<Target> target)
      implements ByModerator {

    /**
     * A program that gets the messages that begin with a word.
     *
     * @param url the program's address
     */
    public record Target(String url, String word) {}

    /** Creates a webhook without a target. */
    public AddHook(Origin origin, String id, String name, String room, String tokenHash) {
      this(origin, id, name, room, tokenHash, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a name isn't valid, or the target's word is empty
     */
    public AddHook {
      if (!ChatSyntax.isName(name) || !ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("the name of the webhook or the room isn't valid");
      }
      // Most webhooks have no target, and then their encoding has no such field.
      target = Optional.ofNullable(target).flatMap(given -> given);
      if (target.filter(program -> program.word().isEmpty()).isPresent()) {
        throw new IllegalArgumentException("the word is empty");
      }
    }
  }

  /** Replaces the token of a webhook. The old one ends. */
  @Stored(name = "renew_hook", format = 7)
  record RenewHook(Origin origin, String name, String tokenHash) implements ByModerator {}

  /** Deletes a webhook. Its messages stay. */
  @Stored(name = "remove_hook", format = 7)
  record RemoveHook(Origin origin, String name) implements ByModerator {}

  /**
   * Posts a message of a program that knows the token of a webhook.
   *
   * @param id the message's id
   * @param user the author that the program wants; ignored if the name belongs to somebody
   * @param delivery distinguishes repetitions of this message from others
   * @param arrival where the request has arrived; earlier versions don't say
   * @param file the id of a file with the whole text, see {@link AddHookFilePart}
   */
  @Stored(name = "post_by_hook", format = 7)
  record PostByHook(
      String tokenHash,
      String id,
      Optional<String> user,
      String text,
      Delivery delivery,
      @JsonInclude(NON_EMPTY) Optional<Arrival> arrival,
      @JsonInclude(NON_EMPTY) Optional<String> file)
      implements ModerationCommand, ByNode {

    /**
     * What a program reports with a message.
     *
     * @param content a hash; the same for repetitions
     * @param subject what it is about, as far as that is known
     * @param state empty, or a word that changes when the subject breaks or recovers
     */
    public record Delivery(String content, String subject, String state) {
      /** Returns a delivery that any other content supersedes. Only 0.3.0 proposes other kinds. */
      public static Delivery of(String content) {
        return new Delivery(content, "", content);
      }
    }

    /**
     * What recognizes a copy that was sent to the URL of another node.
     *
     * @param host a hash of the URL's host and port
     * @param group a hash; the sender keeps the order of messages with the same one
     */
    public record Arrival(String host, String group) {}

    /** Creates the command of earlier versions. */
    public PostByHook(
        String tokenHash, String id, Optional<String> user, String text, Delivery delivery) {
      this(tokenHash, id, user, text, delivery, Optional.empty(), Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public PostByHook {
      // Earlier versions don't write these fields.
      arrival = Optional.ofNullable(arrival).flatMap(given -> given);
      file = Optional.ofNullable(file).flatMap(given -> given);
      if (!ChatSyntax.isId(id) || !user.map(ChatSyntax::isName).orElse(true)) {
        throw new IllegalArgumentException("id or user isn't valid");
      }
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
    }

    @Override
    public String text() {
      return text;
    }

    public PostByHook withFile(Optional<String> stored) {
      return new PostByHook(tokenHash, id, user, text, delivery, arrival, stored);
    }

    /** Returns whether 0.3.0 can read this command. */
    boolean isKnownBefore() {
      return arrival.isEmpty() && file.isEmpty();
    }
  }

  /**
   * Stores a part of the file with the whole text of a webhook's long message.
   *
   * @param number of the part, from 0
   */
  @Stored(name = "add_hook_file_part", format = 8)
  record AddHookFilePart(String tokenHash, SharedFile file, long number, byte[] bytes)
      implements ModerationCommand, ByNode {
    /** The owner of these files. No account has this id, and guests have 0. */
    public static final long ACCOUNT = -1;

    /**
     * @throws IllegalArgumentException if the file has no such part
     */
    public AddHookFilePart {
      if (bytes.length == 0 || bytes.length != file.bytesIn(number)) {
        throw new IllegalArgumentException("the bytes aren't this part of the file");
      }
    }
  }

  /**
   * Posts the answer of a program to a message that a webhook has sent to it.
   *
   * @param hook the webhook's name
   * @param message the log index of the message
   * @param id the answer's id
   * @param text the answer; empty to post nothing
   * @param failed whether the text only says why there is no answer
   */
  @Stored(name = "end_hook_call", format = 7)
  record EndHookCall(String hook, long message, String id, String text, boolean failed)
      implements ModerationCommand, ByNode {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public EndHookCall {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException(
            "the id isn't valid, or the text has forbidden characters");
      }
    }

    @Override
    public String text() {
      return text;
    }
  }

  /**
   * Gives the chat the keys with which it signs notifications, unless it has some. All devices
   * trust the first ones.
   */
  @Stored(name = "found_push", format = 7)
  record FoundPush(String publicKey, String privateKey) implements ModerationCommand, ByNode {}

  /**
   * Records which notifications the leader has sent, so that the next one doesn't repeat them.
   *
   * @param upTo the log index up to which nothing is left to send
   * @param ended addresses of devices that no longer exist, as their push service has reported
   */
  @Stored(name = "record_push", format = 7)
  record RecordPush(long upTo, List<String> ended) implements ModerationCommand, ByNode {}

  /**
   * Erases a part of the data that is due. If there is none, the result is the same as for a
   * repetition.
   *
   * @param rules the highest format that every node can read, so that later leaders needn't ask a
   *     dead one; 0 if nodes of 0.2.0 read the command
   * @param passedMillis how much time has passed on the leader's monotonic clock since its previous
   *     clean-up
   */
  @Stored(name = "clean_up", format = 4)
  record CleanUp(@JsonInclude(NON_DEFAULT) int rules, @JsonInclude(NON_DEFAULT) long passedMillis)
      implements ModerationCommand, ByNode {
    /** Creates one that counts no time. */
    public CleanUp() {
      this(LogCommand.LATEST_FORMAT);
    }

    /** Creates one that counts no time, as earlier versions do. */
    public CleanUp(int rules) {
      this(rules, 0);
    }

    /**
     * @throws IllegalArgumentException if the time is negative, or its format can't contain it
     */
    public CleanUp {
      if (passedMillis < 0 || passedMillis > 0 && rules < LogCommand.VERIFIED_REPLICAS) {
        throw new IllegalArgumentException("the time that has passed isn't valid");
      }
    }
  }

  /**
   * Lets erasure catch up after a jump of the clocks, or after the cluster was off for days.
   *
   * @param atMillis the present time as the sender knows it. If the log's time is later, the
   *     difference stays unconfirmed
   */
  @Stored(name = "confirm_time", format = 8)
  record ConfirmTime(Origin origin, long atMillis) implements ByOwner {}

  /**
   * Makes every replica hash its tables as they are after this entry. Changes nothing.
   *
   * @param indexes whether each replica also checks that its indexes match its tables
   * @param files whether each replica also begins to check all files against their checksums
   */
  @Stored(name = "verify", format = 8)
  record Verify(boolean indexes, @JsonInclude(NON_DEFAULT) boolean files)
      implements ModerationCommand, ByNode {
    public Verify(boolean indexes) {
      this(indexes, false);
    }
  }

  /**
   * Tells all replicas what one of them has found. Changes nothing.
   *
   * @param index of the {@link Verify} entry
   * @param schema version of the node's tables; hashes of different versions can't be compared
   * @param unverifiedCopy whether the node has its state from a snapshot, and no verification has
   *     confirmed it since
   * @param hashes by table, without empty tables
   */
  @Stored(name = "report_hashes", format = 8)
  record ReportHashes(
      long index, String node, String schema, boolean unverifiedCopy, Map<String, String> hashes)
      implements ModerationCommand, ByNode {
    private static final int MAX_TABLES = 256;
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
    private static final Pattern WORD = Pattern.compile("[a-z0-9_]{1,64}");

    /**
     * @throws IllegalArgumentException if a name or a hash isn't valid, or there are too many
     */
    public ReportHashes {
      hashes = Collections.unmodifiableMap(new TreeMap<>(hashes));
      if (!NODE.matcher(node).matches()
          || hashes.size() > MAX_TABLES
          || !hashes.keySet().stream().allMatch(WORD.asMatchPredicate())
          || !hashes.values().stream().allMatch(WORD.asMatchPredicate())) {
        throw new IllegalArgumentException("the node or the hashes aren't valid");
      }
    }
  }

  /**
   * Stores the checksums of some parts of files that were uploaded before 0.4.0. If there are none,
   * the result is the same as for a repetition.
   */
  @Stored(name = "checksum_files", format = 8)
  record ChecksumFiles() implements ModerationCommand, ByNode {}

  /**
   * A change that takes effect once, however late a repetition arrives. Otherwise a late copy of an
   * edit would replace a newer text.
   *
   * @param id see {@link RequestIds#change}
   * @param content distinguishes the change from a different one with the same id
   * @param change the encoded command
   */
  @Stored(name = "once", format = 6)
  record Once(String id, String content, byte[] change) implements ModerationCommand {
    static String digest(byte[] content) {
      return HexFormat.of().formatHex(Sha256.of(content), 0, 16);
    }

    @Override
    public Optional<SessionRef> sender() {
      return changed().sender();
    }

    @Override
    public Optional<Conversation> where() {
      return changed().where();
    }

    @Override
    public Need needs() {
      return changed().needs();
    }

    @Override
    public String text() {
      return changed().text();
    }

    public LogCommand changed() {
      return LogCommand.decode(change);
    }
  }
}

package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Commands that import the history of another chat. */
public sealed interface ImportCommand extends LogCommand, Sent.ByOwner {

  /**
   * Begins to import a room of another chat. Nobody sees it until {@link EndImport}, so that people
   * can't write between its old messages.
   *
   * @param id identifies the room in the other chat
   * @param retention as in {@link RoomCommand.ChangeRoom}
   */
  @Stored(name = "import_room", format = 7)
  record ImportRoom(Origin origin, String id, String room, String topic, Optional<String> retention)
      implements ImportCommand {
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
      implements ImportCommand {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public ImportMessage {
      Post.check(id, user, text, reactions);
      // Most messages have none, and then their encoding has no such field.
      files = Optional.ofNullable(files).map(List::copyOf).orElse(List.of());
    }

    /** Creates the command for a message outside of threads. */
    public static ImportMessage of(Origin origin, String room, long created, Post post) {
      return new ImportMessage(
          origin,
          post.id(),
          room,
          created,
          post.user(),
          post.account(),
          post.text(),
          post.replyTo(),
          post.writtenAtMillis(),
          post.editedAtMillis(),
          post.pinned(),
          post.reactions(),
          post.files());
    }

    public Post post() {
      return new Post(
          id,
          user,
          account,
          text,
          replyTo,
          Optional.empty(),
          writtenAtMillis,
          editedAtMillis,
          pinned,
          reactions,
          files);
    }
  }

  /** A message of another chat, with the fields of {@link ImportMessage} and its thread. */
  record Post(
      String id,
      String user,
      Optional<Long> account,
      String text,
      Optional<String> replyTo,
      Optional<ThreadRef> thread,
      long writtenAtMillis,
      long editedAtMillis,
      boolean pinned,
      Map<String, List<Long>> reactions,
      List<String> files) {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public Post {
      check(id, user, text, reactions);
      files = List.copyOf(files);
    }

    private static void check(String id, String user, String text, Map<String, ?> reactions) {
      require(ChatSyntax.isId(id) && ChatSyntax.isName(user), "id or user isn't valid");
      require(
          !text.isEmpty() && ChatSyntax.forbiddenCharacter(text).isEmpty(),
          "text is empty or has forbidden characters");
      require(reactions.keySet().stream().allMatch(ChatSyntax::canBeEmoji), "not an emoji");
    }

    /** Returns this message with only some of its reactions and files. */
    public Post with(Map<String, List<Long>> someReactions, List<String> someFiles) {
      return new Post(
          id,
          user,
          account,
          text,
          replyTo,
          thread,
          writtenAtMillis,
          editedAtMillis,
          pinned,
          someReactions,
          someFiles);
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /**
   * Like {@link ImportMessage}, for a reply in a thread. A message of an earlier import becomes a
   * reply, and loses its quote.
   *
   * @param room log index at which the room was created
   */
  @Stored(name = "import_reply", format = VERIFIED_REPLICAS)
  record ImportReply(Origin origin, long room, Post post) implements ImportCommand {}

  /** Counts some of the threads again whose earlier replies an import has changed. */
  @Stored(name = "recount_threads", format = VERIFIED_REPLICAS)
  record RecountThreads(Origin origin) implements ImportCommand {
    /** How many threads one command counts. */
    public static final int THREADS = 20;
  }

  /**
   * Shows a room whose messages have been imported.
   *
   * @param id as in {@link ImportRoom}
   * @param members the accounts that may see a private room; empty for a public one
   */
  @Stored(name = "end_import", format = 7)
  record EndImport(Origin origin, String id, Optional<List<Long>> members)
      implements ImportCommand {}

  /**
   * Records who had joined a public room, for accounts that haven't decided that here.
   *
   * @param id as in {@link ImportRoom}
   */
  @Stored(name = "import_joins", format = VERIFIED_REPLICAS)
  record ImportJoins(Origin origin, String id, List<Long> joined, List<Long> notJoined)
      implements ImportCommand {
    /** The most accounts in each list. */
    public static final int MAX_ACCOUNTS = 1_000;

    /**
     * @throws IllegalArgumentException if there are too many accounts
     */
    public ImportJoins {
      require(Math.max(joined.size(), notJoined.size()) <= MAX_ACCOUNTS, "too many accounts");
    }
  }

  /**
   * Adds an account to a private room of an earlier import, unless it was there before.
   *
   * @param id as in {@link ImportRoom}
   */
  @Stored(name = "import_member", format = VERIFIED_REPLICAS)
  record ImportMember(Origin origin, String id, long account) implements ImportCommand {}

  /**
   * Archives an imported room, unless people have used it.
   *
   * @param id as in {@link ImportRoom}
   */
  @Stored(name = "archive_import", format = VERIFIED_REPLICAS)
  record ArchiveImport(Origin origin, String id) implements ImportCommand {}

  /**
   * Records for later imports which account a user of another chat has.
   *
   * @param account empty for none
   */
  @Stored(name = "choose_account", format = VERIFIED_REPLICAS)
  record ChooseAccount(Origin origin, String person, Optional<Long> account)
      implements ImportCommand {}

  /**
   * Creates what stands for a user of another chat in direct conversations. Nobody can sign in as a
   * placeholder.
   *
   * @param name gets a number if an account has or had it
   */
  @Stored(name = "add_placeholder", format = VERIFIED_REPLICAS)
  record AddPlaceholder(Origin origin, String person, String name) implements ImportCommand {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddPlaceholder {
      require(ChatSyntax.isName(name), "name isn't valid");
    }
  }

  /**
   * A person in an imported direct conversation.
   *
   * @param account an account or a placeholder
   * @param replaces the placeholder of earlier imports; 0 if there is none
   */
  record Participant(long account, long replaces) {}

  /**
   * Like {@link ImportMessage}, for a direct message. The account of its author is that of a
   * participant.
   *
   * @param history the placeholder that takes part if the participants have written here before
   */
  @Stored(name = "import_direct", format = VERIFIED_REPLICAS)
  record ImportDirect(Origin origin, List<Participant> participants, long history, Post post)
      implements ImportCommand {
    /**
     * @throws IllegalArgumentException if there are too many participants, or none is the author
     */
    public ImportDirect {
      require(participants.size() <= Conversation.MAX_PARTICIPANTS, "too many participants");
      require(
          participants.stream().anyMatch(one -> post.account().equals(Optional.of(one.account()))),
          "the author doesn't take part");
      require(
          participants.stream()
              .noneMatch(one -> one.account() == history || one.replaces() == history),
          "the history isn't a person");
    }

    /** Returns the account that replaces a placeholder, or otherwise the argument. */
    public long replacementOf(long account) {
      return participants.stream()
          .filter(one -> one.replaces() == account && account != 0)
          .mapToLong(Participant::account)
          .findFirst()
          .orElse(account);
    }
  }

  /** Notifies the devices of these accounts that direct messages were imported. */
  @Stored(name = "end_direct_import", format = VERIFIED_REPLICAS)
  record EndDirectImport(Origin origin, List<Long> accounts) implements ImportCommand {
    /**
     * @throws IllegalArgumentException if there are too many accounts
     */
    public EndDirectImport {
      require(accounts.size() <= Conversation.MAX_PARTICIPANTS, "too many participants");
    }
  }
}

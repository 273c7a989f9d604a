package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.threads.FollowedThreads;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import java.util.List;
import java.util.Optional;

/** What the keyboard is used for. */
public sealed interface Mode {
  /** Writing messages and commands. */
  record Typing() implements Mode {}

  /** What the input does with an earlier message. */
  enum Act {
    REPLY,
    EDIT,
    REACTION
  }

  /**
   * An earlier message that the input belongs to.
   *
   * @param kept the draft that was there before
   */
  record About(Act act, Line line, Editor kept) {}

  /**
   * Choosing a message of the pane.
   *
   * @param index its log index; it may have to be loaded
   */
  record Picking(long index) implements Mode {
    /** The reactions on the keys from 1 on. */
    public static final List<String> REACTIONS = List.of("👍", "❤️", "😂", "🎉", "👀", "✅");
  }

  /** Entering a name, before anything else. */
  record Naming(String problem) implements Mode {}

  /** Entering a password, which is masked. The draft is kept. */
  record Asking(Form form, Secret typed) implements Mode {}

  /** Answering a question. The draft is kept. */
  record Confirming(Question question, Draft kept) implements Mode {}

  /**
   * Searching the lines typed before.
   *
   * @param query what the line has to contain
   * @param found the line, as it is shown; empty if there is none
   * @param at its position in the history
   */
  record Recalling(String query, Optional<String> found, int at) implements Mode {}

  /** Choosing a room from the list. */
  record Browsing(ConversationId room) implements Mode {}

  /** Naming a new room. The draft is kept. */
  record NewRoom(Draft kept) implements Mode {}

  /** Reading the help. */
  record Help(List<Usage> commands, int scroll) implements Mode {}

  /**
   * Reading the results of a search.
   *
   * @param outcome empty until a node has answered
   * @param chosen the message that Enter opens, from 0
   */
  record Search(String words, Optional<Outcome<SearchResults>> outcome, int scroll, int chosen)
      implements Mode {
    public Search(String words, Optional<Outcome<SearchResults>> outcome, int scroll) {
      this(words, outcome, scroll, 0);
    }

    /** Returns the messages found so far. */
    public List<ChatEvent> hits() {
      return outcome.flatMap(Outcome::answer).map(SearchResults::lines).orElse(List.of());
    }
  }

  /**
   * Reading the list of saved messages.
   *
   * @param outcome empty until a node has answered
   * @param chosen the message that Enter opens, from 0
   */
  record Saved(Optional<Outcome<List<ChatEvent>>> outcome, int chosen) implements Mode {
    public List<ChatEvent> messages() {
      return outcome.flatMap(Outcome::answer).orElse(List.of());
    }
  }

  /**
   * Reading the list of mentions and replies.
   *
   * @param outcome empty until a node has answered
   * @param chosen the item that Enter opens, from 0
   */
  record ActivityList(boolean onlyUnread, Optional<Outcome<Activity>> outcome, int chosen)
      implements Mode {
    public Activity activity() {
      return outcome.flatMap(Outcome::answer).orElse(Activity.EMPTY);
    }
  }

  /**
   * Reading the directory of rooms.
   *
   * @param filter what a room's name or topic has to contain
   * @param outcome empty until a node has answered
   * @param chosen the room that Enter opens, from 0
   */
  record Directory(String filter, Optional<Outcome<List<RoomCalls.RoomInfo>>> outcome, int chosen)
      implements Mode {
    public List<RoomCalls.RoomInfo> rooms() {
      return outcome.flatMap(Outcome::answer).orElse(List.of());
    }
  }

  /**
   * Reading the beginning of a text file.
   *
   * @param text empty until it has arrived
   */
  record Preview(SharedFile file, Optional<String> text, int scroll) implements Mode {}

  /**
   * Reading the list of followed threads.
   *
   * @param outcome empty until a node has answered
   * @param chosen the thread that Enter opens, from 0
   */
  record ThreadList(boolean onlyUnread, Optional<Outcome<FollowedThreads>> outcome, int chosen)
      implements Mode {
    public FollowedThreads followed() {
      return outcome.flatMap(Outcome::answer).orElse(FollowedThreads.EMPTY);
    }
  }

  /** Looking at the members of the cluster. */
  record ClusterView() implements Mode {}
}

package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the keyboard is used for. */
public sealed interface Mode {
  /** Returns whether a page or a list takes the place of the panes. */
  default boolean isPage() {
    return this instanceof Help
        || this instanceof Choosing
        || this instanceof Preview
        || this instanceof Bare
        || this instanceof ClusterView;
  }

  /** Writing messages and commands. */
  record Typing() implements Mode {}

  /** What the input does with an earlier message. */
  enum Act {
    REPLY,
    EDIT,
    REACTION,
    REMINDER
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
   * Choosing from the list. The draft is kept.
   *
   * @param outcome empty until a node has answered
   * @param key identifies the entry that Enter opens; empty for the best or the first unread one
   * @param at the position that is chosen if that entry is gone
   */
  record Choosing(
      Source source, Optional<Outcome<Loaded>> outcome, String filter, Optional<String> key, int at)
      implements Mode {
    private static final int LONGEST_FILTER = 60;

    public static Choosing loading(Source source) {
      return new Choosing(source, Optional.empty(), "", Optional.empty(), 0);
    }

    public static Choosing of(Source source, Loaded loaded) {
      return loading(source).outcome(new Outcome.Done<>(loaded));
    }

    public Loaded loaded() {
      return outcome.flatMap(Outcome::answer).orElse(Loaded.NONE);
    }

    public Choosing outcome(Outcome<Loaded> next) {
      return new Choosing(source, Optional.of(next), filter, key, at);
    }

    /** Changes the filter, and chooses the best match. */
    public Choosing filter(String typed) {
      String line =
          Grapheme.split(Sanitizer.line(typed)).stream()
              .limit(LONGEST_FILTER)
              .map(Grapheme::text)
              .collect(Collectors.joining());
      return new Choosing(source, outcome, line, Optional.empty(), 0);
    }
  }

  /**
   * Reading the beginning of a text file.
   *
   * @param text empty until it has arrived
   */
  record Preview(SharedFile file, Optional<String> text, int scroll) implements Mode {}

  /** Selecting plain text on the terminal's normal screen. */
  record Bare(String text) implements Mode {}

  /** Looking at the members of the cluster. */
  record ClusterView() implements Mode {}
}

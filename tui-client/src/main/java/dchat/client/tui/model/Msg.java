package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.outbox.Pending;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Everything that can happen to the client. Text from the cluster has passed {@code Sanitizer};
 * typed and pasted text is as it will be sent.
 */
public sealed interface Msg {
  /** A key was pressed. */
  record Pressed(Key key) implements Msg {}

  /** Text was pasted. */
  record Pasted(String text) implements Msg {}

  /** The external editor has ended with this text. */
  record Edited(LentDraft draft, String text) implements Msg {}

  /** The external editor has failed, or has changed nothing. */
  record NotEdited(String reason) implements Msg {}

  /** A window with the focus has drawn new events. Those that have scrolled by stay unread. */
  record Drawn() implements Msg {}

  /**
   * The window has got or lost the keyboard.
   *
   * @param isReliable whether the next change is sure to be reported, too
   */
  record Focused(boolean here, boolean isReliable) implements Msg {
    public Focused(boolean here) {
      this(here, true);
    }
  }

  record Resized(int columns, int rows) implements Msg {}

  /** Time has passed. */
  record Tick(Instant now) implements Msg {}

  record Streamed(StreamEvent event) implements Msg {}

  /** The nodes serve the chat with this id. */
  record ServedBy(String chat) implements Msg {}

  /** A code was approved, or has expired. */
  record CodeEnded(Outcome<Session> outcome) implements Msg {}

  /** Sending a command has ended. */
  record Answered(String id, Outcome<Reply> outcome) implements Msg {}

  /** The present command is waiting for something. */
  record Waiting(String id, Progress progress) implements Msg {}

  /**
   * Files are on their way.
   *
   * @param sent how many bytes have arrived
   * @param waitingFor why it doesn't go on; may be empty
   */
  record Uploading(String id, String names, long sent, long size, String waitingFor)
      implements Msg {}

  /** All files of a message are stored. */
  record Uploaded(String id, List<SharedFile> files) implements Msg {
    public Uploaded {
      files = List.copyOf(files);
    }
  }

  /**
   * The local files that complete a name.
   *
   * @param before the input up to the cursor when the reader asked
   * @param head the part of it before the name
   */
  record PathsFound(String before, String head, List<String> names) implements Msg {
    public PathsFound {
      names = List.copyOf(names);
    }
  }

  /** Saving files or showing a link has ended. Notices have said how. */
  record Ended() implements Msg {}

  /** Files couldn't be sent. */
  record NotUploaded(String id, String reason) implements Msg {}

  /** The nodes' reports about the cluster. */
  record Polled(Survey survey) implements Msg {}

  /** The report of the node that serves the stream. */
  record HomePolled(Survey survey) implements Msg {}

  /**
   * Stored messages that aren't known to be committed.
   *
   * @param problems errors while loading them
   * @param onDisk whether new messages are stored, too
   * @param drafts unfinished messages by conversation
   * @param numbers the numbers that conversations had
   * @param markers the read markers that couldn't be moved
   */
  record Recalled(
      List<Pending> lines,
      List<String> problems,
      boolean onDisk,
      Map<String, StoredDraft> drafts,
      Map<ConversationId, Integer> numbers,
      List<Request.Marker> markers)
      implements Msg {
    public Recalled {
      lines = List.copyOf(lines);
      problems = List.copyOf(problems);
      drafts = Map.copyOf(drafts);
      numbers = Map.copyOf(numbers);
      markers = List.copyOf(markers);
    }

    public Recalled(List<Pending> lines, List<String> problems, boolean onDisk) {
      this(lines, problems, onDisk, Map.of(), Map.of(), List.of());
    }
  }

  /**
   * Messages can no longer be stored, for this reason. Without a {@code reason}, storing works
   * again.
   */
  record Keeping(Optional<String> reason) implements Msg {}

  /**
   * An attempt to sign in has ended.
   *
   * @param enrolment if the password was a new one
   */
  record SignInEnded(
      String name, Secret password, Optional<Enrolment> enrolment, Outcome<Session> outcome)
      implements Msg {
    public SignInEnded(String name, Secret password, Outcome<Session> outcome) {
      this(name, password, Optional.empty(), outcome);
    }
  }

  /** A password wasn't sent, because the connection to {@code node} isn't encrypted. */
  record Exposed(Cmd command, String node) implements Msg {}

  /** A change to the reader's account has ended. */
  record AccountChanged(AccountChange change, Outcome<Reply> outcome) implements Msg {}

  /** Changes to an account. */
  enum AccountChange {
    PASSWORD,
    DELETED
  }

  /** A {@link Cmd.Query} has ended. */
  record Replied(Request<?> request, Outcome<?> outcome, Function<Model, Step> next)
      implements Msg {}

  /** Who is online. */
  record PeopleCame(ActivePeople people) implements Msg {}

  /** A notice of the surrounding program. */
  record Told(String text, boolean bad) implements Msg {
    public static Told notUtf8(String consequence) {
      return new Told("your terminal isn't set to UTF-8: " + consequence, true);
    }
  }

  /** The demo has news. */
  record BoardChanged(Board board) implements Msg {}

  /** The terminal was closed. */
  record Closed() implements Msg {}
}

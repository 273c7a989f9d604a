package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.MessageLink;
import dchat.client.text.KnownNames;
import dchat.client.text.Links;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.text.Piece;
import dchat.client.tui.view.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens the links and rooms that messages name, and the links to messages. */
final class MessageLinks {
  private MessageLinks() {}

  /** {@code ^O}: opens the last link of the highlighted message, or of the conversation. */
  static Step openLast(Model model, Picker picker) {
    return picker
        .target(model, line -> lastUrl(line).isPresent())
        .flatMap(MessageLinks::lastUrl)
        .map(url -> follow(model, url, picker))
        .orElseGet(() -> Step.of(model.note("there is no link here")));
  }

  private static Optional<String> lastUrl(Line line) {
    return Paragraph.pieces(line.text(), KnownNames.NOTHING).reversed().stream()
        .flatMap(piece -> piece.url().stream())
        .findFirst();
  }

  /** Opens the link or the room in a message. If there are several, offers each in turn. */
  static Step openIn(Model model, Line line, Picker picker) {
    List<String> targets = targets(model, line);
    return switch (targets.size()) {
      case 0 -> Step.of(model.error("this message has no link, room or file"));
      case 1 -> follow(model, targets.getFirst(), picker);
      default -> Step.of(Prompts.ask(model, new Question.Open(targets, 0)));
    };
  }

  /** Returns the URLs in a message, and its rooms with their {@code #}. */
  private static List<String> targets(Model model, Line line) {
    return Paragraph.pieces(line.text(), Timeline.known(model, line)).stream()
        .flatMap(
            piece ->
                piece.kind() == Piece.Kind.ROOM ? Stream.of(piece.text()) : piece.url().stream())
        .distinct()
        .toList();
  }

  /** Opens one of the {@link #targets}. */
  static Step follow(Model model, String target, Picker picker) {
    if (target.startsWith("#")) {
      return RoomCommands.go(model, target);
    }
    Step inBrowser = Step.of(model, new Cmd.Open(target));
    return MessageLink.parse(target)
        .map(
            link ->
                Moves.ask(
                    model,
                    new Request.Message(link),
                    (m, outcome) ->
                        outcome.isRejected(Library.FOREIGN_LINK)
                            ? Step.of(m, new Cmd.Open(target))
                            : onFound(m, outcome, picker)))
        .orElse(inBrowser);
  }

  /** {@code /open}. */
  static Step open(Model model, String typed, Picker picker) {
    Optional<MessageLink> link = MessageLink.parse(typed);
    if (link.isPresent()) {
      return Moves.ask(
          model, new Request.Message(link.get()), (m, outcome) -> onFound(m, outcome, picker));
    }
    return Optional.of(typed)
        .filter(room -> room.startsWith("#"))
        .or(() -> Links.in(typed).stream().findFirst().map(Links.Link::url))
        .map(target -> follow(model, target, picker))
        .orElseGet(() -> Step.of(model.error("add a message's link or its number: /open LINK")));
  }

  private static Step onFound(Model model, Outcome<ChatEvent> outcome, Picker picker) {
    return switch (outcome) {
      case Outcome.Done(ChatEvent message) -> picker.open(model, message);
      case Outcome.Failed<?> failed ->
          Step.of(model.error("can't open the message: " + failed.detail()));
    };
  }

  /** {@code /link}. */
  static Step copy(Model model, String name, Picker picker) {
    return picker
        .target(model, name)
        .map(line -> Step.of(model, new Cmd.CopyLink(line.index())))
        .orElseGet(() -> Step.of(model.error("there is no such message here")));
  }
}

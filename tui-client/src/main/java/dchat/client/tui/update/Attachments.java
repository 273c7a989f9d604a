package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Completion;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.outbox.Upload;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Sends, shows and saves files of messages. */
final class Attachments {
  private static final String UPLOAD = "/upload ";
  private static final String DASHES = "--";

  /** The dashes before a caption, or a name in quotes, which may contain dashes. */
  private static final Pattern DASHES_OR_QUOTED =
      Pattern.compile("(?<!\\S)(?:--|'.*?'|\".*?\")(?!\\S)");

  private Attachments() {}

  /** {@code /upload}: sends files. */
  static Step upload(Model model, String id, String typed) {
    Optional<MatchResult> dashes = beforeCaption(typed);
    String files = dashes.map(at -> typed.substring(0, at.start())).orElse(typed).strip();
    String caption = dashes.map(at -> typed.substring(at.end()).strip()).orElse("");
    return files.isEmpty()
        ? Step.of(model.error("add a file: /upload ~/log.txt -- a caption, if you like"))
        : begin(model, id, caption, files, new Cmd.Upload(id, files));
  }

  private static Optional<MatchResult> beforeCaption(String typed) {
    return DASHES_OR_QUOTED
        .matcher(typed)
        .results()
        .filter(word -> DASHES.equals(word.group()))
        .findFirst();
  }

  /** Completes the name of a local file. Returns empty if the reader isn't typing one. */
  static Optional<Step> complete(Model model) {
    String before = model.pane().editor().before();
    return before.startsWith(UPLOAD) && beforeCaption(before).isEmpty()
        ? Optional.of(Step.of(model, new Cmd.FindPaths(before, before.substring(UPLOAD.length()))))
        : Optional.empty();
  }

  static Model onPaths(Model model, Msg.PathsFound found) {
    boolean stillThere = model.pane().editor().before().equals(found.before());
    return stillThere && !found.names().isEmpty()
        ? model.pane(model.pane().completing(new Completion(found.head(), found.names(), 0)))
        : model;
  }

  /** Sends a text as a file, with the words that were around it. */
  static Step sendAsFile(Model model, String id, String message, String file) {
    return begin(model, id, message, "the text", new Cmd.UploadText(id, file));
  }

  private static Step begin(Model model, String id, String caption, String names, Cmd command) {
    ConversationId conversation = model.chat().current();
    Optional<String> obstacle =
        model.identity() instanceof Identity.Member
            ? DirectMessages.obstacle(model, conversation)
            : Optional.of("sign in to send files: /login");
    if (obstacle.isPresent()) {
      return Step.of(model.error(obstacle.get()));
    }
    Optional<String> quoted =
        model
            .pane()
            .about()
            .filter(about -> about.act() == Mode.Act.REPLY)
            .map(about -> about.line().id());
    Model uploading =
        Moves.await(quoted.isPresent() ? Prompts.withoutAbout(model) : model, id)
            .outbox(model.outbox().uploading(new Upload(id, names, 0, 0, "")));
    return Outgoing.sayHere(uploading, id, caption, quoted).then(m -> Step.of(m, command));
  }

  static Model onProgress(Model model, Msg.Uploading progress) {
    return model.outbox(
        model
            .outbox()
            .uploading(
                progress.id(),
                progress.names(),
                progress.sent(),
                progress.size(),
                progress.waitingFor()));
  }

  /** Sends the message of stored files. */
  static Step onUploaded(Model model, Msg.Uploaded uploaded) {
    String id = uploaded.id();
    return model.outbox().find(id).isPresent()
        ? Outgoing.pump(model.outbox(model.outbox().uploaded(id, uploaded.files())))
        : onFailed(
            model, id, SharedFile.names(uploaded.files()) + " wasn't sent: its sender signed out");
  }

  /** Says why files weren't sent, unless the reader has dropped them. */
  static Step onFailed(Model model, String id, String reason) {
    Optional<Upload> upload = model.outbox().upload(id);
    return upload.isEmpty()
        ? Step.of(model)
        : Outgoing.pump(
            quotingAgain(model, id)
                .outbox(model.outbox().refused(upload.get()))
                .settled(id)
                .error(reason));
  }

  /** Restores the quote for another attempt, unless the reader has moved on. */
  private static Model quotingAgain(Model model, String id) {
    return model
        .outbox()
        .find(id)
        .filter(failed -> Moves.isAwaited(model, id))
        .flatMap(failed -> ((Command.Say) failed.command()).replyTo())
        .flatMap(model.chat().shown()::message)
        .map(line -> Picker.write(model, Mode.Act.REPLY, line))
        .orElse(model);
  }

  /** {@code /save}: saves a message's files, or the one with this name. */
  static Step save(Model model, String name, Picker picker) {
    return picker
        .target(model, line -> !named(model, line, name).isEmpty())
        .map(line -> named(model, line, name))
        .map(files -> save(model, files, false))
        .orElseGet(
            () ->
                Step.of(model.error(name.isEmpty() ? "there is no file here" : "no file " + name)));
  }

  /** {@code /view}: shows the beginning of a message's text file, or of the one with this name. */
  static Step view(Model model, String name, Picker picker) {
    Function<Line, Optional<SharedFile>> text =
        line -> named(model, line, name).stream().filter(SharedFile::hasPreview).findFirst();
    return picker
        .target(model, line -> text.apply(line).isPresent())
        .flatMap(text)
        .map(file -> view(model, file))
        .orElseGet(
            () ->
                Step.of(
                    model.error(
                        "/view shows .txt and .log files of up to 512 KiB; none was found here")));
  }

  static Step view(Model model, SharedFile file) {
    return Step.of(
        model.mode(new Mode.Preview(file, Optional.empty(), 0)),
        Cmd.Query.of(
            model, new Request.Preview(file), (m, text) -> Step.of(onPreview(m, file, text))));
  }

  /** Asks again for a text that is still missing after a reconnect. */
  static Step resumeView(Model model) {
    return model.pane().mode() instanceof Mode.Preview page && page.text().isEmpty()
        ? view(model, page.file())
        : Step.of(model);
  }

  /** Shows the text, unless the reader has closed the page. */
  private static Model onPreview(Model model, SharedFile file, Outcome<String> text) {
    if (!(model.pane().mode() instanceof Mode.Preview page && page.file().equals(file))) {
      return model;
    }
    return text instanceof Outcome.Failed<?> failed && model.link().isConnected()
        ? Prompts.back(model).error("can't show " + file.shownName() + ": " + failed.detail())
        : model.mode(new Mode.Preview(file, text.answer(), 0));
  }

  private static List<SharedFile> named(Model model, Line line, String name) {
    return files(model, line).stream()
        .filter(file -> name.isEmpty() || file.shownName().equalsIgnoreCase(name))
        .toList();
  }

  /** Saves the files of a message, or opens them. */
  static Step save(Model model, Line line, boolean open) {
    List<SharedFile> files = files(model, line);
    return files.isEmpty()
        ? Step.of(model.error("this message has no file"))
        : save(model, files, open);
  }

  private static Step save(Model model, List<SharedFile> files, boolean open) {
    return Step.of(model, new Cmd.Save(files, open, model.ui().settings().downloadFolder()));
  }

  /** Returns the files of a message, or of the one that it forwards. */
  static List<SharedFile> files(Model model, Line line) {
    return Forwarding.original(model, line).line().details().files();
  }
}

package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Command;
import dchat.client.text.Excerpts;
import dchat.client.text.Excerpts.Mention;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Fences;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.History;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.text.LongText;
import dchat.client.tui.text.TextSplitter;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Handles keys in modes with a prompt: for a name, a password, an answer or an earlier line. */
final class Prompts {
  private static final int MAX_LISTED = 20;

  private final RoomCommands rooms;
  private final SigningIn signingIn;
  private final Picker picker;
  private final Supplier<String> newId;
  private final Function<Model, Step> post;

  /**
   * @param post sends the input as a message
   */
  Prompts(
      RoomCommands rooms,
      SigningIn signingIn,
      Picker picker,
      Supplier<String> newId,
      Function<Model, Step> post) {
    this.post = post;
    this.picker = picker;
    this.rooms = rooms;
    this.signingIn = signingIn;
    this.newId = newId;
  }

  Step naming(Model model, Key key) {
    String typed = model.pane().editor().text().strip();
    if (key.equals(Key.control('c')) || key.equals(Key.control('d')) && typed.isEmpty()) {
      return Step.of(model, new Cmd.Quit());
    }
    if (key.name() != Key.Name.ENTER) {
      return Step.of(Keys.edited(model, key));
    }
    Model cleared = model.pane(model.pane().editor(Editor.EMPTY));
    if (typed.startsWith("/users")) {
      return DirectMessages.find(cleared, typed.substring("/users".length()).strip());
    }
    if (typed.equals("/quit")) {
      return Step.of(model, new Cmd.Quit());
    }
    Optional<Step> ofTheDemo = Slash.command(typed).flatMap(t -> SlashCommands.extra(cleared, t));
    if (ofTheDemo.isPresent()) {
      return ofTheDemo.get();
    }
    if (model.identity() instanceof Identity.Joining && typed.matches("[^/].*")) {
      return Step.of(
          cleared.me(Names.accountFor(typed).orElse("you")).mode(new Mode.Typing()),
          new Cmd.Extra(Cmd.Extra.JOIN, typed));
    }
    if (!Names.isValid(typed)) {
      String problem = typed.isEmpty() ? "" : "letters, digits, . _ - only, at most 32";
      return Step.of(model.mode(new Mode.Naming(problem)));
    }
    Model named = cleared.me(typed).mode(new Mode.Typing());
    return new Step(
        named, List.of(new Cmd.Remember(typed), new Cmd.Recall(typed), FoundNames.welcome(typed)));
  }

  Step asking(Model model, Mode.Asking asking, Key key) {
    if (asking.form() instanceof Form.SaveCodes page) {
      return SecondFactor.onSaving(model, page, key);
    }
    if (isLeaving(key) || key.equals(Key.control('d'))) {
      return Step.of(back(model));
    }
    Secret typed = asking.typed();
    if (key.isPlainChar()) {
      return Step.of(ask(model, asking, typed.typed(key.text())));
    }
    if (key.equals(Key.control('u')) || key.equals(Key.control('w'))) {
      return Step.of(ask(model, asking, Secret.EMPTY));
    }
    return switch (key.name()) {
      case BACKSPACE -> Step.of(ask(model, asking, typed.backspace()));
      case ENTER ->
          typed.isEmpty() ? Step.of(model) : signingIn.submit(model, asking.form(), typed);
      default -> Step.of(model);
    };
  }

  /** A pasted password may end with a line break, which isn't part of it. */
  static Model pasted(Model model, Mode.Asking asking, String text) {
    return ask(
        model, asking, asking.typed().typed(text.lines().findFirst().orElse("").stripTrailing()));
  }

  private static Model ask(Model model, Mode.Asking asking, Secret typed) {
    return model.mode(new Mode.Asking(asking.form(), typed));
  }

  /** Opens a question. The draft is kept until it is answered. */
  static Model ask(Model model, Question question) {
    Pane pane = model.pane();
    return model.pane(pane.draft(Draft.EMPTY).mode(new Mode.Confirming(question, pane.draft())));
  }

  /**
   * Only Enter answers. If the line isn't an answer, the question closes and the line stays in the
   * input.
   */
  Step confirming(Model model, Mode.Confirming confirming, Key key) {
    Question question = confirming.question();
    if (key.name() != Key.Name.ENTER && !isLeaving(key)) {
      return Step.of(Keys.edited(model, key));
    }
    String typed = model.pane().editor().withEmoji();
    Model typing = back(model);
    Question.Answer answer = question.answer(typed);
    if (isLeaving(key) && answer != Question.Answer.NEITHER) {
      return Step.of(refused(typing, question));
    }
    return switch (answer) {
      case ONLY_FILE -> {
        var file = (Question.AsFile) question;
        yield sendAsFile(typing, file, file.parts().message());
      }
      case YES -> agreed(typing, question);
      case NO -> declined(typing, question);
      case NEITHER ->
          Step.of(
              question instanceof Question.Paste || question instanceof Question.AsFile
                  ? insert(refused(typing, question), typed)
                  : refused(insert(typing, typed), question));
    };
  }

  private Step agreed(Model model, Question question) {
    return switch (question) {
      case Question.TakeOver(String name, Secret password) ->
          signingIn.takeOver(model, name, password);
      case Question.TakeOverWithCode takeOver -> signingIn.takeOver(model, takeOver);
      case Question.TakeBack(Command command, String text) -> Outgoing.add(model, command);
      case Question.DeleteRoom(ConversationId room) -> rooms.delete(model, room);
      case Question.GoOn(ApiAction<?> change, _) -> Actions.ask(model, change);
      case Question.Notify(String id, String warning) -> Audiences.agreed(model, id);
      case Question.Slip(Editor input) -> post.apply(model.pane(model.pane().editor(input)));
      case Question.Open(List<String> targets, int at) ->
          MessageLinks.follow(model, targets.get(at), picker);
      case Question.Copy(var line, var comment) -> Forwarding.copy(model, line, comment);
      case Question.Block(List<String> blocks, int at) -> Copying.text(model, blocks.get(at));
      case Question.Paste(String text, String warning) -> sendInParts(model, text);
      // The sender can't have agreed to names that aren't shown yet.
      case Question.AsFile file ->
          file.offer()
              .map(offer -> sendAsFile(model, file, offer.message()))
              .orElseGet(() -> Step.of(ask(model, file)));
      case Question.SendUnencrypted(Cmd command, String node) ->
          Step.of(
              command instanceof Cmd.SignIn ? SigningIn.checking(model) : model,
              new Cmd.AllowUnencrypted(),
              command);
    };
  }

  private static Step declined(Model model, Question question) {
    return switch (question) {
      case Question.Copy(var line, var comment) -> Forwarding.link(model, line, comment);
      case Question.Open(List<String> targets, int at) when at + 1 < targets.size() ->
          Step.of(ask(model, new Question.Open(targets, at + 1)));
      case Question.Block(List<String> blocks, int at) when at + 1 < blocks.size() ->
          Step.of(ask(model, new Question.Block(blocks, at + 1)));
      default -> Step.of(refused(model, question));
    };
  }

  private static Model refused(Model model, Question question) {
    return switch (question) {
      case Question.TakeOver t -> model.note("the other device stays signed in; /login asks again");
      case Question.TakeOverWithCode t -> model.note("the other device stays signed in");
      case Question.DeleteRoom(ConversationId room) ->
          model.note(room.label() + " was not deleted");
      case Question.SendUnencrypted s -> model.note("the password was not sent");
      case Question.GoOn _ -> model.note("nothing was changed");
      case Question.Notify(String id, String warning) -> Audiences.refused(model, id);
      case Question.Slip s -> Transient.DECLINED.show(model, "not sent; Up brings the text back");
      case Question.Copy c -> model.note("not forwarded");
      case Question.Block _, Question.Open _, Question.TakeBack _ -> model;
      case Question.Paste(String text, String warning) -> insert(model, text);
      case Question.AsFile(String text, var parts, var offer) ->
          model.pane().editor().text().equals(text) ? model : insert(model, text);
    };
  }

  Step newRoom(Model model, Key key) {
    Model closed = back(model);
    if (isLeaving(key)) {
      return Step.of(closed);
    }
    if (key.name() != Key.Name.ENTER) {
      return Step.of(Keys.edited(model, key));
    }
    String name = model.pane().editor().text().strip();
    return name.isEmpty() ? Step.of(closed) : rooms.create(closed, name);
  }

  /**
   * Sends a paste or the input's longest block as a file, with the rest of the input as its
   * message. The Up key brings back the input, or a lone paste that fits into it.
   */
  private Step sendAsFile(Model typing, Question.AsFile file, String message) {
    String text = file.text();
    Editor typed = typing.pane().editor();
    boolean isPaste = !typed.text().equals(text);
    boolean stays = isPaste && isNoCaption(typed);
    boolean isAlone = typed.message().replace("```\n\n```", "").isBlank();
    Editor sent = isPaste && (stays || isAlone) ? Editor.EMPTY.paste(text) : typed;
    Pane pane =
        typing.pane().history(remembering(typing, sent)).editor(stays ? typed : typed.cleared());
    return Attachments.sendAsFile(typing.pane(pane), newId.get(), message, file.parts().file());
  }

  /** Offers to send a paste, or the long part of the input, as a file. */
  static Step offerFile(Model model, String text) {
    Editor typed = model.pane().editor();
    LongText parts =
        typed.text().equals(text)
            ? LongText.of(typed.message())
            : Fences.pasteAsFile(isNoCaption(typed) ? Editor.EMPTY : typed, text);
    var waiting = new Question.AsFile(text, parts, Optional.empty());
    Model asking = ask(model, waiting);
    String names = Excerpts.marked(parts.candidates());
    return names.isEmpty()
        ? Step.of(withOffer(asking, waiting, Optional.empty()))
        : Step.of(
            asking,
            Cmd.Query.of(
                model,
                new Request.Reach(model.chat().current(), names),
                (m, found) ->
                    Step.of(withOffer(m, waiting, found.answer().map(Audience::mentions)))));
  }

  /** Completes the question if it is still open. The prompt has no room for all names. */
  private static Model withOffer(
      Model model, Question.AsFile waiting, Optional<List<String>> existing) {
    if (!(model.pane().mode() instanceof Mode.Confirming open && open.question().equals(waiting))) {
      return model;
    }
    LongText.Offer offer = waiting.parts().offer(existing);
    var question = new Question.AsFile(waiting.text(), waiting.parts(), Optional.of(offer));
    String message = waiting.parts().message();
    List<Mention> kept = Excerpts.missing("\n" + message, "");
    String slip =
        Slash.mayBeSlip(message) && Slash.command(message).isEmpty()
            ? "%s isn't a command, so this goes to %s. "
                .formatted(
                    Sanitizer.line(message).strip().split(" ", 2)[0],
                    model.chat().current().label())
            : "";
    String says =
        message.isBlank()
            ? "The message will have no text. "
            : "The message will say: \"%s\" ".formatted(Grapheme.fit(Sanitizer.line(message), 200));
    String notes =
        (slip
                + sentence("The message mentions %s. ", kept)
                + sentence("The file mentions %s. ", offer.people())
                + sentence("The file won't notify %s. ", offer.silent())
                + says)
            .strip();
    return model.mode(new Mode.Confirming(question, open.kept())).hint(notes);
  }

  private static String sentence(String format, List<Mention> names) {
    return names.isEmpty() ? "" : format.formatted(Excerpts.listed(names, MAX_LISTED));
  }

  /** Offers a guest, who can't send files, to send a paste as several messages. */
  static Model offerParts(Model model, String text) {
    List<Mention> cut = Excerpts.missing(text, String.join("\n", TextSplitter.of(text)));
    return ask(model, new Question.Paste(text, sentence("It won't notify %s. ", cut)));
  }

  private static boolean isNoCaption(Editor typed) {
    return Slash.command(typed.text()).isPresent() || LongText.isTooLong(typed.message());
  }

  static Model insert(Model model, String text) {
    Editor input = model.pane().editor();
    Editor longer = input.paste(text);
    if (longer == input) {
      return Keys.edit(model, input.withCut(text))
          .error("the pasted text doesn't fit into the input; ^Y offers it again");
    }
    boolean escapes =
        input.text().isBlank() && model.pane().edited().isEmpty() && Slash.needsEscape(text);
    return Keys.edit(model, escapes ? Slash.escaped(longer.text()).withCutOf(input) : longer);
  }

  private Step sendInParts(Model typing, String text) {
    ConversationId conversation = typing.chat().current();
    Optional<String> obstacle = DirectMessages.obstacle(typing, conversation);
    if (obstacle.isPresent()) {
      return Step.of(insert(typing, text).error(obstacle.get()));
    }
    Step step = Step.of(typing);
    for (String portion : TextSplitter.of(text)) {
      step =
          step.then(
              m ->
                  Outgoing.sayHere(
                      m.pane(m.pane().alsoInRoom(typing.pane().alsoInRoom())),
                      newId.get(),
                      portion,
                      Optional.empty()));
    }
    return step;
  }

  /** {@code ^R}: finds the newest earlier line that contains the present input. */
  static Model startRecalling(Model model) {
    History history = model.pane().history();
    return model.mode(new Mode.Recalling("", Optional.empty(), history.lines().size()));
  }

  static Step recalling(Model model, Mode.Recalling recalling, Key key) {
    if (isLeaving(key)) {
      return Step.of(back(model));
    }
    if (key.isPlainChar()) {
      String query = recalling.query() + key.text();
      return Step.of(look(model, query, model.pane().history().lines().size()));
    }
    if (key.equals(Key.control('r'))) {
      return Step.of(look(model, recalling.query(), recalling.at()));
    }
    if (key.name() == Key.Name.BACKSPACE) {
      String query = Secret.EMPTY.typed(recalling.query()).backspace().text();
      return Step.of(look(model, query, model.pane().history().lines().size()));
    }
    // Any other key puts the line into the input.
    Model typing = back(model);
    return Step.of(
        recalling
            .found()
            .map(
                line ->
                    typing.pane(
                        typing
                            .pane()
                            .history(remembering(typing, typing.pane().editor()))
                            .editor(Editor.of(line))))
            .orElse(typing));
  }

  private static Model look(Model model, String query, int before) {
    List<String> lines = model.pane().history().lines();
    int at = before - 1;
    while (at >= 0 && !lines.get(at).contains(query)) {
      at--;
    }
    boolean found = at >= 0 && !query.isEmpty();
    return model.mode(
        new Mode.Recalling(
            query,
            found ? Optional.of(lines.get(at)) : Optional.empty(),
            found ? at : lines.size()));
  }

  /** Returns whether a question or a password prompt is open. */
  static boolean isAsking(Model model) {
    return model.pane().mode() instanceof Mode.Confirming
        || model.pane().mode() instanceof Mode.Asking;
  }

  static boolean isLeaving(Key key) {
    return key.name() == Key.Name.ESCAPE
        || key.equals(Key.control('c'))
        || key.equals(Key.control('g'));
  }

  /**
   * Stops replying, editing or reacting, if the reader is doing that. The text of a reply remains;
   * the Up key finds other text.
   */
  static Model withoutAbout(Model model) {
    Optional<Mode.About> about = model.pane().about();
    if (about.isEmpty()) {
      return model;
    }
    Editor typed = model.pane().editor();
    return about.get().act() == Mode.Act.REPLY
        ? model.pane(model.pane().draft(Draft.of(typed)))
        : model.pane(
            model.pane().draft(Draft.of(about.get().kept())).history(remembering(model, typed)));
  }

  /** Returns the history with a text that is about to leave the input. */
  static History remembering(Model model, Editor typed) {
    History history = model.pane().history();
    return typed.text().isBlank() ? history : history.add(typed.kept());
  }

  /** Returns to the draft. */
  static Model back(Model model) {
    Pane pane = model.pane();
    return model.pane(pane.mode(new Mode.Typing()).draft(pane.draft()));
  }
}

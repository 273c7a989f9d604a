package dchat.http.leak;

import static dchat.http.leak.LeakModel.GUEST;
import static dchat.http.leak.LeakModel.OWNER;

import dchat.http.PlainClient;
import dchat.http.SamplePreview;
import dchat.http.leak.LeakModel.Kind;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import dchat.http.leak.LeakModel.Report;
import dchat.http.leak.LeakModel.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Random commands that write, change and report messages. */
final class LeakMessageCommands extends LeakCommands {
  LeakMessageCommands(LeakRun run) {
    super(run);
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("post", 12, false, () -> place(any -> true).ifPresent(this::post)),
        new Action("reply", 10, false, () -> answer("thread")),
        new Action("quote", 8, true, () -> answer("replyTo")),
        new Action("direct", 4, true, this::beginConversation),
        new Action("guest", 2, true, this::postAsGuest),
        new Action("reuse an id", 1, true, this::reuseId),
        new Action("edit", 9, false, this::edit),
        new Action("delete", 3, false, () -> delete(any -> true)),
        new Action("delete a reply", 5, true, () -> delete(one -> one.root.isPresent())),
        new Action("mark", 9, true, this::mark),
        new Action("pry", 4, false, this::pry),
        new Action("take a file", 2, true, this::takeFile),
        new Action("report", 5, true, this::report),
        new Action("close a report", 1, true, this::closeReport));
  }

  private void post(Place place) {
    post(readerOf(place), place, "", dice().percent(35));
  }

  private void beginConversation() {
    String sender = somebody(any -> true);
    List<String> people = new ArrayList<>(List.of(sender));
    for (int partners = 1 + dice().below(2); partners > 0; partners--) {
      people.add(dice().of(LeakModel.ACCOUNTS.stream().filter(p -> !people.contains(p)).toList()));
    }
    post(sender, conversation(people.stream()), "", dice().percent(20));
  }

  private void answer(String field) {
    Optional<Message> found = message(any -> true);
    if (found.isEmpty()) {
      return;
    }
    Message other = found.get();
    // Naming a message of another conversation must not fetch its text.
    Place place = dice().percent(95) ? other.place : place(any -> true).orElse(other.place);
    boolean isReply = field.equals("thread");
    String also = dice().percent(25) && isReply ? ",'alsoInRoom':true" : "";
    post(
            readerOf(place),
            place,
            ",'%s':'%s'%s".formatted(field, other.id, also),
            dice().percent(20))
        .filter(posted -> isReply)
        .ifPresent(reply -> reply.root = other.root.or(() -> found));
  }

  Optional<Message> post(String sender, Place wanted, String fields, boolean withFile) {
    return post(sender, wanted, text('m'), fields, withFile);
  }

  Optional<Message> post(
      String sender, Place wanted, String text, String fields, boolean withFile) {
    // An outsider's URL of a direct conversation means a larger group.
    Place place =
        wanted.isDirect
            ? conversation(Stream.concat(wanted.members.stream(), Stream.of(sender)))
            : wanted;
    List<Text> file = withFile ? upload(sender, place) : List.of();
    String files = file.isEmpty() ? "" : ",'files':['%s']".formatted(id("f"));
    String id = id("m");
    boolean isPosted =
        send(
            sender,
            "PUT",
            place.path(sender) + "/messages/" + id,
            "{'text':'%s'%s%s}".formatted(text, fields, files),
            reply -> {
              if (place.isDirect
                  && !place.members.stream().allMatch(to -> model.mayKnow(sender, to))) {
                run.findings.add("a limited account writes to a stranger", sender + " " + place);
              }
              Message message = addMessage(id, place, sender, marker('m'), node.now());
              message.attached.addAll(file);
              file.forEach(part -> part.message = Optional.of(message));
            });
    return isPosted ? Optional.of(model.messages.getLast()) : Optional.empty();
  }

  private List<Text> upload(String sender, Place place) {
    String name = marker('n');
    List<Text> parts = new ArrayList<>();
    send(
        sender,
        "PUT",
        "/v1/files/%s?name=%s.txt".formatted(id("f"), name),
        marker('c') + " ".repeat(50),
        reply -> {
          parts.add(model.write(name, Kind.FILE_NAME, sender, place));
          parts.add(model.write(marker('c'), Kind.FILE_CONTENT, sender, place));
        });
    send(
        sender,
        "PUT",
        "/v1/files/%s/preview".formatted(id("f")),
        SamplePreview.with(marker('v')),
        reply -> parts.add(model.write(marker('v'), Kind.FILE_PREVIEW, sender, place)));
    return parts;
  }

  /** Mentions put a text into Activity and into notifications. */
  private String text(char suffix) {
    String word = dice().percent(30) ? LeakDeliveries.WORD + " " : "";
    String mention =
        " @" + dice().of("channel", "channel @bob @eve", "olga", "mona", "ann", "bob", "eve");
    return word + marker(suffix) + (dice().percent(60) ? mention : "");
  }

  private void postAsGuest() {
    Place room = room().orElseThrow();
    send(
        GUEST,
        "POST",
        "/chat",
        "{'type':'chat','user':'%s','room':'%s','text':'%s','id':'%s'}"
            .formatted(LeakPeopleCommands.GUEST_NAME, room.name, text('m'), id("m")),
        reply ->
            addMessage(
                id("m"), room, "~" + LeakPeopleCommands.GUEST_NAME, marker('m'), node.now()));
  }

  /** Somebody who can't read a message tries the commands that would show it. */
  private void pry() {
    message(one -> !one.place.isDirect && one.exists() && outsiders(one).findAny().isPresent())
        .ifPresent(
            message -> {
              String sender = dice().any(outsiders(message)).orElseThrow();
              run.situations.count("a write to a hidden message");
              Consumer<PlainClient.Answer> accepted =
                  reply ->
                      run.findings.add(
                          "a command reaches a hidden message", sender + " " + message);
              for (String what : List.of("/reactions/%F0%9F%8E%89", "/pin", "/saved")) {
                send(sender, "PUT", path(message, sender) + what, "", accepted);
              }
              send(sender, "PUT", path(message, sender) + "/follow", "");
              send(
                  sender,
                  "PUT",
                  "/v1/reports/" + id("report"),
                  "{'room':'%s','message':'%s'}".formatted(message.place.name, message.id),
                  accepted);
              send(
                  sender,
                  "PUT",
                  message.place.path(sender) + "/members/me",
                  "",
                  ok -> message.place.joined.add(sender));
              if (post(sender, message.place, ",'replyTo':'%s'".formatted(message.id), false)
                      .isPresent()
                  && !model.hasAccess(sender, message.place)) {
                run.findings.add("an outsider posts in a private room", sender);
              }
              model.noteReaders();
              run.reads.lookFor(sender, message.text());
            });
  }

  private Stream<String> outsiders(Message message) {
    return LeakModel.ACCOUNTS.stream()
        .filter(one -> model.isLetIn(one) && !model.reads(one, message.text()));
  }

  /** Attaching another message's file must not show it to new readers. */
  private void takeFile() {
    message(one -> !one.attached.isEmpty())
        .ifPresent(
            other ->
                post(
                    somebody(any -> true),
                    model.places.getFirst(),
                    ",'files':['f%s']".formatted(other.id.substring(1)),
                    false));
  }

  private void reuseId() {
    Place room = room().orElseThrow();
    String sender = readerOf(room);
    message(one -> !one.place.isDirect)
        .ifPresent(
            other ->
                send(
                    sender,
                    "PUT",
                    room.path(sender) + "/messages/" + other.id,
                    "{'text':'%s'}".formatted(marker('m'))));
  }

  private void edit() {
    message(one -> LeakModel.ACCOUNTS.contains(one.author))
        .ifPresent(
            message -> {
              String sender = somebody(message.author::equals);
              send(
                  sender,
                  "PATCH",
                  path(message, sender),
                  "{'text':'%s'}".formatted(text('e')),
                  reply -> {
                    if (message.exists()) {
                      model.addVersion(message, marker('e'));
                      message.editIndex = node.index();
                    }
                  });
            });
  }

  private void delete(Predicate<Message> fits) {
    message(fits)
        .ifPresent(
            message -> {
              String sender =
                  somebody(
                      one ->
                          one.equals(message.author)
                              || one.equals(OWNER) && !message.place.isDirect);
              send(
                  sender,
                  "DELETE",
                  path(message, sender),
                  "",
                  reply -> message.texts().forEach(text -> text.remove("that was deleted")));
            });
  }

  /** These commands copy the text into an event or into one of the sender's lists. */
  private void mark() {
    message(any -> true)
        .ifPresent(
            message -> {
              String sender = readerOf(message.place);
              String what = dice().of("/reactions/%F0%9F%91%8D", "/pin", "/saved", "/follow");
              boolean reminds = "/saved".equals(what) && run.step() % 4 != 0;
              send(sender, "PUT", path(message, sender) + what, reminds ? reminder() : "");
              // Only the owner of a list reads it, so several people need the message in theirs.
              if ("/saved".equals(what) || "/follow".equals(what)) {
                LeakModel.ACCOUNTS.stream()
                    .filter(other -> model.reads(other, message.text()) && dice().percent(60))
                    .forEach(
                        other ->
                            send(
                                other,
                                "PUT",
                                path(message, other) + what,
                                reminds ? reminder() : ""));
              }
              if (dice().percent(20)) {
                send(sender, "DELETE", path(message, sender) + what, "");
              }
            });
  }

  /** The time comes with the next delivery or day, so the reader may lose the message before. */
  private String reminder() {
    return "{'remindAt':'%s'}".formatted(Instant.ofEpochMilli(node.now()).plusSeconds(30));
  }

  private void report() {
    message(one -> !one.place.isDirect)
        .ifPresent(
            message -> {
              String sender = readerOf(message.place);
              send(
                  sender,
                  "PUT",
                  "/v1/reports/" + id("report"),
                  "{'room':'%s','message':'%s'}".formatted(message.place.name, message.id),
                  reply -> {
                    if (reply.status() == 201 && model.reads(sender, message.text())) {
                      model.reports.add(new Report(id("report"), sender, message.text()));
                    }
                  });
              run.reads.read("/v1/reports", OWNER);
            });
  }

  /** For the author of the message, the report doesn't exist. */
  private void closeReport() {
    String sender = somebody(model::moderates);
    dice()
        .any(model.reports.stream().filter(report -> !report.text().author.equals(sender)))
        .ifPresent(
            report ->
                send(
                    sender,
                    "DELETE",
                    "/v1/reports/" + report.id(),
                    "",
                    reply -> model.reports.remove(report)));
  }
}

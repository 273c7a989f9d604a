package dchat.http.leak;

import static dchat.http.leak.LeakModel.ACCOUNTS;
import static dchat.http.leak.LeakModel.GUEST;
import static dchat.http.leak.LeakModel.OWNER;

import dchat.http.leak.LeakModel.Place;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Random commands of programs: webhooks and imports. */
final class LeakProgramCommands extends LeakCommands {
  private static final String IMPORTED = "import";

  private record Hook(String name, Place room, String path) {
    @Override
    public String toString() {
      return name;
    }
  }

  private final List<Hook> hooks = new ArrayList<>();

  LeakProgramCommands(LeakRun run) {
    super(run);
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("incoming webhook", 3, true, this::postByHook),
        new Action("outgoing webhook", 2, true, this::addOutgoingHook),
        new Action("import a room", 2, true, this::importRoom),
        new Action("import again", 3, true, this::importAgain),
        new Action("import a conversation", 1, true, this::importConversation));
  }

  private void postByHook() {
    Place room = room().orElseThrow();
    String creator = moderatorOf(room);
    if (dice().percent(30) || hooks.isEmpty()) {
      send(
          creator,
          "POST",
          "/v1/hooks",
          "{'name':'%s','room':'%s'}".formatted(id("hook"), room.name),
          reply -> {
            String path = URI.create(reply.json().path("url").asText()).getPath();
            hooks.add(new Hook(id("hook"), room, path));
          });
    }
    dice().any(hooks.stream()).ifPresent(this::post);
  }

  private void post(Hook hook) {
    send(
        GUEST,
        "POST",
        hook.path(),
        "{'text':'%s'}".formatted(marker('m')),
        reply -> {
          String id = reply.header("X-DChat-Thread").orElseThrow();
          addMessage(id, hook.room(), hook.name(), marker('m'), node.now());
        });
  }

  private void addOutgoingHook() {
    Place room = room().orElseThrow();
    addOutgoingHook(room, moderatorOf(room));
  }

  void addOutgoingHook(Place room, String creator) {
    send(
        creator,
        "POST",
        "/v1/hooks",
        "{'name':'%s','room':'%s','to':'%s','word':'%s'}"
            .formatted(
                id("out"), room.name, run.deliveries.programOf(creator), LeakDeliveries.WORD));
  }

  private void importRoom() {
    String key = id(IMPORTED);
    boolean isPrivate = dice().percent(40);
    String member = somebody(any -> true);
    if (!model.isLetIn(member)) {
      return;
    }
    String path = "/v1/imports/" + key;
    String members = isPrivate ? "{'members':['%s']}".formatted(member) : "{}";
    if (send(OWNER, "PUT", path, "{'room':'%s','topic':'%s'}".formatted(key, marker('t')))) {
      Place room = addRoom(key, key, OWNER, isPrivate);
      addTopic(room, IMPORTED, marker('t'));
      if (isPrivate) {
        room.admit(member);
      }
      importMessage(room, path + "/messages", "", dice().of(ACCOUNTS));
      send(OWNER, "POST", path + "/end", members);
    }
  }

  private void importAgain() {
    place(room -> room.key.startsWith(IMPORTED))
        .ifPresent(
            room ->
                importMessage(
                    room, "/v1/imports/" + room.key + "/messages", "", dice().of(ACCOUNTS)));
  }

  private void importConversation() {
    String other = anybodyButTheOwner();
    String author = dice().of(ACCOUNTS);
    if (!author.equals(other) && model.isLetIn(author) && model.isLetIn(other)) {
      Place place = conversation(Stream.of(author, other));
      if (model.messages.stream().anyMatch(message -> message.place == place)) {
        // The history may get a second conversation, which the model doesn't have.
        return;
      }
      String person = "{'id':'slack.%s','user':'%1$s','account':'%1$s'}";
      importMessage(
          place,
          "/v1/imports/slack/direct-messages",
          "'participants':[%s,%s],'end':true,"
              .formatted(person.formatted(author), person.formatted(other)),
          author);
    }
  }

  private void importMessage(Place place, String path, String fields, String author) {
    if (model.deletedAccounts.contains(author)) {
      return;
    }
    long at = node.now() - DAY.toMillis() * dice().below(4);
    String quote = messageOf(place, any -> true).map(m -> ",'replyTo':'" + m.id + "'").orElse("");
    String account = place.isDirect ? "" : ",'account':'" + author + "'";
    send(
        OWNER,
        "POST",
        path,
        "{%s'messages':[{'id':'%s','user':'%s','text':'%s','at':%d%s%s}]}"
            .formatted(fields, id("m"), author, marker('m'), at, account, quote),
        reply -> {
          LeakModel.Message message = addMessage(id("m"), place, author, marker('m'), at);
          // Imported messages aren't sent to streams.
          message.witnesses.clear();
        });
  }
}

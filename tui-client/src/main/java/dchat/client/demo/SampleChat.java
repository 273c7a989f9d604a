package dchat.client.demo;

import static dchat.client.demo.DemoAccounts.TIMEOUT;
import static dchat.client.demo.DemoAccounts.newId;
import static dchat.client.demo.DemoAccounts.require;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.files.FileUpload;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rooms and messages in {@code sample.json}, which the demo posts through the HTTP API. */
record SampleChat(List<String> bots, Map<String, String> topics, List<Message> messages) {
  /**
   * @param room empty for a direct message to the owner
   * @param inThread whether it replies to the last message that isn't a reply itself
   * @param picture the name of a PNG resource, or an empty string
   * @param reactions an emoji for each bot that reacts
   */
  record Message(
      String room,
      String by,
      String text,
      boolean inThread,
      @JsonSetter(nulls = Nulls.AS_EMPTY) String picture,
      @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> reactions) {}

  static SampleChat read() throws IOException {
    return new ObjectMapper().readValue(resource("sample.json"), SampleChat.class);
  }

  /**
   * @param authors the session of each of {@link #bots}
   * @param folder for the files to upload
   */
  void post(ClusterClient client, Map<String, Session> authors, String owner, Path folder)
      throws IOException, InterruptedException {
    Session guide = authors.get(bots.getFirst());
    for (String name : topics.keySet()) {
      var room = ConversationId.room(name);
      // A guest may have created it already.
      client.send(
          new Command.AddRoom(newId(), guide.name(), room), Optional.of(guide), TIMEOUT, p -> {});
      client.send(
          Command.Change.topic(newId(), guide.name(), room, topics.get(name)),
          Optional.of(guide),
          TIMEOUT,
          p -> {});
    }
    String root = "";
    for (Message message : messages) {
      Session author = authors.get(message.by());
      ConversationId room =
          message.room().isEmpty()
              ? ConversationId.direct(owner)
              : ConversationId.room(message.room());
      var say =
          new Command.Say(newId(), author.name(), room, message.text().replace("{owner}", owner));
      if (message.inThread()) {
        say = say.in(Optional.of(new ThreadRef(root, false)));
      } else {
        root = say.id();
      }
      if (!message.picture().isEmpty()) {
        say = say.with(List.of(upload(client, author, message.picture(), folder)));
      }
      require(client.send(say, Optional.of(author), TIMEOUT, p -> {}));
      for (var reaction : message.reactions().entrySet()) {
        Session bot = authors.get(reaction.getKey());
        var react =
            Command.Change.react(newId(), bot.name(), room, say.id(), reaction.getValue(), true);
        require(client.send(react, Optional.of(bot), TIMEOUT, p -> {}));
      }
    }
  }

  private static SharedFile upload(ClusterClient client, Session author, String name, Path folder)
      throws IOException, InterruptedException {
    try (var content = FileChannel.open(Files.write(folder.resolve(name), resource(name)))) {
      var file = new SharedFile(newId(), name, "image/png", content.size(), 0, 0);
      require(new FileUpload(client, author, file, content).run(TIMEOUT, sent -> {}, p -> {}));
      return file;
    }
  }

  private static byte[] resource(String name) throws IOException {
    try (var in = SampleChat.class.getResourceAsStream(name)) {
      return in.readAllBytes();
    }
  }
}

package dchat.client.importer;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.importer.RandomChat.Channel;
import dchat.client.importer.RandomChat.Direct;
import dchat.client.importer.RandomChat.Post;
import dchat.client.importer.RandomChat.Team;
import dchat.client.importer.RandomChat.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the export of a {@link RandomChat}. */
final class RandomExport {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final RandomChat chat;
  private final Path folder;

  private RandomExport(RandomChat chat, Path folder) {
    this.chat = chat;
    this.folder = folder;
  }

  static Path write(RandomChat chat, Path parent) throws IOException {
    var export = new RandomExport(chat, Files.createTempDirectory(parent, "export"));
    switch (chat.format) {
      case MATTERMOST -> export.mattermost();
      case SLACK -> export.workspace("", chat.teams.getFirst());
      case GRID -> export.grid();
    }
    if (chat.format != RandomChat.Format.MATTERMOST) {
      export.slackDirects();
    }
    return export.folder;
  }

  private void write(String path, Object content) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), content.toString());
  }

  private void grid() throws IOException {
    write("org_users.json", slackUsers(chat.users));
    for (Team team : chat.teams) {
      workspace("teams/" + team.name() + "/", team);
    }
  }

  private void workspace(String prefix, Team team) throws IOException {
    write(prefix + "users.json", slackUsers(team.members()));
    ArrayNode channels = JSON.arrayNode();
    ArrayNode groups = JSON.arrayNode();
    for (Channel channel : chat.channels) {
      if (channel.team.equals(team)) {
        ObjectNode entry = (channel.isPrivate ? groups : channels).addObject();
        entry.put("id", channel.id).put("name", channel.name);
        entry.putObject("topic").put("value", channel.topic());
        channel.members.stream().map(User::id).forEach(entry.putArray("members")::add);
        if (!channel.posts.isEmpty()) {
          write(prefix + channel.name + "/2020-01-01.json", slackMessages(channel));
        }
      }
    }
    write(prefix + "channels.json", channels);
    write(prefix + "groups.json", groups);
    write(prefix + "dms.json", "[{\"id\":\"D" + team.name() + "\"}]");
    write(
        prefix + "D" + team.name() + "/2020-01-01.json", "[{\"ts\":\"1\",\"text\":\"[direct]\"}]");
  }

  private void slackDirects() throws IOException {
    ArrayNode list = JSON.arrayNode();
    for (Direct direct : chat.directs) {
      ArrayNode members = list.addObject().put("id", direct.id()).putArray("members");
      ArrayNode messages = JSON.arrayNode();
      for (User user : direct.members()) {
        members.add(user.id());
        ObjectNode message = messages.addObject().put("user", user.id());
        message
            .put("ts", "1." + members.size())
            .put("thread_ts", "1.1")
            .put("text", direct.text(user));
      }
      write(direct.id() + "/2020-01-01.json", messages);
    }
    write("mpims.json", list);
  }

  private static ArrayNode slackUsers(List<User> users) {
    ArrayNode list = JSON.arrayNode();
    for (User user : users) {
      ObjectNode entry = list.addObject().put("id", user.id()).put("name", user.login());
      entry.put("is_restricted", user.isGuest()).put("deleted", !user.isActive());
      entry.putObject("profile").put("display_name", user.displayName());
    }
    return list;
  }

  private static ArrayNode slackMessages(Channel channel) {
    ArrayNode list = JSON.arrayNode();
    for (Post post : channel.posts) {
      ObjectNode entry = list.addObject().put("user", post.author().id());
      entry.put("ts", post.seconds() + ".000000").put("text", post.text());
      entry.put("thread_ts", channel.posts.getFirst().seconds() + ".000000");
      entry.put("subtype", post.isNotice() ? "channel_join" : "");
    }
    return list;
  }

  private void mattermost() throws IOException {
    List<ObjectNode> lines = new ArrayList<>();
    lines.add(JSON.objectNode().put("type", "version").put("version", 1));
    for (Team team : chat.teams) {
      line(lines, "team")
          .put("name", team.name())
          .put("type", "O")
          .put("allow_open_invite", team.isOpen());
      line(lines, "direct_post").put("message", "[direct]").put("create_at", 1);
    }
    for (Channel channel : chat.channels) {
      line(lines, "channel")
          .put("team", channel.team.name())
          .put("name", channel.name)
          .put("header", channel.topic())
          .put("type", channel.isPrivate ? "P" : "O");
    }
    chat.users.forEach(user -> mattermostUser(user, line(lines, "user")));
    for (Channel channel : chat.channels) {
      for (Post post : channel.posts) {
        line(lines, "post")
            .put("team", channel.team.name())
            .put("channel", channel.name)
            .put("user", post.author().login())
            .put("type", post.isNotice() ? "system_join_channel" : "")
            .put("message", post.text())
            .put("create_at", post.seconds() * 1_000);
      }
    }
    for (Direct direct : chat.directs) {
      for (User user : direct.members()) {
        ObjectNode post = line(lines, "direct_post").put("user", user.login());
        post.put("message", direct.text(user)).put("create_at", Math.abs(direct.id().hashCode()));
        direct.members().stream().map(User::login).forEach(post.putArray("channel_members")::add);
      }
    }
    write("import.jsonl", String.join("\n", lines.stream().map(Object::toString).toList()));
  }

  private void mattermostUser(User user, ObjectNode entry) {
    entry.put("username", user.login()).put("delete_at", user.isActive() ? 0 : 1);
    entry.put("email", user.id() + "@example.org");
    entry.put("roles", user.isGuest() ? "system_guest" : "system_user");
    for (Team team : chat.teams) {
      if (team.members().contains(user)) {
        ObjectNode membership = entry.withArrayProperty("teams").addObject();
        membership
            .put("name", team.name())
            .put("roles", user.isGuest() ? "team_guest" : "team_user");
        chat.channels.stream()
            .filter(channel -> channel.team.equals(team) && channel.members.contains(user))
            .forEach(
                channel ->
                    membership.withArrayProperty("channels").addObject().put("name", channel.name));
      }
    }
  }

  private static ObjectNode line(List<ObjectNode> lines, String type) {
    lines.add(JSON.objectNode().put("type", type));
    return lines.getLast().putObject(type);
  }
}

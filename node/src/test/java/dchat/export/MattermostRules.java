package dchat.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What Mattermost demands of an import, written without the exporter's code. The sources are in
 * github.com/mattermost/mattermost, below {@code server}:
 *
 * <ul>
 *   <li>{@code channels/app/imports/import_validators.go} at 06ccc1e6: required fields and times
 *   <li>{@code channels/app/import.go} at 03138b54: the first line, and the length of lines
 *   <li>{@code channels/app/import_functions.go}: references, and which posts count as the same
 *   <li>{@code channels/jobs/import_process/worker.go} at 03138b54: the layout of the archive
 *   <li>{@code user.go}, {@code channel.go}, {@code reaction.go} and {@code utils.go} of the
 *       package {@code model}: names and lengths. Where versions differ, the stricter rule is here
 * </ul>
 */
final class MattermostRules {
  private static final List<String> ORDER =
      List.of("version", "team", "channel", "user", "post", "direct_channel", "direct_post");

  private final Set<String> entries;
  private final Set<String> teams = new HashSet<>();
  private final Set<String> channels = new HashSet<>();
  private final Set<String> users = new HashSet<>();
  private final Set<String> addresses = new HashSet<>();
  private final Set<Set<String>> directs = new HashSet<>();
  private final Set<List<Object>> posts = new HashSet<>();

  private MattermostRules(Set<String> entries) {
    this.entries = entries;
  }

  /**
   * @param archive the entries in their order
   */
  static void check(Map<String, byte[]> archive) throws IOException {
    String first =
        archive.keySet().stream().filter(name -> name.endsWith(".jsonl")).findFirst().orElseThrow();
    assertThat(first).isEqualTo("import.jsonl");
    assertThat(archive.keySet()).noneMatch(name -> name.matches("/.*|(.*/)?\\.\\.(/.*)?|.*\\\\.*"));
    var rules = new MattermostRules(archive.keySet());
    var json = new ObjectMapper();
    int section = -1;
    for (String text : new String(archive.get(first), UTF_8).split("\n")) {
      assertThat(text.getBytes(UTF_8).length).isLessThan(16 << 20);
      JsonNode line = json.readTree(text);
      String type = text(line, "type", 1, 20);
      int next = ORDER.indexOf(type);
      assertThat(next)
          .as(type)
          .isBetween(section < 0 ? 0 : Math.max(1, section), section < 0 ? 0 : 6);
      section = next;
      rules.check(type, line.required(type));
    }
  }

  private void check(String type, JsonNode content) {
    switch (type) {
      case "version" -> assertThat(content.intValue()).isOne();
      case "team" -> team(content);
      case "channel" -> channel(content);
      case "user" -> user(content);
      case "post" -> {
        String channel = text(content, "team", 1, 64) + "/" + text(content, "channel", 1, 64);
        assertThat(channels).contains(channel);
        thread(channel, content);
      }
      case "direct_channel" -> assertThat(directs.add(members(content, "members"))).isTrue();
      default -> {
        Set<String> members = members(content, "channel_members");
        assertThat(directs).contains(members);
        thread(members, content);
      }
    }
  }

  private void team(JsonNode team) {
    String name = text(team, "name", 2, 64);
    assertThat(name)
        .matches("[a-z0-9][a-z0-9-]*[a-z0-9]")
        .doesNotMatch(
            "(admin|api|boards|channel|claim|error|files|help|landing|login|mfa|oauth|playbooks"
                + "|plug|post|signup).*");
    text(team, "display_name", 1, 64);
    assertThat(text(team, "type", 1, 1)).isIn("O", "I");
    teams.add(name);
  }

  private void channel(JsonNode channel) {
    String team = text(channel, "team", 1, 64);
    String name = text(channel, "name", 2, 64);
    assertThat(teams).contains(team);
    assertThat(name).matches("[a-z0-9][a-z0-9_-]*[a-z0-9]");
    assertThat(channels.add(team + "/" + name)).as(name).isTrue();
    text(channel, "display_name", 1, 64);
    text(channel, "header", 0, 1_024);
    text(channel, "purpose", 0, 250);
    assertThat(text(channel, "type", 1, 1)).isIn("O", "P");
  }

  private void user(JsonNode user) {
    String name = text(user, "username", 1, 64);
    assertThat(name).matches("[a-z0-9._-]+").isNotIn("all", "channel", "matterbot", "system");
    assertThat(users.add(name)).as(name).isTrue();
    // An address of RFC 5322, in lower case.
    String address = text(user, "email", 1, 128);
    assertThat(address).matches("[a-z0-9_+-]+(\\.[a-z0-9_+-]+)*@[a-z.]+");
    assertThat(addresses.add(address)).as(address).isTrue();
    List.of("nickname", "first_name", "last_name").forEach(field -> text(user, field, 0, 64));
    assertThat(text(user, "roles", 1, 256))
        .isIn("system_user", "system_admin system_user", "system_guest");
    assertThat(
            user.findValuesAsText("roles").stream().map(role -> role.endsWith("_guest")).distinct())
        .as("a guest is one at every level")
        .hasSize(1);
    for (JsonNode team : user.path("teams")) {
      assertThat(teams).contains(text(team, "name", 1, 64));
      // Versions before November 2025 demand a channel of ordinary users, later ones of guests.
      assertThat(team.required("channels")).as("the channels of %s", name).isNotEmpty();
      for (JsonNode channel : team.required("channels")) {
        assertThat(channels)
            .contains(team.get("name").asText() + "/" + text(channel, "name", 1, 64));
      }
    }
  }

  private Set<String> members(JsonNode content, String field) {
    List<String> names = content.required(field).valueStream().map(JsonNode::asText).toList();
    assertThat(names).hasSizeBetween(2, 8).isSubsetOf(users);
    if (names.size() > 2) {
      assertThat(names).doesNotHaveDuplicates();
    }
    return Set.copyOf(names);
  }

  private void thread(Object channel, JsonNode root) {
    boolean isNew = post(channel, root, 1);
    assertThat(isNew)
        .as("%s", root.get("dchat"))
        .isNotEqualTo(root.at("/dchat/repeated").asBoolean());
    for (JsonNode reply : root.path("replies")) {
      assertThat(post(channel, reply, root.get("create_at").asLong())).isTrue();
    }
  }

  /** Returns false if an earlier post has this channel, time and text, so that both are merged. */
  private boolean post(Object channel, JsonNode post, long notBefore) {
    assertThat(users).contains(text(post, "user", 1, 64));
    long at = post.required("create_at").longValue();
    assertThat(at).isGreaterThanOrEqualTo(notBefore);
    for (JsonNode reaction : post.path("reactions")) {
      assertThat(users).contains(text(reaction, "user", 1, 64));
      assertThat(text(reaction, "emoji_name", 1, 64)).matches("[A-Za-z0-9_+-]+");
      assertThat(reaction.required("create_at").longValue()).isGreaterThanOrEqualTo(at);
    }
    for (JsonNode file : post.path("attachments")) {
      assertThat(entries).contains("data/" + file.required("path").asText());
    }
    return posts.add(List.of(channel, at, text(post, "message", 0, 16_383)));
  }

  private static String text(JsonNode object, String field, int min, int max) {
    assertThat(object.required(field).isTextual()).as(field).isTrue();
    String text = object.get(field).asText();
    assertThat(text.codePointCount(0, text.length())).as(field).isBetween(min, max);
    return text;
  }
}

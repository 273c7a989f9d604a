package dchat.client.importer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A model of a Slack or Mattermost chat: who could read what, and whose the accounts here really
 * are. Each topic and message begins with a label in brackets that no other has.
 */
final class RandomChat {
  static final List<String> ACCOUNTS = List.of("ann", "bob", "alex", "cat", "zed");

  private static final List<String> LOGINS =
      List.of("ann", "bob", "alex", "alex.berg", "alex.cole", "cat", "dan");

  private static final List<String> NAMES =
      List.of("general", "general-private", "ops", "ops-imported", "ops-2", "öps", "日本", "中国");

  enum Format {
    SLACK,
    GRID,
    MATTERMOST
  }

  record User(String id, String login, String displayName, boolean isGuest, boolean isActive) {}

  /**
   * @param isOpen whether every user except guests could join
   */
  record Team(String name, boolean isOpen, List<User> members) {}

  record Post(User author, long seconds, String text, boolean isNotice) {}

  static final class Channel {
    final String id;
    final String name;
    final Team team;
    final List<User> members;
    final List<Post> posts = new ArrayList<>();
    boolean isPrivate;

    private Channel(String id, String name, Team team, List<User> members) {
      this.id = id;
      this.name = name;
      this.team = team;
      this.members = members;
    }

    String topic() {
      return "[" + id + "/topic]";
    }

    private boolean isReadableBy(User user) {
      boolean isInTeam = !user.isGuest() && (team.isOpen() || team.members().contains(user));
      return members.contains(user) || !isPrivate && isInTeam;
    }
  }

  /** A direct conversation with one message by each member. */
  record Direct(String id, List<User> members) {
    String text(User author) {
      return "[" + id + "/" + author.id() + "]";
    }
  }

  final Format format;
  final List<Direct> directs = new ArrayList<>();
  final List<User> users = new ArrayList<>();
  final List<Team> teams = new ArrayList<>();
  final List<Channel> channels = new ArrayList<>();
  private final Random random;

  /** Who has registered which account. The export doesn't tell that if names clash. */
  private final Map<String, User> owners = new HashMap<>();

  /**
   * @param fillsGeneral whether a channel called general may be public. Once that room has
   *     messages, no later import is tempted by it.
   */
  RandomChat(int seed, boolean fillsGeneral) {
    random = new Random(new SplittableRandom(seed).nextLong());
    format = Format.values()[seed % Format.values().length];
    addUsers(seed);
    int count = format == Format.SLACK ? 1 : 1 + random.nextInt(3);
    for (int i = 0; i < count; i++) {
      boolean isOpen = format == Format.SLACK || format == Format.MATTERMOST && chance(40);
      var team =
          new Team("t" + seed + "x" + i, isOpen, some(users, format == Format.SLACK ? 100 : 80));
      teams.add(team);
      for (String name : some(NAMES, 30)) {
        var channel =
            new Channel("C" + seed + "x" + channels.size(), name, team, some(team.members(), 60));
        channel.isPrivate = chance(40) || name.equals("general") && !fillsGeneral;
        channels.add(channel);
        addPosts(channel);
      }
    }
    for (int i = 0; i < 2; i++) {
      List<User> members = some(users, 30);
      if (!members.isEmpty()) {
        directs.add(new Direct("D" + seed + "x" + i, members));
      }
    }
  }

  private void addUsers(int seed) {
    for (String login : Stream.concat(some(LOGINS, 70).stream(), Stream.of("eve")).toList()) {
      String shown = login.startsWith("alex.") ? "alex" : chance(15) ? one(LOGINS) : "";
      users.add(
          new User(
              "U" + seed + "x" + users.size(),
              login,
              format == Format.MATTERMOST ? "" : shown,
              chance(12),
              chance(90)));
    }
    for (String account : ACCOUNTS) {
      List<User> candidates =
          users.stream()
              .filter(User::isActive)
              .filter(user -> List.of(user.login(), user.displayName()).contains(account))
              .toList();
      if (!candidates.isEmpty()) {
        owners.put(account, one(candidates));
      }
    }
  }

  private void addPosts(Channel channel) {
    for (int i = random.nextInt(4); i > 0; i--) {
      String label = "[" + channel.id + "/" + channel.posts.size() + "]";
      String text = chance(10) ? " " : label + " long".repeat(chance(10) ? 2_000 : 0);
      // Several posts have the same author and time.
      long seconds = 1_600_000_000L + channel.posts.size() / 2;
      channel.posts.add(
          new Post(chance(60) ? users.getFirst() : one(users), seconds, text, chance(10)));
    }
  }

  /** Lets time pass until the next export: channels lose members, turn private and get posts. */
  void change() {
    for (Channel channel : channels) {
      channel.members.removeIf(member -> chance(15));
      channel.isPrivate |= chance(20);
      addPosts(channel);
    }
  }

  /** Returns true choices for some of the accounts. A choice says that a user has no other one. */
  List<String> accountOptions() {
    return some(ACCOUNTS, 30).stream()
        .filter(account -> Collections.frequency(owners.values(), owners.get(account)) == 1)
        .map(account -> "--account=" + owners.get(account).login() + "=" + account)
        .toList();
  }

  /** Each team has one direct message without participants. */
  long messages() {
    return teams.size()
        + directs.stream().mapToLong(direct -> direct.members().size()).sum()
        + channels.stream().mapToLong(channel -> channel.posts.size()).sum();
  }

  /**
   * Returns whether a reader here may see a label. Somebody who wasn't in the other chat may read
   * what all of its members could, unless that was in a closed team.
   *
   * @param account any other name than that of an account stands for a guest
   */
  boolean mayRead(String account, String label) {
    Optional<Channel> found =
        channels.stream().filter(channel -> label.startsWith("[" + channel.id + "/")).findFirst();
    if (found.isEmpty()) {
      return directs.stream()
          .filter(direct -> label.startsWith("[" + direct.id() + "/"))
          .anyMatch(direct -> direct.members().contains(owners.get(account)));
    }
    Channel channel = found.get();
    if (owners.containsKey(account)) {
      return channel.isReadableBy(owners.get(account));
    }
    return !channel.isPrivate
        && (format != Format.MATTERMOST || channel.team.isOpen())
        && users.stream()
            .filter(user -> user.isActive() && !user.isGuest())
            .allMatch(channel::isReadableBy);
  }

  /** Returns whether the account's owner was a member of the channel with this topic. */
  boolean hadJoined(String account, String topic) {
    return channels.stream()
        .anyMatch(one -> topic.contains(one.topic()) && one.members.contains(owners.get(account)));
  }

  /** Returns whether a user is called like this account and also like another one. */
  boolean competesWithAnother(String account) {
    return users.stream()
        .map(user -> Stream.of(user.login(), user.displayName()).distinct().toList())
        .anyMatch(
            names -> names.size() > 1 && names.contains(account) && ACCOUNTS.containsAll(names));
  }

  /** Returns the id with which version 0.3.0 imports a channel, or empty if that is a hash. */
  Optional<String> importId(Channel channel) {
    return Optional.of(
            format == Format.MATTERMOST
                ? "mattermost." + channel.team.name() + "." + channel.name
                : "slack." + channel.id)
        .filter(id -> id.matches("[!-~]+"));
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private <T> T one(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private <T> List<T> some(List<T> all, int percent) {
    List<T> some = new ArrayList<>(all.stream().filter(each -> chance(percent)).toList());
    Collections.shuffle(some, random);
    return some;
  }
}

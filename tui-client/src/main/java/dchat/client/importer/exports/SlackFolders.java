package dchat.client.importer.exports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files with the messages of each conversation. A folder that could belong to several
 * conversations belongs to none, unless all of them are public.
 */
final class SlackFolders {
  private static final Pattern DAY = Pattern.compile(".*/\\d{4}-\\d\\d-\\d\\d\\.json");

  private static final Pattern CHANNEL_NAME =
      Pattern.compile("[\\p{Ll}\\p{Lo}\\p{Lm}\\p{M}\\p{N}_-]+");

  /**
   * The files that no conversation has yet, by workspace and folder, in the order of their days.
   */
  private final Map<String, Map<String, List<String>>> workspaces = new HashMap<>();

  /**
   * @param workspace the folder of a workspace, empty or ending with a slash
   * @param folder the path from there to the file's folder
   */
  void add(String workspace, String folder, String file) {
    workspaces
        .computeIfAbsent(workspace, name -> new TreeMap<>())
        .computeIfAbsent(folder, name -> new ArrayList<>())
        .add(file);
  }

  /** Gives files to the conversations that a workspace lists. */
  void assign(String workspace, List<SlackConversation> conversations) {
    Map<String, List<String>> folders = workspaces.getOrDefault(workspace, new HashMap<>());
    Map<String, List<SlackConversation>> claims = new TreeMap<>();
    Map<String, List<SlackConversation>> byAsciiName = new HashMap<>();
    for (SlackConversation conversation : conversations) {
      Stream.of(Archive.normal(conversation.name()), conversation.id())
          .distinct()
          .filter(folders::containsKey)
          .forEach(
              folder -> claims.computeIfAbsent(folder, f -> new ArrayList<>()).add(conversation));
      byAsciiName
          .computeIfAbsent(ascii(conversation.name()), name -> new ArrayList<>())
          .add(conversation);
    }
    claims.forEach(
        (folder, owners) -> {
          if (owners.stream().map(SlackConversation::id).distinct().count() == 1
              || owners.stream().allMatch(owner -> owner.kind() == SlackConversation.Kind.PUBLIC)) {
            owners.getFirst().days().addAll(folders.remove(folder));
          }
        });
    folders.keySet().stream()
        .filter(folder -> !claims.containsKey(folder) && mayBeGarbled(folder))
        .collect(Collectors.groupingBy(SlackFolders::ascii))
        .forEach(
            (rest, similar) -> {
              List<SlackConversation> owners = byAsciiName.getOrDefault(rest, List.of());
              if (similar.size() == 1 && owners.size() == 1 && lacksFolder(owners.getFirst())) {
                owners.getFirst().days().addAll(folders.remove(similar.getFirst()));
              }
            });
  }

  /**
   * Programs that pack the folders again sometimes lose or garble letters beyond ASCII. A folder
   * with a well-formed name in such letters belongs to another channel.
   */
  private static boolean mayBeGarbled(String folder) {
    return ascii(folder).equals(folder) || !CHANNEL_NAME.matcher(folder).matches();
  }

  private static boolean lacksFolder(SlackConversation conversation) {
    return conversation.days().isEmpty() && !ascii(conversation.name()).equals(conversation.name());
  }

  private static String ascii(String name) {
    return name.replaceAll("[^A-Za-z0-9_-]+", "");
  }

  /** Returns the files with messages that belong to no conversation. */
  List<String> unassigned() {
    return workspaces.values().stream()
        .flatMap(folders -> folders.values().stream())
        .flatMap(List::stream)
        .filter(DAY.asMatchPredicate())
        .toList();
  }
}

package dchat;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.junit.ArchTest;
import dchat.chat.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of {@link ArchitectureTest} that says who may change which of the chat's tables. */
final class ChatWalls {

  /** The tables of each feature, without {@code chat_}. */
  private static final Map<String, Set<String>> TABLES =
      Schema.TABLES.stream()
          .collect(
              groupingBy(
                  Schema.Table::feature,
                  mapping(table -> table.name().substring("chat_".length()), toSet())));

  /** Erasure, the correction of times and snapshots concern every table. */
  private static final Set<String> EVERYWHERE = Set.of("retention", "snapshot");

  private static final String COMPUTED = "a table whose name is computed";

  /** The other classes whose SQL changes tables that aren't their feature's, or may do so. */
  private static final Set<String> FOREIGN_WRITES =
      Set.of(
          // Inserts the messages of a whole batch with one statement.
          "BulkInsert: " + COMPUTED,
          // Deletes what belongs to a message, an account or a room from all tables.
          "Schema: " + COMPUTED,
          // Deletes parts and their checksums with one statement each.
          "FileTables: " + COMPUTED,
          // A device gets notifications as long as its session lasts.
          "AccountTables: push",
          // Deleting a room or making it public changes its events.
          "DeletedRoomTables: event",
          "RoomTables: event",
          // A reply's row names its root. Replies of a private time become quotes.
          "ThreadTables: event",
          "ThreadTables: reference",
          "ThreadTables: activity",
          "RoomTables: " + COMPUTED);

  /** The features whose {@code ...Tables} classes a feature may call. */
  private static final Map<String, Set<String>> CALLS =
      Map.ofEntries(
          Map.entry("account", Set.of("attention", "conversation", "moderation", "webhook")),
          Map.entry("conversation", Set.of("attention", "moderation", "thread")),
          Map.entry("attention", Set.of("conversation", "message", "thread")),
          Map.entry(
              "message",
              Set.of("account", "attention", "conversation", "file", "thread", "webhook")),
          Map.entry("thread", Set.of("attention", "conversation", "message")),
          Map.entry("moderation", Set.of("account", "message", "webhook")),
          Map.entry(
              "imports",
              Set.of("account", "attention", "conversation", "message", "file", "thread")),
          Map.entry("health", Set.of("account", "conversation")),
          Map.entry("paging", Set.of("attention", "message", "thread")),
          Map.entry("webhook", Set.of("file", "message", "thread")),
          // Overrides steps of the rules of these features.
          Map.entry(
              "legacy",
              Set.of(
                  "attention",
                  "conversation",
                  "message",
                  "file",
                  "retention",
                  "paging",
                  "thread",
                  "webhook")));

  /** The only ways to a write from outside of the replicated chat. */
  private static final Set<String> ENTRANCES =
      Set.of(
          // Applies commands and installs snapshots.
          "ChatStateMachine",
          // Replaces damaged bytes by those that the log had stored.
          "CheckedFiles",
          // Fills the database of a node that hasn't started yet.
          "OlderBackup");

  private static final Pattern WRITING_METHOD =
      Pattern.compile(
          "dchat\\.storage\\.Statements\\.(update|execute)\\(.*"
              + "|dchat\\.storage\\.RowInserts\\.(add|flush)\\(.*"
              + "|java\\.sql\\.\\w+\\.execute(Update|Batch)\\(.*"
              + "|org\\.jdbi\\..*\\.(execute|createUpdate|createBatch|prepareBatch)\\(.*");

  private static final Pattern WRITING_SQL =
      Pattern.compile("\\b(?:INSERT INTO|UPDATE|DELETE FROM) +(?:chat_(\\w+)|\")");

  private ChatWalls() {}

  /** Follows the callers of each write upwards, so a query can't write through a helper either. */
  @ArchTest
  static void only_rules_write(JavaClasses classes) {
    Deque<JavaCodeUnit> open = new ArrayDeque<>();
    classes.stream()
        .filter(ChatWalls::isReplicated)
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(call -> WRITING_METHOD.matcher(call.getTarget().getFullName()).matches())
        .forEach(call -> open.add(call.getOrigin()));
    Set<JavaCodeUnit> writers = new HashSet<>();
    Set<String> entrances = new TreeSet<>();
    while (!open.isEmpty()) {
      JavaCodeUnit writer = open.remove();
      if (writers.add(writer)) {
        for (JavaAccess<?> call : writer.getAccessesToSelf()) {
          if (isReplicated(call.getOriginOwner())) {
            open.add(call.getOrigin());
          } else {
            entrances.add(outermost(writer.getOwner()));
          }
        }
      }
    }
    assertThat(entrances)
        .as("classes that write and are called from outside of the chat")
        .containsExactlyInAnyOrderElementsOf(ENTRANCES);
  }

  @ArchTest
  static void every_table_belongs_to_one_feature(JavaClasses classes) {
    assertThat(Schema.TABLES).extracting(Schema.Table::name).doesNotHaveDuplicates();
    assertThat(ArchitectureTest.CHAT.stream().map(ChatWalls::feature)).containsAll(TABLES.keySet());
  }

  /** Reads the sources, because ArchUnit doesn't see strings. Queries may join any tables. */
  @ArchTest
  static void sql_changes_only_the_tables_of_its_feature(JavaClasses classes) throws IOException {
    Set<String> foreign = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/dchat"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        tablesWrittenWithoutOwning(file).forEach(table -> foreign.add(name + ": " + table));
      }
    }
    assertThat(foreign).containsExactlyInAnyOrderElementsOf(FOREIGN_WRITES);
  }

  private static List<String> tablesWrittenWithoutOwning(Path file) throws IOException {
    String name =
        Path.of("src/main/java")
            .relativize(file.getParent())
            .toString()
            .replace(file.getFileSystem().getSeparator(), ".");
    boolean isReplicated = ArchitectureTest.CHAT.contains(name);
    String feature = isReplicated ? feature(name) : "";
    if (EVERYWHERE.contains(feature)) {
      return List.of();
    }
    String joined = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
    return WRITING_SQL
        .matcher(joined)
        .results()
        // Outside of the chat, computed names are those of other databases.
        .filter(write -> isReplicated || write.group(1) != null)
        .map(write -> write.group(1) == null ? COMPUTED : write.group(1))
        .filter(table -> !TABLES.getOrDefault(feature, Set.of()).contains(table))
        .toList();
  }

  @ArchTest
  static void features_call_only_the_listed_tables_of_others(JavaClasses classes) {
    List<String> unlisted = new ArrayList<>();
    for (JavaClass type : classes) {
      if (isReplicated(type) && outermost(type).endsWith("Tables")) {
        type.getDirectDependenciesToSelf().stream()
            .filter(use -> !mayUse(use.getOriginClass(), feature(type.getPackageName())))
            .map(Dependency::getDescription)
            .forEach(unlisted::add);
      }
    }
    assertThat(unlisted).isEmpty();
  }

  private static boolean mayUse(JavaClass user, String owner) {
    String feature = feature(user.getPackageName());
    return isReplicated(user)
        && (feature.equals(owner)
            || feature.equals("chat")
            || owner.equals("chat")
            || EVERYWHERE.contains(feature)
            || CALLS.getOrDefault(feature, Set.of()).contains(owner));
  }

  private static boolean isReplicated(JavaClass type) {
    return ArchitectureTest.CHAT.contains(type.getPackageName());
  }

  private static String feature(String packageName) {
    return packageName.substring(packageName.lastIndexOf('.') + 1);
  }

  private static String outermost(JavaClass type) {
    return type.getEnclosingClass().map(ChatWalls::outermost).orElseGet(type::getSimpleName);
  }
}

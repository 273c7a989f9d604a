package dchat.http.leak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dchat.sim.Mutant;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The gate's seeds of {@link LeakTest} have to find each of these leaks. */
@ResourceLock(LeakFixture.LOG)
@Tag("extended")
@Tag("seeds")
class LeakMutantTest {
  private static final String CHAT = "src/main/java/dchat/chat/";
  private static final long MAX_SEEDS = LeakTest.SEEDS;

  @TempDir Path classes;
  @TempDir Path nodes;

  /** Each comes with a part of the finding that it must cause, so that no other failure counts. */
  static Stream<Arguments> leaks() {
    return Stream.of(
        arguments(
            Mutant.of(
                "the query for a file ignores its reader",
                CHAT + "file/FileHistory.java",
                "Visibility.READABLE",
                "\"TRUE\""),
            "shows FILE_"),
        arguments(
            Mutant.of(
                "queries ignore that a public room was private",
                CHAT + "conversation/Visibility.java",
                "(c.private_until > 0 AND (%s BETWEEN",
                "(c.private_until < 0 AND (%s BETWEEN"),
            "shows MESSAGE of the private time"),
        arguments(
            Mutant.of(
                "a new message quotes one that not all of its readers may read",
                CHAT + "message/MessageLookup.java",
                "? ifShared(place.get(), found)",
                "? found"),
            "shows MESSAGE of the private time"),
        arguments(
            Mutant.of(
                "a stream resumes from memory after an edit",
                CHAT + "event/EventRing.java",
                "staleUpTo = event.index();",
                ""),
            "a resumed stream shows MESSAGE that was replaced"),
        arguments(
            Mutant.of(
                "expired messages stay in memory",
                CHAT + "retention/ErasureRules.java",
                "if (erased.last() > 0)",
                "if (false)"),
            "stream shows MESSAGE that has expired"),
        arguments(
            Mutant.of(
                "queries ignore limits",
                CHAT + "conversation/Visibility.java",
                "FROM chat_limited)",
                "FROM chat_limited WHERE FALSE)"),
            "MESSAGE beyond the limit"),
        arguments(
            Mutant.of(
                "events in memory ignore limits",
                CHAT + "conversation/Place.java",
                "excluded.isEmpty()",
                "true"),
            "a live stream shows MESSAGE beyond the limit"),
        arguments(
            Mutant.of(
                "a limited account exports the messages of rooms that it has lost",
                CHAT + "account/ExportScope.java",
                "case LIMITED -> Visibility.READABLE;",
                "case LIMITED -> \"TRUE\";"),
            "export shows MESSAGE beyond the limit"),
        arguments(
            Mutant.of(
                "anybody can take a page",
                CHAT + "paging/PageEndings.java",
                "!batch.tables().messages().mayRead(id, account)",
                "false"),
            "taking confirms a hidden page"),
        arguments(
            Mutant.of(
                "a public thread keeps its page of the private time",
                CHAT + "paging/PageEndings.java",
                "if (message.isEmpty()) {",
                "if (message.isEmpty()) { if (room.isPresent()) { continue; }"),
            "shows the page of a hidden message"));
  }

  @ParameterizedTest
  @MethodSource("leaks")
  void finds(Mutant mutant, String finding) throws ReflectiveOperationException {
    ClassLoader mutated = mutant.load(classes);
    Method search =
        mutated
            .loadClass(LeakMutantTest.class.getName())
            .getDeclaredMethod("search", Path.class, long.class, String.class);
    search.setAccessible(true);
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    // Pekko loads its scheduler by name.
    thread.setContextClassLoader(mutated);
    try {
      var found = (Optional<?>) search.invoke(null, nodes, mutant.foundBefore(), finding);
      assertThat(found).as("%s, found within %d seeds", mutant, MAX_SEEDS).isPresent();
      System.out.println("mutant '" + mutant + "': " + found.orElseThrow());
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  /** Runs among the mutant's classes, which have their own actor system. */
  static Optional<String> search(Path folder, long first, String finding) throws Exception {
    try (var fixture = new LeakFixture(folder, Optional::empty)) {
      boolean hasLimits = finding.endsWith("beyond the limit");
      LeakSearch.Player player = hasLimits ? fixture::playWithLimits : fixture::play;
      long end = first + (hasLimits ? LeakTest.SEEDS_WITH_LIMITS : MAX_SEEDS);
      if (finding.contains("page")) {
        player = fixture::playWithPaging;
        end = first + LeakTest.SEEDS_WITH_PAGING;
      }
      for (long seed = first; seed < end; seed++) {
        for (String kind : player.play(seed, Set.of()).keySet()) {
          if (kind.contains(finding)) {
            return Optional.of("seed " + seed + ", " + kind);
          }
        }
      }
      return Optional.empty();
    } finally {
      LeakFixture.KIT.shutdownTestKit();
    }
  }
}

package dchat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The links of all Markdown files work, also in the packages. The manual's index lists every page,
 * and messages name only pages that their readers can open.
 */
class ManualTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path MANUAL = ROOT.resolve("node/docs");
  private static final Path DECISIONS = MANUAL.resolve("develop/decisions");
  private static final Set<String> NOT_SOURCES = Set.of(".git", "target", "data", "node_modules");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```[^`\n]*$.*?^ *```$");
  private static final Pattern CODE_SPAN = Pattern.compile("(`+)[^\n]+?\\1");
  private static final Pattern LINK = Pattern.compile("(?:]\\(|<img src=\")([^\\s)\"]+)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /** A page's name in a message, and the section that may precede it in quotes. */
  private static final Pattern MENTION =
      Pattern.compile(
          "(?:\\\\?\"([A-Z][\\w ]+)\\\\?\" in )?"
              + "(?:[`']?dchat manual ([\\w-]+/[\\w/-]+)|(\\w[\\w/-]*/[\\w-]+\\.md)\\b)");

  private static final Pattern JAVA_COMMENT = Pattern.compile("(?m)^ *(/\\*|\\*|//).*");
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+ \"");

  /** A file's reference to a page, either through {@code dchat manual} or by its path. */
  private record Mention(Path file, Path page, Optional<String> section, boolean isPath) {}

  @Test
  void every_relative_link_and_anchor_resolves() throws IOException {
    List<Path> pages = pages(ROOT);
    assertThat(pages).contains(ROOT.resolve("README.md"), MANUAL.resolve("README.md"));
    assertThat(brokenLinks(pages)).isEmpty();
  }

  /** The command that installs a new version resets whatever isn't in the file. */
  @Test
  void every_helm_upgrade_uses_the_values_file() throws IOException {
    for (Path page : pages(ROOT)) {
      assertThat(Files.readAllLines(page))
          .as("%s", page)
          .filteredOn(line -> line.matches(".*helm upgrade .*k8s/chart.*"))
          .allMatch(line -> line.contains("-f values.yaml") && !line.contains("--reuse-values"));
    }
  }

  @Test
  void the_off_site_recipe_ends_with_a_sign_of_life() throws IOException {
    List<String> lines = Files.readAllLines(MANUAL.resolve("operate/backup.md"));
    assertThat(lines)
        .filteredOn(line -> line.contains("ExecStartPost="))
        .last(STRING)
        .contains("curl");
    assertThat(lines).anyMatch(line -> line.matches(".*dchat hook add .*--expect.*"));
  }

  @Test
  void every_page_is_in_an_index() throws IOException {
    Set<Path> listed = new HashSet<>();
    for (Path index : List.of(MANUAL.resolve("README.md"), DECISIONS.resolve("README.md"))) {
      listed.add(index);
      links(index).forEach(link -> listed.add(target(index, link)));
    }
    assertThat(pages(MANUAL)).filteredOn(page -> !listed.contains(page)).isEmpty();
  }

  @Tag("gate")
  @Test
  @EnabledOnOs(OS.LINUX)
  void the_packaged_manual_is_complete_and_its_links_resolve(@TempDir Path copy) throws Exception {
    Process script =
        new ProcessBuilder(ROOT.resolve("conf/package/copy-manual").toString(), copy.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(script.getInputStream()).isEmpty();
    assertThat(script.waitFor()).isZero();
    assertThat(pages(copy.resolve("node/docs"))).hasSameSizeAs(pages(MANUAL));
    assertThat(brokenLinks(pages(copy))).isEmpty();
    assertThat(copy.resolve("conf/local/node0.conf")).as("the README starts it").exists();
  }

  @Test
  void messages_name_pages_that_their_readers_can_open() throws IOException {
    List<Mention> installed =
        mentions(
            "node/src/main",
            "node/src/shared",
            "tui-client/src/main",
            "conf/package/debian",
            "conf/package/dchat",
            "k8s/image",
            "k8s/chart/files",
            "k8s/monitoring");
    assertThat(installed).hasSizeGreaterThan(15);
    assertThat(installed).as("paths that exist only in a checkout").noneMatch(Mention::isPath);

    // Whoever installs the chart has a checkout, but perhaps no running pod.
    List<Mention> inCheckout = mentions("k8s/chart/templates", "conf/multi-host");
    assertThat(inCheckout).isNotEmpty();
    for (Mention mention : Stream.concat(installed.stream(), inCheckout.stream()).toList()) {
      assertThat(mention.page()).as("named in %s", mention.file()).isRegularFile();
      String page = Files.readString(mention.page());
      mention.section().ifPresent(heading -> assertThat(page).contains("# " + heading + "\n"));
    }
  }

  @Test
  void missing_files_and_anchors_are_found(@TempDir Path folder) throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("a.md"),
            """
            # A node's `id`
            ## Twice
            ## Twice
            [ok](#a-nodes-id) [ok](a.md#twice-1) [ok](https://example.org) `[code](c.md)`
            ```sh
            # comment
            ```
            [`file`](b.md) [anchor](a.md#comment) <img src="d.png">
            """);
    assertThat(brokenLinks(List.of(page)))
        .containsExactly(page + ": b.md", page + ": a.md#comment", page + ": d.png");
  }

  private static List<Mention> mentions(String... places) throws IOException {
    List<Mention> mentions = new ArrayList<>();
    for (String place : places) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          mentions.addAll(mentionsIn(file));
        }
      }
    }
    return mentions;
  }

  private static List<Mention> mentionsIn(Path file) throws IOException {
    // This encoding can also read images.
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    if (!text.contains(".md") && !text.contains("manual")) {
      return List.of();
    }
    if (file.toString().endsWith(".java")) {
      text = CONCATENATION.matcher(JAVA_COMMENT.matcher(text).replaceAll("")).replaceAll("");
    }
    return MENTION
        .matcher(text)
        .results()
        .map(
            found -> {
              boolean isPath = found.group(3) != null;
              Path page =
                  isPath ? ROOT.resolve(found.group(3)) : MANUAL.resolve(found.group(2) + ".md");
              return new Mention(file, page, Optional.ofNullable(found.group(1)), isPath);
            })
        .toList();
  }

  private static List<Path> pages(Path folder) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> children = Files.list(folder)) {
      for (Path child : children.sorted().toList()) {
        String name = child.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(child);
        } else if (Files.isDirectory(child) && !NOT_SOURCES.contains(name)) {
          pages.addAll(pages(child));
        }
      }
    }
    return pages;
  }

  private static List<String> brokenLinks(List<Path> pages) throws IOException {
    List<String> broken = new ArrayList<>();
    Map<Path, Set<String>> anchors = new HashMap<>();
    for (Path page : pages) {
      anchors.put(page, anchors(page));
    }
    for (Path page : pages) {
      for (String link : links(page)) {
        Path target = target(page, link);
        int hash = link.indexOf('#');
        if (!Files.exists(target)
            || hash >= 0
                && !anchors.getOrDefault(target, Set.of()).contains(link.substring(hash + 1))) {
          broken.add(page + ": " + link);
        }
      }
    }
    return broken;
  }

  private static List<String> links(Path page) throws IOException {
    return LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""))
        .results()
        .map(found -> found.group(1))
        .filter(link -> !link.matches("[a-z]+:.*"))
        .toList();
  }

  private static Path target(Path page, String link) {
    String file = link.replaceFirst("#.*", "");
    return file.isEmpty() ? page : page.resolveSibling(file).normalize();
  }

  /** Returns the anchors that GitHub gives to the headings. It numbers repeated ones. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    for (String heading : HEADING.matcher(prose(page)).results().map(h -> h.group(1)).toList()) {
      String name =
          heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      String anchor = name;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = name + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}

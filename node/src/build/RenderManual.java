import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * Renders the manual for {@code /help/}: its index, and the pages, pictures and configuration files
 * that can be reached from there, except those for contributors.
 *
 * <p>{@code java RenderManual.java CHECKOUT OUTPUT_FOLDER}
 *
 * <p>The output also has each page's Markdown for the search, and lists what to serve in {@code
 * files.txt}.
 */
final class RenderManual {
  private static final String DOCS = "node/docs/";
  private static final Pattern SERVED =
      Pattern.compile(
          "(?!.*/develop/)((node/docs|k8s|conf)/.*|CHANGELOG)\\.md|.*\\.(png|conf|yaml)");
  private static final Pattern LINK =
      Pattern.compile("(?s)<a href=\"(?!\\w+:|#)([^\"#]*)(#[^\"]*)?\">(.*?)</a>");
  private static final Pattern PICTURE = Pattern.compile("<img src=\"([^\"]*)");
  private static final Pattern ANY_LINK = Pattern.compile("(?s)<a .*?</a>");

  private final List<Extension> extensions =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());
  private final Parser parser = Parser.builder().extensions(extensions).build();
  private final HtmlRenderer renderer = HtmlRenderer.builder().extensions(extensions).build();
  private final Set<String> linked = new TreeSet<>();
  private final Set<String> served = new TreeSet<>();
  private final Path checkout;
  private final Path output;

  private RenderManual(Path checkout, Path output) {
    this.checkout = checkout;
    this.output = output;
  }

  public static void main(String[] args) throws IOException {
    new RenderManual(Path.of(args[0]), Path.of(args[1])).renderAll();
  }

  private void renderAll() throws IOException {
    String template = Files.readString(checkout.resolve("node/src/build/manual.html"));
    String index = render(DOCS + "README.md");
    linked.add(DOCS + "README.md");
    while (!linked.isEmpty()) {
      String source = linked.iterator().next();
      String name = nameOf(source);
      if (served.add(name)) {
        write(source.replaceFirst("^" + DOCS, ""), Files.readAllBytes(checkout.resolve(source)));
        if (source.endsWith(".md")) {
          String content = render(source);
          String title = content.substring(0, content.indexOf("</h1>")).replaceAll("<.*?>", "");
          write(name, page(template.replace("{{query}}", ""), title, menu(index, name), content));
        }
      }
      linked.remove(source);
    }
    write("search.html", page(template, "Search", menu(index, "search.html"), "{{results}}"));
    write("files.txt", String.join("\n", served).getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] page(String template, String title, String menu, String content) {
    return template
        .replace("{{title}}", title)
        .replace("{{menu}}", menu)
        .replace("{{content}}", content)
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the links of the index under its headings. Only the current page's group is open. */
  private static String menu(String index, String current) {
    String link = "<a href=\"/help/" + current + "\"";
    var menu = new StringBuilder();
    for (String group : Arrays.stream(index.split("<h2[^>]*>")).skip(1).toList()) {
      menu.append(group.contains(link) ? "<details open>" : "<details>");
      menu.append("<summary>").append(group, 0, group.indexOf('<')).append("</summary>\n");
      ANY_LINK.matcher(group).results().forEach(found -> menu.append(found.group()).append('\n'));
      menu.append("</details>\n");
    }
    return menu.toString().replace(link, link + " aria-current=\"page\"");
  }

  private String render(String source) throws IOException {
    String markdown = Files.readString(checkout.resolve(source)).split("(?m)^## Develop$")[0];
    String html = renderer.render(parser.parse(markdown));
    html = PICTURE.matcher(html).replaceAll(p -> "<img src=\"" + serve(target(source, p)));
    return LINK.matcher(html).replaceAll(link -> Matcher.quoteReplacement(relink(source, link)));
  }

  /** Points a link to the served file, or else says where the sources have that file. */
  private String relink(String source, MatchResult link) {
    String target = target(source, link);
    String anchor = link.group(2) == null ? "" : link.group(2);
    return SERVED.matcher(target).matches()
        ? "<a href=\"%s%s\">%s</a>".formatted(serve(target), anchor, link.group(3))
        : "%s <small>(in the sources: %s)</small>".formatted(link.group(3), target);
  }

  private static String target(String source, MatchResult link) {
    return Path.of(source).resolveSibling(link.group(1)).normalize().toString().replace('\\', '/');
  }

  private String serve(String source) {
    linked.add(source);
    return "/help/" + nameOf(source);
  }

  private static String nameOf(String source) {
    return source.replaceFirst("^" + DOCS, "").replaceFirst("\\.md$", ".html");
  }

  /** Leaves an unchanged file alone, or else Maven would write the jar again. */
  private void write(String name, byte[] content) throws IOException {
    Path file = output.resolve(name);
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Files.createDirectories(file.getParent());
      Files.write(file, content);
    }
  }
}

package dchat.http.web;

import dchat.http.message.Problem;
import dchat.http.web.WebFiles.WebFile;
import dchat.manual.ManualSearch;
import dchat.manual.Section;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The manual under {@code /help/}, as {@code src/build/RenderManual.java} has rendered it, and its
 * search. It is kept in memory, so it needs neither a database nor a leader.
 */
final class HelpSite {
  /** The pages have no scripts. */
  static final String POLICY =
      "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'self'"
          + "; frame-ancestors 'none'";

  static final String SEARCH = "/help/search";
  static final int MAX_WAITING = 8;

  private static final String FOLDER = "/manual/";
  private static final String ROOT = "/help/";

  private final Map<String, WebFile> files = new HashMap<>();
  private final Function<String, List<ManualSearch.Hit>> hitsFor;
  private final String searchPage = text("search.html");

  /** Anybody may search, so searches get one thread, and not those that serve messages. */
  private final Executor searching =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          Thread.ofPlatform().name("dchat-manual").daemon().factory());

  /** Compressed only once, because no limit applies to them. Their texts are constants. */
  private final Map<String, WebFile> notices = new ConcurrentHashMap<>();

  HelpSite(Function<String, List<ManualSearch.Hit>> hitsFor) {
    this.hitsFor = hitsFor;
    text("files.txt").lines().forEach(name -> put(name, FOLDER + name));
    put("style.css", FOLDER + "style.css");
    put("icon.svg", "/dchat/web/icon.svg");
    files.put(ROOT, files.get(ROOT + "README.html"));
    files.put("/help", files.get(ROOT));
  }

  static boolean covers(String path) {
    return (path + "/").startsWith(ROOT);
  }

  private void put(String name, String resource) {
    files.put(ROOT + name, WebFile.of(name, WebFiles.resource(resource), false));
  }

  private static String text(String name) {
    return new String(WebFiles.resource(FOLDER + name), StandardCharsets.UTF_8);
  }

  Optional<WebFile> find(String path) {
    return Optional.ofNullable(files.get(path));
  }

  WebFile notFound() {
    return notice("No such page", "Search the manual, or choose a page from the list.");
  }

  WebFile refusal(Problem why) {
    return notice("The search was refused", why.detail());
  }

  private WebFile notice(String title, String text) {
    return notices.computeIfAbsent(
        text, any -> page("", "<h1>" + title + "</h1><p>" + escaped(text)));
  }

  /** Returns the page with the results, or empty if too many searches are waiting. */
  Optional<CompletionStage<WebFile>> search(String question) {
    try {
      return Optional.of(CompletableFuture.supplyAsync(() -> results(question), searching));
    } catch (RejectedExecutionException e) {
      return Optional.empty();
    }
  }

  private WebFile results(String question) {
    List<ManualSearch.Hit> hits = hitsFor.apply(question);
    return page(
        question,
        hits.isEmpty()
            ? "<h1>Nothing found</h1><p>Try other English words, or choose a page from the list."
            : hits.stream()
                .map(HelpSite::item)
                .collect(Collectors.joining("\n", "<h1>Results</h1><ol class=\"hits\">", "</ol>")));
  }

  private static String item(ManualSearch.Hit hit) {
    Section section = hit.section();
    String url = ROOT + section.page() + ".html";
    return "<li><a href=\"%s\">%s</a><p>%s</p></li>"
        .formatted(
            section.isIntroduction() ? url : url + "#" + section.anchor(),
            escaped(section.title()),
            escaped(hit.excerpt()));
  }

  private WebFile page(String question, String results) {
    String html =
        searchPage.replace("{{results}}", results).replace("{{query}}", escaped(question));
    return WebFile.of("search.html", html.getBytes(StandardCharsets.UTF_8), false);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}

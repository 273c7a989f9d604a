package dchat.http.web;

import dchat.chat.command.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.MediaTypes;

/**
 * The files of the browser client, compressed and in memory. The page contains the styles, so that
 * a browser can render it after one round trip. All other files are served from a folder named
 * after a hash of their contents: browsers may cache them forever and never mix two versions.
 */
final class WebFiles {
  private static final String FOLDER = "/dchat/web/";

  static final List<String> STYLES =
      List.of(
          "page/style.css",
          "messages/chat.css",
          "files/files.css",
          "page/frames.css",
          "threads/threads.css",
          "page/panels.css",
          "admin/admin.css",
          "admin/health.css",
          "cluster/cluster.css");

  /** The service worker keeps these. The build makes the bundle: see {@code src/build}. */
  private static final List<String> ASSETS =
      List.of("bundle.js", "icon.svg", "icon-unread.svg", "icon.png", "manifest.webmanifest");

  /** Browsers load these only when they need them. */
  private static final List<String> ON_DEMAND =
      List.of("bundle.js.map", "highlighter.js", "composer/format-buttons.js");

  /**
   * The page loads this list when somebody first needs it. Its address has the version after it.
   */
  private static final String EMOJI = "emoji.txt";

  private static final Map<String, ContentType> TYPES =
      Map.of(
          "html",
          ContentTypes.TEXT_HTML_UTF8,
          "css",
          MediaTypes.TEXT_CSS.toContentType(HttpCharsets.UTF_8),
          "js",
          MediaTypes.APPLICATION_JAVASCRIPT.toContentType(HttpCharsets.UTF_8),
          "map",
          ContentTypes.APPLICATION_JSON,
          "svg",
          MediaTypes.IMAGE_SVG_XML.toContentType(),
          "png",
          MediaTypes.IMAGE_PNG.toContentType(),
          "webmanifest",
          ContentTypes.APPLICATION_JSON);

  /**
   * @param lasting whether the content at this path never changes
   */
  record WebFile(ContentType type, byte[] plain, byte[] compressed, boolean lasting) {
    /** A file of an unknown type is plain text. */
    static WebFile of(String name, byte[] content, boolean lasting) {
      String extension = name.substring(name.lastIndexOf('.') + 1);
      ContentType type = TYPES.getOrDefault(extension, ContentTypes.TEXT_PLAIN_UTF8);
      return new WebFile(type, content, gzip(content), lasting);
    }
  }

  private final Map<String, WebFile> files = new HashMap<>();
  private final WebFile loopbackPage;
  private final String version;
  private final String styleHash;
  private final String scriptHash;

  private WebFiles() {
    MessageDigest all = Sha256.newDigest();
    Stream.of(ASSETS, ON_DEMAND, STYLES, List.of("index.html", "watchdog.js", "worker.js", EMOJI))
        .flatMap(List::stream)
        .map(WebFiles::read)
        .forEach(all::update);
    version = HexFormat.of().formatHex(all.digest(), 0, 6);

    String style = compact(STYLES.stream().map(WebFiles::text).collect(Collectors.joining()));
    String watchdog = text("watchdog.js");
    styleHash = Base64.getEncoder().encodeToString(Sha256.of(bytes(style)));
    scriptHash = Base64.getEncoder().encodeToString(Sha256.of(bytes(watchdog)));
    String page = filled(text("index.html"), Map.of("style", style, "watchdog", watchdog));
    put("/", "index.html", bytes(page), false);
    byte[] marked = bytes(page.replaceFirst("<html ", "<html data-loopback "));
    loopbackPage = WebFile.of("index.html", marked, false);

    String base = "/web/" + version + "/";
    String paths = ASSETS.stream().map(base::concat).collect(Collectors.joining(" "));
    String worker = filled(text("worker.js"), Map.of("files", paths));
    put("/worker.js", "worker.js", bytes(worker), false);
    ASSETS.forEach(name -> put(base + name, name, read(name), true));
    ON_DEMAND.forEach(name -> put(base + name, name, read(name), true));
    put("/web/" + EMOJI, EMOJI, read(EMOJI), true);
  }

  /** Reads the files from the class path. */
  static WebFiles load() {
    return new WebFiles();
  }

  /** Removes comments and needless spaces. A test checks that the strings stay as they are. */
  private static String compact(String css) {
    return css.replaceAll("(?s)/\\*.*?\\*/", "")
        .replaceAll("\\s*([{;}>,])\\s*", "$1")
        .replace(": ", ":")
        .replace(";}", "}");
  }

  private String filled(String template, Map<String, String> values) {
    String text = template.replace("{{version}}", version);
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace("{{" + value.getKey() + "}}", value.getValue());
    }
    return text;
  }

  private void put(String path, String name, byte[] content, boolean lasting) {
    files.put(path, WebFile.of(name, content, lasting));
  }

  Optional<WebFile> find(String path) {
    return Optional.ofNullable(files.get(path));
  }

  /** Returns the page with a mark that makes it move from {@code localhost} to 127.0.0.1. */
  WebFile loopbackPage() {
    return loopbackPage;
  }

  String version() {
    return version;
  }

  /** Returns the hash of the page's styles, for its Content-Security-Policy. */
  String styleHash() {
    return styleHash;
  }

  /** Returns the same for its inline script. */
  String scriptHash() {
    return scriptHash;
  }

  private static byte[] read(String name) {
    return resource(FOLDER + name);
  }

  static byte[] resource(String path) {
    try (InputStream file = WebFiles.class.getResourceAsStream(path)) {
      if (file == null) {
        throw new IOException(path + " isn't on the class path");
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] gzip(byte[] content) {
    var bytes = new ByteArrayOutputStream();
    try (var gzip =
        new GZIPOutputStream(bytes) {
          {
            def.setLevel(Deflater.BEST_COMPRESSION);
          }
        }) {
      gzip.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException("can't happen in memory", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Browsers hash inline styles and scripts with LF, even if Git has checked them out with CRLF.
   */
  private static String text(String name) {
    return new String(read(name), StandardCharsets.UTF_8).replace("\r\n", "\n");
  }

  private static byte[] bytes(String content) {
    return content.getBytes(StandardCharsets.UTF_8);
  }
}

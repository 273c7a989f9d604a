package dchat.http.web;

import dchat.chat.command.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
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

  private static final List<String> STYLES =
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

  private static final Pattern IMPORT = Pattern.compile("(?m)^(?:import|}) .*?from '(\\.[^']+)';$");

  /** Also matches {@code import('./file.js')}, which the first screen doesn't wait for. */
  private static final Pattern ANY_IMPORT =
      Pattern.compile("(?m)(?:^(?:import|}) .*?from |\\bimport\\()'(\\.[^']+)'");

  private static final List<String> OTHERS =
      List.of("icon.svg", "icon.png", "manifest.webmanifest");

  /**
   * The page loads this list when somebody first needs it. Its address has the version after it.
   */
  private static final String EMOJI = "emoji.txt";

  /**
   * Comments, types and indentation, which browsers don't need. The lines stay, for error messages.
   */
  private static final Pattern UNNEEDED =
      Pattern.compile("(?m)^ *//.*|^ +|/\\*\\*\\s[^*]*+(?:\\*(?!/)[^*]*+)*+\\*/ ?");

  private static final Pattern UNNEEDED_IN_STYLES = Pattern.compile("(?ms)/\\*.*?\\*/|^ +");
  private static final Pattern SPACE_IN_STYLES =
      Pattern.compile("(?<=[{};])\\s+|(?<=[a-z]:) |;\\s*(?=})| (?=\\{)");

  private static final Map<String, ContentType> TYPES =
      Map.of(
          "html",
          ContentTypes.TEXT_HTML_UTF8,
          "js",
          MediaTypes.APPLICATION_JAVASCRIPT.toContentType(HttpCharsets.UTF_8),
          "css",
          MediaTypes.TEXT_CSS.toContentType(HttpCharsets.UTF_8),
          "svg",
          MediaTypes.IMAGE_SVG_XML.toContentType(),
          "png",
          MediaTypes.IMAGE_PNG.toContentType(),
          "txt",
          ContentTypes.TEXT_PLAIN_UTF8,
          "webmanifest",
          ContentTypes.APPLICATION_JSON);

  /**
   * @param lasting whether the content at this path never changes
   */
  record WebFile(ContentType type, byte[] plain, byte[] compressed, boolean lasting) {}

  private final Map<String, WebFile> files = new HashMap<>();
  private final String version;
  private final String styleHash;
  private final int firstVisit;

  private WebFiles() {
    MessageDigest all = Sha256.newDigest();
    Map<String, byte[]> scripts = new LinkedHashMap<>();
    addWithImports("app.js", IMPORT, scripts);
    Map<String, byte[]> contents = new HashMap<>();
    addWithImports("app.js", ANY_IMPORT, contents);
    for (String name : OTHERS) {
      contents.put(name, read(FOLDER + name));
    }
    contents.keySet().stream().sorted().map(contents::get).forEach(all::update);
    String style = styles(STYLES);
    String page = text(read(FOLDER + "index.html"));
    String worker = text(script("worker.js"));
    byte[] emoji = read(FOLDER + EMOJI);
    List.of(style, page, worker).forEach(part -> all.update(bytes(part)));
    all.update(emoji);

    version = HexFormat.of().formatHex(all.digest(), 0, 6);
    styleHash = Base64.getEncoder().encodeToString(Sha256.of(bytes(style)));
    String base = "/web/" + version;
    contents.forEach((name, content) -> put(base + "/" + name, name, content, true));
    String preloads =
        scripts.keySet().stream()
            .map(name -> "<link rel=\"modulepreload\" href=\"" + base + "/" + name + "\">")
            .collect(Collectors.joining("\n"));
    put(
        "/",
        "index.html",
        bytes(filled(page, Map.of("style", style, "preloads", preloads))),
        false);
    String paths =
        contents.keySet().stream()
            .sorted()
            .map(name -> base + "/" + name)
            .collect(Collectors.joining(" "));
    put("/worker.js", "worker.js", bytes(filled(worker, Map.of("files", paths))), false);
    Stream<String> needed = Stream.concat(scripts.keySet().stream(), OTHERS.stream());
    firstVisit =
        Stream.concat(Stream.of("/", "/worker.js"), needed.map(name -> base + "/" + name))
            .mapToInt(path -> files.get(path).compressed().length)
            .sum();
    put("/web/" + EMOJI, EMOJI, emoji, true);
  }

  /** Reads the files from the class path. */
  static WebFiles load() {
    return new WebFiles();
  }

  private String filled(String template, Map<String, String> values) {
    String text = template.replace("{{version}}", version);
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace("{{" + value.getKey() + "}}", value.getValue());
    }
    return text;
  }

  private void put(String path, String name, byte[] content, boolean lasting) {
    ContentType type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    files.put(path, new WebFile(type, content, compressed(content), lasting));
  }

  Optional<WebFile> find(String path) {
    return Optional.ofNullable(files.get(path));
  }

  String version() {
    return version;
  }

  /** Returns the hash of the page's styles, for its Content-Security-Policy. */
  String styleHash() {
    return styleHash;
  }

  /** Returns the number of bytes that a browser downloads to show the chat for the first time. */
  int compressedSize() {
    return firstVisit;
  }

  private static void addWithImports(String name, Pattern imports, Map<String, byte[]> scripts) {
    if (!scripts.containsKey(name)) {
      scripts.put(name, name.equals("preact.js") ? preact() : script(name));
      imports
          .matcher(text(scripts.get(name)))
          .results()
          .forEach(
              found ->
                  addWithImports(
                      URI.create(name).resolve(found.group(1)).getPath(), imports, scripts));
    }
  }

  private static byte[] script(String name) {
    return bytes(
        UNNEEDED
            .matcher(text(read(FOLDER + name)))
            .replaceAll(comment -> comment.group().replaceAll(".", "")));
  }

  private static String styles(List<String> names) {
    return names.stream()
        .map(name -> UNNEEDED_IN_STYLES.matcher(text(read(FOLDER + name))).replaceAll(""))
        .map(style -> SPACE_IN_STYLES.matcher(style).replaceAll(""))
        .collect(Collectors.joining());
  }

  private static byte[] preact() {
    var about = new Properties();
    try (InputStream file = resource("/META-INF/maven/org.webjars.npm/preact/pom.properties")) {
      about.load(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String folder = "/META-INF/resources/webjars/preact/" + about.getProperty("version");
    // Its licence has to accompany every copy.
    String licence = text(read(folder + "/LICENSE"));
    return bytes("/*! Preact\n" + licence + "*/\n" + text(read(folder + "/dist/preact.module.js")));
  }

  private static byte[] read(String path) {
    try (InputStream file = resource(path)) {
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InputStream resource(String path) throws IOException {
    InputStream file = WebFiles.class.getResourceAsStream(path);
    if (file == null) {
      throw new IOException(path + " isn't on the class path");
    }
    return file;
  }

  private static byte[] compressed(byte[] content) {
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

  private static String text(byte[] content) {
    return new String(content, StandardCharsets.UTF_8);
  }

  private static byte[] bytes(String content) {
    return content.getBytes(StandardCharsets.UTF_8);
  }
}

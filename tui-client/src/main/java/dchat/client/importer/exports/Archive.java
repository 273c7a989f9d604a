package dchat.client.importer.exports;

import dchat.client.text.PipedText;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files of an export: in a zip file, in a zip file within one, in a folder where somebody has
 * unpacked them, or a single file. Nothing is ever written under a name from the archive.
 */
final class Archive implements AutoCloseable {
  /** JSON shrinks to a tenth or less. Only files made to do harm shrink to so little. */
  private static final int MOST_SHRUNK = 200;

  /** Below this size, it doesn't matter. */
  private static final long HARMLESS_BYTES = 256L << 20;

  private static final int MOST_NESTED = 3;

  /** Mattermost keeps attachments ten levels down. */
  private static final int MAX_DEPTH = 16;

  private interface Content {
    InputStream open() throws IOException;
  }

  /**
   * One file.
   *
   * @param isListed false if it is found only by a message that names it
   */
  private record Source(long size, Content content, boolean isListed) {
    static Source of(Path file, boolean isListed) {
      return new Source(file.toFile().length(), () -> Files.newInputStream(file), isListed);
    }
  }

  private final Map<String, Source> files;
  private final AutoCloseable origin;

  private Archive(Map<String, Source> files, AutoCloseable origin) {
    this.files = files;
    this.origin = origin;
  }

  static Archive open(Path path) throws IOException {
    return open(path, path.toString(), 0);
  }

  private static Archive open(Path path, String name, int depth) throws IOException {
    if (Files.isDirectory(path)) {
      return ofFolder(path);
    }
    if (!Files.exists(path)) {
      throw new UnusableExportException("there is no file " + name);
    }
    if (!isZip(path)) {
      return new Archive(Map.of(path.getFileName().toString(), Source.of(path, true)), () -> {});
    }
    ZipFile zip;
    try {
      // Names are decoded below, because many programs don't say how they have encoded them.
      zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1);
    } catch (ZipException | EOFException e) {
      throw damaged(name, e);
    }
    try {
      Archive outer = new Archive(entries(zip, name), zip);
      Optional<String> inner = outer.onlyZip();
      return inner.isPresent() && depth < MOST_NESTED
          ? outer.unpacked(inner.get(), name, depth)
          : outer;
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  private static UnusableExportException damaged(String name, IOException cause) {
    return new UnusableExportException(
        name + " is damaged or incomplete; download or copy the export again", cause);
  }

  private static boolean isZip(Path path) throws IOException {
    try (InputStream file = Files.newInputStream(path)) {
      byte[] start = file.readNBytes(2);
      return start.length == 2 && start[0] == 'P' && start[1] == 'K';
    }
  }

  private static Archive ofFolder(Path folder) throws IOException {
    Map<String, Source> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder, MAX_DEPTH)) {
      all.filter(Files::isRegularFile)
          .forEach(
              file -> {
                String name = folder.relativize(file).toString().replace('\\', '/');
                files.put(normal(name), Source.of(file, !isClutter(name)));
              });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return new Archive(files, () -> {});
  }

  private static Map<String, Source> entries(ZipFile zip, String archive) throws IOException {
    Map<String, Source> files = new TreeMap<>();
    long unpacked = 0;
    long packed = 0;
    for (ZipEntry entry : Collections.list(zip.entries())) {
      String name = decoded(entry.getName()).replace('\\', '/');
      if (name.startsWith("/") || List.of(name.split("/")).contains("..")) {
        throw new UnusableExportException(
            archive
                + " contains the path '"
                + name
                + "', which leads outside of it; no chat exports that, so find out where the file"
                + " comes from");
      }
      if (entry.isDirectory()) {
        continue;
      }
      unpacked += Math.max(0, entry.getSize());
      packed += Math.max(0, entry.getCompressedSize());
      Content content = () -> checked(zip, entry, archive);
      files.put(normal(name), new Source(entry.getSize(), content, !isClutter(name)));
      // Java doesn't tell whether it has decoded the name already, so the guess may be wrong.
      files.putIfAbsent(normal(entry.getName()), new Source(entry.getSize(), content, false));
    }
    if (unpacked > HARMLESS_BYTES && unpacked / MOST_SHRUNK > packed) {
      throw new UnusableExportException(
          String.format(
              Locale.ROOT,
              "%s has %,d MB, but would unpack to %,d MB, which no chat exports; find out where the"
                  + " file comes from",
              archive,
              packed >> 20,
              unpacked >> 20));
    }
    return files;
  }

  /** Java doesn't check what it unpacks. */
  private static InputStream checked(ZipFile zip, ZipEntry entry, String archive)
      throws IOException {
    CheckedInputStream content = new CheckedInputStream(zip.getInputStream(entry), new CRC32());
    return new InputStream() {
      private long read;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count;
        try {
          count = content.read(bytes, offset, length);
        } catch (IOException e) {
          throw damaged(archive, e);
        }
        read += Math.max(0, count);
        boolean isWhole = count >= 0 || content.getChecksum().getValue() == entry.getCrc();
        if (!isWhole || entry.getSize() >= 0 && read > entry.getSize()) {
          throw damaged(archive, new ZipException(entry.getName()));
        }
        return count;
      }

      @Override
      public void close() throws IOException {
        content.close();
      }
    };
  }

  /** What Macs and Windows add. */
  private static boolean isClutter(String name) {
    String file = name.substring(name.lastIndexOf('/') + 1);
    return name.startsWith("__MACOSX/")
        || name.contains("/__MACOSX/")
        || file.startsWith("._")
        || file.equals(".DS_Store")
        || file.equalsIgnoreCase("Thumbs.db")
        || file.equalsIgnoreCase("desktop.ini");
  }

  private static String decoded(String name) {
    if (name.chars().anyMatch(c -> c > 0xff)) {
      // The archive has said that it is UTF-8.
      return name;
    }
    byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      boolean declared = name.chars().anyMatch(c -> c >= 0xc0);
      return declared || !Charset.isSupported("IBM437")
          ? name
          : new String(bytes, Charset.forName("IBM437"));
    }
  }

  /** Macs store letters and their accents separately. */
  static String normal(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC);
  }

  private Optional<String> onlyZip() {
    List<String> zips =
        names().stream().filter(name -> name.toLowerCase(Locale.ROOT).endsWith(".zip")).toList();
    boolean hasJson = names().stream().anyMatch(name -> name.matches("(?i).*\\.jsonl?"));
    return zips.size() == 1 && !hasJson ? Optional.of(zips.getFirst()) : Optional.empty();
  }

  private Archive unpacked(String inner, String name, int depth) throws IOException {
    Path copy = Files.createTempFile("dchat-import", ".zip");
    try {
      try (InputStream content = open(inner)) {
        Files.copy(content, copy, StandardCopyOption.REPLACE_EXISTING);
      }
      Archive archive = open(copy, name + ", " + inner, depth + 1);
      return new Archive(
          archive.files,
          () -> {
            archive.close();
            close();
            Files.deleteIfExists(copy);
          });
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(copy);
      throw e;
    }
  }

  /** Returns the names of all files, with slashes between folders. */
  List<String> names() {
    return files.keySet().stream().filter(name -> files.get(name).isListed()).toList();
  }

  /** Returns the size in bytes of a file that exists. */
  long size(String name) {
    return files.get(name).size();
  }

  boolean has(String name) {
    return files.containsKey(name);
  }

  InputStream open(String name) throws IOException {
    Source file = files.get(name);
    if (file == null) {
      throw new FileNotFoundException(name);
    }
    return file.content().open();
  }

  /** Reads a text. */
  interface TextReader<T> {
    T read(Reader text) throws IOException;
  }

  /**
   * Decodes a file strictly, because a repeated import can't repair the letters of a message.
   *
   * @throws UnusableExportException if it has another encoding, or ends inside a letter
   */
  <T> T readText(String name, TextReader<T> reader) throws IOException {
    try (InputStream content = open(name)) {
      Reader text = PipedText.reader(content);
      T result = reader.read(text);
      // At the end of a file, the archive finds out whether it is damaged.
      text.transferTo(Writer.nullWriter());
      return result;
    } catch (IOException e) {
      if (e.getCause() instanceof CharacterCodingException) {
        throw new UnusableExportException(
            name
                + " is damaged or isn't UTF-8, so nothing was imported; export again, or convert"
                + " the file to UTF-8",
            e);
      }
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      origin.close();
    } catch (IOException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException(e);
    }
  }
}

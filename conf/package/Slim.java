import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies jars without what a node never loads. The copies aren't compressed: the archive is, and
 * gets a third smaller that way.
 *
 * <p>{@code java [-Dportable=true] Slim.java TARGET_FOLDER JAR...}
 *
 * <p>Portable copies keep the native code for Linux and macOS on x86_64 and arm64. Others keep only
 * that for Linux with glibc on this JVM's architecture.
 */
final class Slim {
  /** Libraries that only compilers need. */
  private static final Pattern UNUSED_JAR = Pattern.compile("(scala-reflect|jspecify).*");

  private static final boolean PORTABLE = Boolean.getBoolean("portable");
  private static final boolean ARM = System.getProperty("os.arch").equals("aarch64");
  private static final String SQLITE_PLATFORMS =
      PORTABLE ? "(Linux|Linux-Musl|Mac)/(x86_64|aarch64)" : ARM ? "Linux/aarch64" : "Linux/x86_64";
  private static final String LZ4_PLATFORMS =
      PORTABLE ? "(linux|darwin)/(amd64|x86_64|aarch64)" : ARM ? "linux/aarch64" : "linux/amd64";

  /**
   * Native code for other systems; Bouncy Castle's providers, because only its password hash, its
   * certificates and its certificate requests are used; signatures, which no longer fit; classes
   * for other Java versions.
   */
  private static final Pattern UNUSED_ENTRY =
      Pattern.compile(
          ("org/sqlite/native/(?!" + SQLITE_PLATFORMS + "/).*")
              + ("|net/jpountz/util/(?!" + LZ4_PLATFORMS + "/)[^/]+/.*")
              + "|org/bouncycastle/(pqc|jce/provider|jcajce/provider|x509|i18n|ldap)/.*"
              + "|META-INF/(versions|proguard|native-image)/.*"
              // The browser client finds its library's version there, and SQLite's licences stay.
              + "|META-INF/maven/(?!org\\.webjars|.*/LICENSE).*"
              // The build has copied the grammars that browsers get.
              + "|META-INF/resources/webjars/prismjs/(?!.*/LICENSE).*"
              + "|META-INF/[^/]+\\.(SF|RSA|DSA)"
              + "|(.*/)?module-info\\.class");

  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private Slim() {}

  public static void main(String[] args) throws IOException {
    Path target = Files.createDirectories(Path.of(args[0]));
    for (String jar : List.of(args).subList(1, args.length)) {
      Path source = Path.of(jar);
      if (!UNUSED_JAR.matcher(source.getFileName().toString()).matches()) {
        copy(source, target.resolve(source.getFileName()));
      }
    }
  }

  private static void copy(Path source, Path target) throws IOException {
    // Folders stay, because Flyway looks for migrations in them.
    try (ZipFile jar = new ZipFile(source.toFile());
        OutputStream file = Files.newOutputStream(target);
        ZipOutputStream out = new ZipOutputStream(file)) {
      out.setMethod(ZipOutputStream.STORED);
      // The manifest comes first, as tools expect. The order must not depend on the build.
      List<? extends ZipEntry> entries =
          jar.stream()
              .filter(entry -> !UNUSED_ENTRY.matcher(entry.getName()).matches())
              .sorted(
                  Comparator.comparing((ZipEntry e) -> !e.getName().equals("META-INF/MANIFEST.MF"))
                      .thenComparing(ZipEntry::getName))
              .toList();
      for (ZipEntry entry : entries) {
        byte[] content = jar.getInputStream(entry).readAllBytes();
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(TIME);
        copy.setSize(content.length);
        copy.setCrc(checksum.getValue());
        out.putNextEntry(copy);
        out.write(content);
      }
    }
  }
}

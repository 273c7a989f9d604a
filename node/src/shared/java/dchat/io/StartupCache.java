package dchat.io;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

/** The JVM's cache from a training run. The cache of {@code NAME.jar} is {@code NAME.aot}. */
public final class StartupCache {
  private StartupCache() {}

  /** Returns the JVM options that use the cache, or none if it is missing or older than the jar. */
  public static List<String> options(Path jar) {
    File cache = new File(jar.toString().replaceFirst("(\\.jar)?$", ".aot"));
    boolean current = cache.canRead() && cache.lastModified() >= jar.toFile().lastModified();
    return current ? List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds*=off") : List.of();
  }
}

package dchat.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dchat.node.config.StartException.BadSettings;
import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Combines the layers of configuration: system properties, the command line, the node's file,
 * {@code dchat-node.conf}, {@code reference.conf}. Unknown keys in the file are errors, because a
 * misspelt key would silently leave the default in place.
 */
public final class NodeConfig {
  private NodeConfig() {}

  /**
   * @throws BadSettings if the file can't be read, isn't HOCON or has a key that doesn't exist
   */
  public static Config load(Optional<Path> file, Config commandLine) {
    Config defaults =
        ConfigFactory.parseResources("dchat-node.conf")
            .withFallback(ConfigFactory.defaultReferenceUnresolved());
    Config own = file.map(NodeConfig::parse).orElseGet(ConfigFactory::empty);
    try {
      // Resolve the file together with the defaults, because "key = ${?ENVIRONMENT}" may not
      // resolve alone.
      refuseUnknownKeys(own.withFallback(defaults).resolve().root(), defaults.resolve().root());
      Config all =
          ConfigFactory.defaultOverrides()
              .withFallback(commandLine)
              .withFallback(own)
              .withFallback(defaults)
              .resolve();
      Units.refuseForgotten(all, defaults.resolve());
      return all;
    } catch (ConfigException e) {
      throw new BadSettings(oneLine(e), e);
    }
  }

  /** Returns the message of a configuration error without line breaks. */
  static String oneLine(ConfigException e) {
    return String.valueOf(e.getMessage()).lines().map(String::strip).findFirst().orElse("");
  }

  private static Config parse(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new BadSettings("can't read configuration file " + file);
    }
    requireUtf8(file);
    try {
      // The library finds included files only beside a file whose folder it knows.
      return ConfigFactory.parseFile(
          file.toAbsolutePath().toFile(),
          ConfigParseOptions.defaults()
              .setAllowMissing(false)
              .setIncluder(new CompleteIncludes(file, Optional.empty())));
    } catch (ConfigException e) {
      throw new BadSettings(oneLine(e), e);
    }
  }

  /**
   * The library would replace what it can't decode, and so change paths and passwords. UTF-16
   * without a byte-order mark decodes, but is full of NULs.
   */
  private static void requireUtf8(Path file) {
    String problem = file + " isn't UTF-8 text. Save it as UTF-8.";
    try {
      if (Files.readString(file).contains("\0")) {
        throw new BadSettings(problem);
      }
    } catch (CharacterCodingException e) {
      throw new BadSettings(problem, e);
    } catch (IOException e) {
      throw new BadSettings("can't read configuration file " + file, e);
    }
  }

  /**
   * Refuses included files that don't exist or aren't UTF-8. HOCON ignores missing ones, and a node
   * without its list of peers begins a chat of its own.
   */
  private record CompleteIncludes(Path file, Optional<ConfigIncluder> usual)
      implements ConfigIncluder, ConfigIncluderFile {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return usual.isPresent() ? this : new CompleteIncludes(file, Optional.of(fallback));
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
      namesFor(what)
          .flatMap(name -> Stream.ofNullable(context.relativeTo(name)))
          .flatMap(found -> Stream.ofNullable(found.origin().filename()))
          .forEach(CompleteIncludes::check);
      return existing(what, () -> usual.orElseThrow().include(complete(context), what));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
      namesFor(what.getPath()).forEach(CompleteIncludes::check);
      return existing(
          what,
          () -> ((ConfigIncluderFile) usual.orElseThrow()).includeFile(complete(context), what));
    }

    /** HOCON lets an include omit the extension. */
    private static Stream<String> namesFor(String what) {
      List<String> extensions = List.of(".conf", ".json", ".properties");
      return extensions.stream().anyMatch(what::endsWith)
          ? Stream.of(what)
          : extensions.stream().map(what::concat);
    }

    private static void check(String name) {
      if (new File(name).canRead()) {
        requireUtf8(Path.of(name));
      }
    }

    private ConfigObject existing(Object what, Supplier<ConfigObject> included) {
      try {
        return included.get();
      } catch (ConfigException.IO e) {
        throw new BadSettings(
            "%s includes %s, which can't be read. If you have copied the first file, copy the other one, too."
                .formatted(file, what),
            e);
      }
    }

    private static ConfigIncludeContext complete(ConfigIncludeContext context) {
      return context.setParseOptions(context.parseOptions().setAllowMissing(false));
    }
  }

  private static void refuseUnknownKeys(ConfigObject own, ConfigObject defaults) {
    for (Map.Entry<String, ConfigValue> entry : own.entrySet()) {
      String root = entry.getKey();
      if (!defaults.containsKey(root)) {
        refuse(root, entry.getValue(), List.copyOf(defaults.keySet()));
      }
      // Check only DChat's keys, because libraries also accept keys that their defaults don't
      // contain.
      if (root.equals("dchat")) {
        ConfigObject known = (ConfigObject) defaults.get("dchat");
        refuseUnknownKeys("dchat", entry.getValue(), known, paths("dchat", known));
      }
    }
  }

  private static void refuseUnknownKeys(
      String path, ConfigValue own, ConfigObject known, List<String> allKnown) {
    if (!(own instanceof ConfigObject object)) {
      throw new BadSettings(
          "%s: %s must be a group of keys { ... }: %s"
              .formatted(
                  own.origin().description(),
                  path,
                  String.join(", ", new TreeSet<>(known.keySet()))));
    }
    for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
      String key = path + "." + ConfigUtil.joinPath(entry.getKey());
      ConfigValue counterpart = known.get(entry.getKey());
      if (counterpart == null) {
        refuse(key, entry.getValue(), allKnown);
      } else if (counterpart instanceof ConfigObject group) {
        refuseUnknownKeys(key, entry.getValue(), group, allKnown);
      }
    }
  }

  private static void refuse(String key, ConfigValue value, List<String> known) {
    String closest =
        known.stream().min(Comparator.comparingInt(k -> distance(k, key))).orElseThrow();
    throw new BadSettings(
        value.origin().description() + ": there is no key " + key + "; the closest is " + closest);
  }

  private static List<String> paths(String prefix, ConfigObject object) {
    List<String> paths = new ArrayList<>();
    object.forEach(
        (key, value) -> {
          String path = prefix + "." + ConfigUtil.joinPath(key);
          paths.add(path);
          if (value instanceof ConfigObject group) {
            paths.addAll(paths(path, group));
          }
        });
    return paths;
  }

  /** Levenshtein distance: how many letters to add, remove or change. */
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(change, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}

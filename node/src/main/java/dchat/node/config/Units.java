package dchat.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import dchat.node.config.StartException.BadSettings;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds numbers whose unit was forgotten. HOCON takes them as milliseconds or bytes, so that {@code
 * propose-timeout = 6} would let no message succeed. Larger numbers are accepted without a unit.
 */
final class Units {
  private static final Pattern NUMBER = Pattern.compile("\\s*([0-9.]+)\\s*([A-Za-z]*)\\s*");

  /** Forgotten seconds or KiB are wrong by a factor of a thousand, changes on purpose by less. */
  private static final double FAR_FROM_DEFAULT = 0.05;

  /** Below this, a number stands for seconds if the default is 0. */
  private static final double MILLIS_BEGIN = 1_000;

  private Units() {}

  /**
   * @param config what a node uses
   * @param defaults all keys with their defaults, whose units show what they mean
   * @throws BadSettings if a unit was forgotten
   */
  static void refuseForgotten(Config config, Config defaults) {
    for (var known : defaults.getConfig("dchat").entrySet()) {
      String key = "dchat." + known.getKey();
      Matcher usual = NUMBER.matcher(String.valueOf(known.getValue().unwrapped()));
      if (usual.matches() && !usual.group(2).isEmpty()) {
        refuseForgotten(key, config.getValue(key), usual.group(2), inBase(defaults, key, usual));
      }
    }
  }

  private static void refuseForgotten(String key, ConfigValue own, String unit, double usual) {
    Matcher given = NUMBER.matcher(String.valueOf(own.unwrapped()));
    if (!given.matches() || !given.group(2).isEmpty()) {
      return;
    }
    double number = Double.parseDouble(given.group(1));
    double least = usual == 0 ? MILLIS_BEGIN : usual * FAR_FROM_DEFAULT;
    if (number > 0 && number < least) {
      throw new BadSettings(
          "%s: %s = %s means %s %s; write the unit, as in %s %s"
              .formatted(
                  own.origin().description(),
                  key,
                  given.group(1),
                  given.group(1),
                  isSize(unit) ? "bytes" : "milliseconds",
                  given.group(1),
                  unit));
    }
  }

  /** Returns the default in milliseconds or bytes. */
  private static double inBase(Config defaults, String key, Matcher usual) {
    return isSize(usual.group(2)) ? defaults.getBytes(key) : defaults.getDuration(key).toMillis();
  }

  private static boolean isSize(String unit) {
    return unit.endsWith("B");
  }
}

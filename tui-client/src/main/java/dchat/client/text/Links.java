package dchat.client.text;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds web addresses in a text. */
public final class Links {
  /** Punctuation and quotation marks that aren't ASCII end an address: they belong to the text. */
  static final String ADDRESS =
      "(?:https?://|(?<![a-z0-9@./-])www\\.(?=[a-z0-9-]{1,63}\\.[a-z]))"
          + "[[\\p{ASCII}&&[^\\s<>\"`]][^\\p{ASCII}\\p{P}\\p{Z}]]+";

  private static final Pattern PATTERN = Pattern.compile(ADDRESS, Pattern.CASE_INSENSITIVE);

  /** Characters that belong to the sentence rather than the address if they come last. */
  private static final String PUNCTUATION = ".,;:!?'";

  /** Signs of emphasis that open (group 1) or close. They don't count inside a word. */
  private static final Pattern EMPHASIS =
      Pattern.compile("(?<![\\p{Alnum}*_])([*_]++)(?=\\S)|(?<=\\S)[*_]++(?!\\p{Alnum})");

  /** Each opening bracket before the one that closes it. */
  private static final String BRACKETS = "()[]{}";

  /** Group 1 is an IPv6 host, which keeps its brackets. */
  private static final Pattern UNSAFE =
      Pattern.compile("(^\\w+://\\[[\\p{XDigit}:.]+])|[\\[\\]{}|^\\\\\"<>`#]|%(?!\\p{XDigit}{2})");

  /** An address and its position in the text. */
  public record Link(int start, int end, String url) {}

  private Links() {}

  public static List<Link> in(String text) {
    List<Link> links = new ArrayList<>();
    Matcher matcher = PATTERN.matcher(text);
    while (matcher.find()) {
      String address = withoutEnd(text, matcher.start(), matcher.end());
      int start = matcher.start();
      url(address).ifPresent(url -> links.add(new Link(start, start + address.length(), url)));
    }
    return links;
  }

  /** Returns where an address leads to, or empty if it isn't valid. */
  public static Optional<String> url(String address) {
    String url = address.replaceFirst("(?i)^(?=www\\.)", "https://");
    return strict(url).or(() -> strict(encoded(url)));
  }

  /** Percent-encodes the characters that browsers accept in a URL, but {@link URI} doesn't. */
  private static String encoded(String url) {
    int fragment = url.indexOf('#');
    return UNSAFE
        .matcher(url)
        .replaceAll(
            sign ->
                sign.group(1) != null || sign.start() == fragment
                    ? "$0"
                    : "%%%02X".formatted((int) sign.group().charAt(0)));
  }

  private static Optional<String> strict(String url) {
    try {
      return Optional.of(URI.create(url).toASCIIString());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the host of a URL, or empty if it has none that is valid. */
  public static Optional<String> host(String address) {
    return url(address).map(URI::create).map(URI::getHost);
  }

  /**
   * Returns the address in this range without what belongs to the sentence around it. A star or an
   * underscore at its end is part of it, unless it closes emphasis.
   */
  static String withoutEnd(String text, int from, int to) {
    String found = text.substring(from, to);
    boolean hasSign = found.indexOf('*') >= 0 || found.indexOf('_') >= 0;
    String punctuation = hasSign ? PUNCTUATION + openEmphasis(text, from) : PUNCTUATION;
    int[] brackets = new int[BRACKETS.length()];
    found.chars().map(BRACKETS::indexOf).filter(i -> i >= 0).forEach(i -> brackets[i]++);
    int end = found.length();
    while (end > 0) {
      char last = found.charAt(end - 1);
      int bracket = BRACKETS.indexOf(last);
      // A closing bracket belongs to the address only if it was opened there and not yet closed.
      boolean lonely = bracket % 2 == 1 && brackets[bracket] > brackets[bracket - 1];
      if (!lonely && punctuation.indexOf(last) < 0) {
        break;
      }
      if (bracket >= 0) {
        brackets[bracket]--;
      }
      end--;
    }
    return found.substring(0, end);
  }

  /** Returns the signs of emphasis that are open at this position of a line. */
  private static String openEmphasis(String text, int position) {
    StringBuilder open = new StringBuilder();
    Matcher signs = EMPHASIS.matcher(text).useTransparentBounds(true);
    signs.region(text.lastIndexOf('\n', position) + 1, position);
    while (signs.find()) {
      for (char sign : signs.group().toCharArray()) {
        int known = open.indexOf(String.valueOf(sign));
        if (signs.group(1) != null && known < 0) {
          open.append(sign);
        } else if (signs.group(1) == null && known >= 0) {
          open.deleteCharAt(known);
        }
      }
    }
    return open.toString();
  }
}

package dchat.http.api;

import dchat.chat.command.ChatSyntax;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.net.Subnet;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs to which nodes may send something on behalf of people. Otherwise they could use the
 * nodes to reach services in their network that trust every machine there.
 */
public final class AllowedTargets {
  private static final int MAX_URL_LENGTH = 2_000;
  private static final Pattern ENTRY =
      Pattern.compile(
          "(https?)://(\\*|(?:\\*\\.)?[a-z0-9_-]+(?:\\.[a-z0-9_-]+)*|\\[[0-9a-f:.]+])(?::([0-9]{1,5}))?/?");

  /** IPv4 addresses that aren't on the Internet. */
  private static final List<Subnet> NOT_PUBLIC =
      Stream.of(
              "0.0.0.0/8",
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.0.0.0/24",
              "192.0.2.0/24",
              "192.168.0.0/16",
              "198.18.0.0/15",
              "198.51.100.0/24",
              "203.0.113.0/24",
              "224.0.0.0/3",
              // In IPv6, tunnels to IPv4 and documentation.
              "2001::/23",
              "2001:db8::/32",
              "2002::/16")
          .map(Subnet::parse)
          .toList();

  private static final Subnet PUBLIC_V6 = Subnet.parse("2000::/3");

  private final String setting;
  private final List<Entry> entries;

  private AllowedTargets(String setting, List<Entry> entries) {
    this.setting = setting;
    this.entries = entries;
  }

  /**
   * @param host a name, an address, {@code *.example.org} for all names below, or {@code *}
   */
  private record Entry(String scheme, String host, int port) {
    boolean isExplicit() {
      return !host.startsWith("*");
    }

    boolean includes(URI url) {
      String itsHost = url.getHost().toLowerCase(Locale.ROOT);
      return scheme.equalsIgnoreCase(url.getScheme())
          && port == AllowedTargets.port(url)
          && (isExplicit() ? host.equals(itsHost) : itsHost.endsWith(host.substring(1)));
    }
  }

  /**
   * @param setting contains the entries; for error messages
   * @throws IllegalArgumentException if an entry isn't valid
   */
  static AllowedTargets of(String setting, List<String> entries) {
    return new AllowedTargets(setting, entries.stream().map(text -> entry(setting, text)).toList());
  }

  private static Entry entry(String setting, String text) {
    Matcher parts = ENTRY.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          setting
              + " takes addresses such as https://ci.example.org, without a path, not '"
              + text
              + "'");
    }
    int port =
        Optional.ofNullable(parts.group(3))
            .map(Integer::parseInt)
            .orElseGet(() -> defaultPort(parts.group(1)));
    return new Entry(parts.group(1), parts.group(2), port);
  }

  /** Returns the port of an {@code http} or {@code https} URL. */
  public static int port(URI url) {
    return url.getPort() >= 0 ? url.getPort() : defaultPort(url.getScheme());
  }

  private static int defaultPort(String scheme) {
    return scheme.equalsIgnoreCase("https") ? 443 : 80;
  }

  /** Returns why nothing may be sent to this URL, or empty if that depends on its address. */
  public Optional<String> refusal(URI url) {
    if (entries.stream().noneMatch(entry -> entry.includes(url))) {
      return Optional.of(refused(url, "isn't allowed"));
    }
    return Subnet.address(url.getHost().replaceAll("[\\[\\]]", ""))
        .flatMap(address -> refusal(url, address));
  }

  /**
   * Returns why no connection for this URL may lead to this address, or empty if it may. The owner
   * of a name decides where it leads, so private addresses need an entry with exactly this name.
   */
  public Optional<String> refusal(URI url, InetAddress address) {
    if (entries.stream().noneMatch(entry -> entry.includes(url))) {
      return refusal(url);
    }
    return names(url) || isPublic(address)
        ? Optional.empty()
        : Optional.of(refused(url, "is in a private network, and no entry names it"));
  }

  /** Returns whether an entry has exactly this URL's host, which may then have any address. */
  boolean names(URI url) {
    return entries.stream().anyMatch(entry -> entry.isExplicit() && entry.includes(url));
  }

  String refused(URI url, String why) {
    String port = url.getPort() >= 0 ? ":" + url.getPort() : "";
    return "%s://%s%s %s; an administrator can add it to %s"
        .formatted(url.getScheme(), url.getHost(), port, why, setting);
  }

  private static boolean isPublic(InetAddress address) {
    boolean reserved = NOT_PUBLIC.stream().anyMatch(subnet -> subnet.contains(address));
    return !reserved && (address.getAddress().length == 4 || PUBLIC_V6.contains(address));
  }

  /** Checks the URL of a program to which nodes send something. */
  public String checkedUrl(String field, String text) {
    // Java takes a lone surrogate in a URL, and fails later when it encodes it.
    if (ChatSyntax.forbiddenCharacter(text).isPresent()) {
      throw invalid(field, "The URL isn't valid.");
    }
    URI url;
    try {
      url = URI.create(text);
    } catch (IllegalArgumentException e) {
      throw invalid(field, "The URL isn't valid.");
    }
    boolean isHttp =
        "https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme());
    if (!isHttp || url.getHost() == null || text.length() > MAX_URL_LENGTH) {
      throw invalid(field, "The URL must look like https://ci.example.org/deploy.");
    }
    if (url.getRawUserInfo() != null || url.getRawFragment() != null) {
      throw invalid(field, "The URL must not contain a password or #.");
    }
    refusal(url)
        .ifPresent(
            why -> {
              throw invalid(field, why + ".");
            });
    return url.toASCIIString();
  }

  private static ProblemException invalid(String field, String detail) {
    return ProblemType.INVALID_ADDRESS.exception(field, detail);
  }
}

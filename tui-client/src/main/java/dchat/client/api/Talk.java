package dchat.client.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The names of conversations in this client: a room's name, or {@code @} and the other person's
 * name, which no room can have.
 */
public final class Talk {
  private static final String SIGN = "@";

  private Talk() {}

  public static String with(String person) {
    return SIGN + person;
  }

  public static boolean isDirect(String talk) {
    return talk.startsWith(SIGN);
  }

  /** Returns the other person of a direct conversation. */
  public static String partner(String talk) {
    return talk.substring(SIGN.length());
  }

  /** Returns the label: {@code #room} or {@code @person}. */
  public static String label(String talk) {
    return isDirect(talk) ? talk : "#" + talk;
  }

  /** Returns the conversation with this label. */
  public static String ofLabel(String label) {
    return label.startsWith("#") ? label.substring(1) : label;
  }

  /** Returns the path of a conversation in the HTTP API. */
  public static String path(String talk) {
    return isDirect(talk) ? "/v1/dms/" + partner(talk) : "/v1/rooms/" + talk;
  }

  /** Returns the path of a message in the HTTP API. */
  public static String path(String talk, String message) {
    return path(talk) + "/messages/" + encoded(message);
  }

  /** Encodes an id or an emoji for a path. An id may contain any visible ASCII character. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}

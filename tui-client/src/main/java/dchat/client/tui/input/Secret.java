package dchat.client.tui.input;

import java.text.Normalizer;

/** A password that is being typed. Never shown, stored or logged, not even by mistake. */
public record Secret(String text) {
  private static final int MOST_CHARS = 1_024;

  public static final Secret EMPTY = new Secret("");

  public Secret typed(String more) {
    return text.length() + more.length() > MOST_CHARS ? this : new Secret(text + more);
  }

  public Secret backspace() {
    return text.isEmpty()
        ? this
        : new Secret(text.substring(0, text.offsetByCodePoints(text.length(), -1)));
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /** Returns what the screen shows instead. */
  public String mask() {
    return "*".repeat(text.codePointCount(0, text.length()));
  }

  /** Returns the password in a form that doesn't depend on the keyboard (RFC 8265). */
  public String password() {
    return Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  @Override
  public String toString() {
    return "Secret";
  }
}

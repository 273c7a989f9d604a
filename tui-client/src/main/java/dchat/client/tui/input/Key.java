package dchat.client.tui.input;

/**
 * A key press.
 *
 * @param text the character of a {@link Name#CHAR}, with control a lower case letter; otherwise
 *     empty
 */
public record Key(Name name, String text, boolean control, boolean alt) {
  /** The known keys. */
  public enum Name {
    CHAR,
    ENTER,
    TAB,
    BACK_TAB,
    BACKSPACE,
    DELETE,
    ESCAPE,
    UP,
    DOWN,
    LEFT,
    RIGHT,
    HOME,
    END,
    PAGE_UP,
    PAGE_DOWN,
    WHEEL_UP,
    WHEEL_DOWN,
    F1,
    F2,
    F3,
    F4,
    F6,
    F7,
    F8
  }

  public static Key of(Name name) {
    return new Key(name, "", false, false);
  }

  public static Key ofChar(String text) {
    return new Key(Name.CHAR, text, false, false);
  }

  public static Key control(char letter) {
    return new Key(Name.CHAR, String.valueOf(letter), true, false);
  }

  public static Key alt(String text) {
    return new Key(Name.CHAR, text, false, true);
  }

  public boolean isPlainChar() {
    return name == Name.CHAR && !control && !alt;
  }
}

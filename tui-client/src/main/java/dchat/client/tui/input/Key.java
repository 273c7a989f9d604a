package dchat.client.tui.input;

import java.util.Optional;

/**
 * A key press.
 *
 * @param text the character of a {@link Name#CHAR}, with control a lower case letter; otherwise
 *     empty
 * @param pointer where the mouse is, for a click and the wheel
 */
public record Key(Name name, String text, boolean control, boolean alt, Optional<Pointer> pointer) {
  /** A cell of the screen, counted from 0. */
  public record Pointer(int column, int row) {}

  public Key(Name name, String text, boolean control, boolean alt) {
    this(name, text, control, alt, Optional.empty());
  }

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
    CLICK,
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

  public static Key mouse(Name name, int column, int row) {
    return new Key(name, "", false, false, Optional.of(new Pointer(column, row)));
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

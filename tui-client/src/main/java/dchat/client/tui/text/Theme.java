package dchat.client.tui.text;

import java.util.Map;
import java.util.Optional;

/** The reader's choice of colours. */
public enum Theme {
  /** Follows the background that the terminal reports. */
  AUTO,
  /** Light letters on a dark background. */
  DARK,
  /** Dark letters on a light background. */
  LIGHT,
  /** No colours. */
  NONE;

  /** Returns the theme that the environment asks for (see no-color.org). */
  public static Theme fromEnvironment() {
    return System.getenv().getOrDefault("NO_COLOR", "").isEmpty() ? AUTO : NONE;
  }

  /**
   * Returns the colours for a terminal. While its background is only a guess, they are its own
   * sixteen, which suffer less from a wrong guess.
   *
   * @param reported the palette for the background that it has reported, if it has
   */
  public Palette palette(Optional<Palette> reported, Map<String, String> environment) {
    boolean has256 =
        reported.isPresent()
            || environment.containsKey("COLORTERM")
            || environment.getOrDefault("TERM", "").contains("256");
    // Some terminals name their colours here: foreground;background.
    boolean seemsLight = environment.getOrDefault("COLORFGBG", "").matches(".*;(7|15)");
    return switch (this) {
      case AUTO -> reported.orElse(seemsLight ? Palette.LIGHT_16 : Palette.DARK_16);
      case DARK -> has256 ? Palette.DARK_256 : Palette.DARK_16;
      case LIGHT -> has256 ? Palette.LIGHT_256 : Palette.LIGHT_16;
      case NONE -> Palette.NONE;
    };
  }
}

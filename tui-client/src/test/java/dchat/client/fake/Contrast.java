package dchat.client.fake;

import static org.assertj.core.api.Assertions.assertThat;

/** The contrast of colours, as WCAG 2 defines it. */
public final class Contrast {
  /** What ordinary text needs. */
  public static final double READABLE = 4.5;

  private Contrast() {}

  public static double between(int rgb, int otherRgb) {
    double one = luminance(rgb) + 0.05;
    double other = luminance(otherRgb) + 0.05;
    return Math.max(one / other, other / one);
  }

  /** Returns xterm's value of a colour, which all terminals share from number 16 on. */
  public static int rgb(int number) {
    assertThat(number).isGreaterThanOrEqualTo(16);
    if (number >= 232) {
      return (8 + 10 * (number - 232)) * 0x010101;
    }
    int[] levels = {0, 95, 135, 175, 215, 255};
    int cube = number - 16;
    return levels[cube / 36] << 16 | levels[cube / 6 % 6] << 8 | levels[cube % 6];
  }

  private static double luminance(int rgb) {
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
  }

  private static double linear(int channel) {
    double share = (channel & 0xFF) / 255.0;
    return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
  }
}

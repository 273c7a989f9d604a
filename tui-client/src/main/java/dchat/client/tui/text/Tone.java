package dchat.client.tui.text;

/**
 * The meaning of a piece of the screen. {@link Palette} decides how it looks. Words or marks always
 * show the same information, too.
 */
public enum Tone {
  NORMAL('.'),
  QUIET('q'),
  PENDING('p'),
  GOOD('g'),
  WARNING('w'),
  ERROR('e'),
  NOTICE('n'),
  MENTION('m'),
  MATCH('f'),
  HEADING('h'),
  SELECTED('s'),
  OWN('o'),
  CODE('c'),
  QR('Q'),
  BORDER('-'),
  /** The border of the pane that has the keyboard. */
  FOCUS('+'),
  BAR('b'),
  BAR_WARNING('W'),
  BAR_ERROR('E'),
  NICK_0('0'),
  NICK_1('1'),
  NICK_2('2'),
  NICK_3('3'),
  NICK_4('4'),
  NICK_5('5');

  private static final Tone[] NICKS = {NICK_0, NICK_1, NICK_2, NICK_3, NICK_4, NICK_5};

  private final char letter;

  Tone(char letter) {
    this.letter = letter;
  }

  /** Returns the tone's letter, for tests that compare whole screens. */
  public char letter() {
    return letter;
  }

  /** Returns the tone in which {@code user} is always written. */
  public static Tone of(String user) {
    return NICKS[Math.floorMod(user.hashCode(), NICKS.length)];
  }
}

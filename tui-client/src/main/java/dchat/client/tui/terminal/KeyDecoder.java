package dchat.client.tui.terminal;

import dchat.client.text.Formats;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Palette;
import dchat.client.unicode.Sanitizer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decodes the bytes of a terminal into key presses and pastes, however they are split. Unknown
 * sequences are dropped completely, so that no part of them ends up in the text.
 */
final class KeyDecoder {
  private static final int ESC = 0x1B;
  private static final int LONGEST_PASTE_BYTES = 1 << 20;
  private static final int LONGEST_SEQUENCE_BYTES = 64;
  private static final int PASTE_BEGINS = 200;
  private static final int WHEEL_UP = 64;
  private static final int WHEEL_DOWN = 65;
  private static final int DOUBLE_CLICK_MILLIS = 400;
  private static final int CONTROL_C = 3;

  /** Shift, alt and control don't change the meaning of mouse events. */
  private static final int MOUSE_MODIFIERS = 4 | 8 | 16;

  private static final byte[] PASTE_ENDS = {ESC, '[', '2', '0', '1', '~'};

  private final List<Msg> messages = new ArrayList<>();
  private final ByteArrayOutputStream pasted = new ByteArrayOutputStream();
  private final StringBuilder typed = new StringBuilder();
  private final Background background = new Background();
  private byte[] rest = {};

  /** Whether an ESC or ESC [ has just passed for a key. It may have begun an answer. */
  private boolean followsEscape;

  private boolean pasting;
  private boolean hasLostLetters;
  private boolean wantsMouse;
  private Key.Pointer pressedAt = new Key.Pointer(0, 0);
  private Instant doubleClickUntil = Instant.MIN;
  private final InstantSource clock;

  KeyDecoder(InstantSource clock) {
    this.clock = clock;
  }

  /** Decodes bytes, together with earlier ones that were incomplete. */
  List<Msg> feed(byte[] bytes, int length) {
    // Only ^C replaces a lost end marker. A timeout would post the rest of a stalled paste.
    if (pasting && length == 1 && bytes[0] == CONTROL_C) {
      rest = PASTE_ENDS;
    }
    byte[] all = new byte[rest.length + length];
    System.arraycopy(rest, 0, all, 0, rest.length);
    System.arraycopy(bytes, 0, all, rest.length, length);
    return decode(all, false);
  }

  /** Returns whether bytes are waiting for more. */
  boolean isIncomplete() {
    return rest.length > 0;
  }

  /**
   * Returns whether the reader has dragged, double-clicked, or used another button than the left,
   * since the last call.
   */
  boolean wantsMouse() {
    boolean was = wantsMouse;
    wantsMouse = false;
    return was;
  }

  /** Returns the palette for the background, once the terminal has reported that. */
  Optional<Palette> palette() {
    return background.palette();
  }

  /** Returns the terminal's reports since the last call. */
  List<Background.Report> reports() {
    return background.reports();
  }

  /** Decodes the waiting bytes as complete, because no more have arrived for a while. */
  List<Msg> flush() {
    return decode(rest, true);
  }

  private List<Msg> decode(byte[] bytes, boolean complete) {
    messages.clear();
    int at = 0;
    while (at < bytes.length) {
      int used = pasting ? paste(bytes, at) : key(bytes, at, complete);
      if (used == 0) {
        break;
      }
      at += used;
      followsEscape = complete && (bytes[at - 1] == ESC || used == 2 && bytes[at - 1] == '[');
    }
    endOfText();
    rest = Arrays.copyOfRange(bytes, at, bytes.length);
    return List.copyOf(messages);
  }

  /**
   * Takes the bytes of a paste. Returns their number, or 0 if they may be the beginning of its end.
   */
  private int paste(byte[] bytes, int at) {
    int matching = 0;
    while (matching < PASTE_ENDS.length
        && at + matching < bytes.length
        && bytes[at + matching] == PASTE_ENDS[matching]) {
      matching++;
    }
    if (matching == PASTE_ENDS.length) {
      pasting = false;
      endOfPaste();
      pasted.reset();
      return matching;
    }
    if (matching > 0 && at + matching == bytes.length) {
      return 0;
    }
    if (pasted.size() <= LONGEST_PASTE_BYTES) {
      pasted.write(bytes[at]);
    }
    return 1;
  }

  private void endOfPaste() {
    if (pasted.size() > LONGEST_PASTE_BYTES) {
      messages.add(new Msg.Told("can't paste more than 1 MiB; /upload sends a file", true));
      return;
    }
    String text = pasted.toString(StandardCharsets.UTF_8);
    messages.add(new Msg.Pasted(Sanitizer.sendable(text)));
    // The paste may contain replacement characters already.
    int invalid =
        count(text, "\ufffd")
            - count(pasted.toString(StandardCharsets.ISO_8859_1), "\u00ef\u00bf\u00bd");
    if (invalid > 0) {
      String count = Formats.count(invalid, "character", "characters");
      messages.add(new Msg.Told("the paste wasn't valid UTF-8: \ufffd replaces " + count, true));
    }
  }

  private static int count(String text, String part) {
    return (text.length() - text.replace(part, "").length()) / part.length();
  }

  /** Takes one key. Returns the number of its bytes, or 0 if more are needed. */
  private int key(byte[] bytes, int at, boolean complete) {
    int first = bytes[at] & 0xFF;
    if (first == ESC || followsEscape) {
      OptionalInt answer = background.take(bytes, at, complete);
      if (answer.isPresent()) {
        return answer.getAsInt();
      }
    }
    if (first == ESC) {
      return escape(bytes, at, complete);
    }
    if (first >= 0x80) {
      return character(bytes, at, complete, false);
    }
    endOfText();
    if (first == '\r' && hasLostLetters) {
      hasLostLetters = false;
      messages.add(Msg.Told.notUtf8("check your text, and press Enter again"));
    } else {
      hasLostLetters &= first != CONTROL_C;
      plain(first, false);
    }
    return 1;
  }

  private void plain(int b, boolean alt) {
    switch (b) {
      case '\r' -> press(Key.Name.ENTER, false, alt);
      // Control and J: a line break in every terminal.
      case '\n' -> press(Key.Name.ENTER, false, true);
      case '\t' -> press(Key.Name.TAB, false, alt);
      case 0x1F -> messages.add(new Msg.Pressed(Key.control('_')));
      case 0x7F, 0x08 -> press(Key.Name.BACKSPACE, false, alt);
      default -> {
        if (b >= ' ') {
          messages.add(
              new Msg.Pressed(new Key(Key.Name.CHAR, String.valueOf((char) b), false, alt)));
        } else if (b >= 1 && b <= 26) {
          String letter = String.valueOf((char) ('a' + b - 1));
          messages.add(new Msg.Pressed(new Key(Key.Name.CHAR, letter, true, alt)));
        }
      }
    }
  }

  /** Takes a character of several bytes. Characters that follow each other become one key press. */
  private int character(byte[] bytes, int at, boolean complete, boolean alt) {
    int first = bytes[at] & 0xFF;
    int length = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : first >= 0xC2 ? 2 : 1;
    int there = 1;
    while (there < length && at + there < bytes.length && (bytes[at + there] & 0xC0) == 0x80) {
      there++;
    }
    if (there < length && at + there == bytes.length && !complete) {
      return 0;
    }
    if (there == length && length > 1) {
      String text = new String(bytes, at, length, StandardCharsets.UTF_8);
      if (alt) {
        messages.add(new Msg.Pressed(Key.alt(text)));
      } else {
        typed.append(text);
      }
    } else if (!hasLostLetters) {
      hasLostLetters = true;
      messages.add(Msg.Told.notUtf8("some letters are left out"));
    }
    return there;
  }

  private void endOfText() {
    if (!typed.isEmpty()) {
      messages.add(new Msg.Pressed(Key.ofChar(typed.toString())));
      typed.setLength(0);
    }
  }

  private int escape(byte[] bytes, int at, boolean complete) {
    endOfText();
    if (at + 1 == bytes.length) {
      if (complete) {
        press(Key.Name.ESCAPE, false, false);
      }
      return complete ? 1 : 0;
    }
    int second = bytes[at + 1] & 0xFF;
    if (second == '[') {
      return controlSequence(bytes, at, complete);
    }
    if (second == 'O') {
      return keypad(bytes, at, complete);
    }
    if (second == ESC) {
      press(Key.Name.ESCAPE, false, false);
      return 1;
    }
    if (second >= 0x80) {
      int used = character(bytes, at + 1, complete, true);
      return used == 0 ? 0 : used + 1;
    }
    plain(second, true);
    return 2;
  }

  private int keypad(byte[] bytes, int at, boolean complete) {
    if (at + 2 == bytes.length) {
      if (complete) {
        messages.add(new Msg.Pressed(Key.alt("O")));
      }
      return complete ? 2 : 0;
    }
    int third = bytes[at + 2];
    if (third == 'M') {
      press(Key.Name.ENTER, false, false);
    } else if (third == 'R') {
      // Not in byLetter: after ESC [, this letter reports the position of the cursor.
      press(Key.Name.F3, false, false);
    } else {
      byLetter(third).ifPresent(name -> press(name, false, false));
    }
    return 3;
  }

  private int controlSequence(byte[] bytes, int at, boolean complete) {
    int end = at + 2;
    // Function keys on the Linux console: ESC [ [ and a letter.
    if (end < bytes.length && bytes[end] == '[') {
      end++;
    }
    while (end < bytes.length && bytes[end] >= 0x20 && bytes[end] < 0x40) {
      end++;
    }
    if (end == bytes.length) {
      boolean giveUp = complete || end - at > LONGEST_SEQUENCE_BYTES;
      if (complete && end == at + 2) {
        messages.add(new Msg.Pressed(Key.alt("[")));
      }
      return giveUp ? end - at : 0;
    }
    String parameters = new String(bytes, at + 2, end - at - 2, StandardCharsets.US_ASCII);
    sequence(parameters, bytes[end]);
    return end + 1 - at;
  }

  private void sequence(String parameters, int last) {
    int first = number(parameters, 0).orElse(0);
    int modifiers = number(parameters, 1).orElse(1) - 1;
    boolean alt = (modifiers & 2) != 0;
    boolean control = (modifiers & 4) != 0;
    if (parameters.equals("[")) {
      if (last == 'A') {
        press(Key.Name.F1, false, false);
      } else if (last == 'B') {
        press(Key.Name.F2, false, false);
      } else if (last == 'C') {
        press(Key.Name.F3, false, false);
      } else if (last == 'D') {
        press(Key.Name.F4, false, false);
      }
    } else if (parameters.isEmpty() && (last == 'I' || last == 'O')) {
      messages.add(new Msg.Focused(last == 'I'));
    } else if (parameters.startsWith("<")) {
      mouse(parameters.substring(1), last == 'M');
    } else if (last == '~' && first == PASTE_BEGINS) {
      pasting = true;
    } else if (last == '~' && parameters.matches("27;\\d+;13")) {
      press(Key.Name.ENTER, false, alt || modifiers == 1);
    } else if (last == '~') {
      byNumber(first).ifPresent(name -> press(name, control, alt));
    } else if (last == 'u' && first == '\r') {
      press(Key.Name.ENTER, false, alt || modifiers == 1);
    } else {
      byLetter(last).ifPresent(name -> press(name, control, alt));
    }
  }

  private void mouse(String parameters, boolean pressed) {
    int button = number(parameters, 0).orElse(0) & ~MOUSE_MODIFIERS;
    int column = number(parameters, 1).orElse(1) - 1;
    int row = number(parameters, 2).orElse(1) - 1;
    if (button == WHEEL_UP || button == WHEEL_DOWN) {
      Key.Name name = button == WHEEL_UP ? Key.Name.WHEEL_UP : Key.Name.WHEEL_DOWN;
      messages.add(new Msg.Pressed(Key.mouse(name, column, row)));
    } else if (pressed) {
      doubleClickUntil = row == pressedAt.row() ? doubleClickUntil : Instant.MIN;
      pressedAt = new Key.Pointer(column, row);
    } else if (button == 0
        && row == pressedAt.row()
        && Math.abs(column - pressedAt.column()) <= 1
        && clock.instant().isAfter(doubleClickUntil)) {
      doubleClickUntil = clock.instant().plusMillis(DOUBLE_CLICK_MILLIS);
      messages.add(new Msg.Pressed(Key.mouse(Key.Name.CLICK, column, row)));
    } else {
      // Touchpads report sideways scrolling as higher buttons.
      wantsMouse |= button < WHEEL_UP;
    }
  }

  private static Optional<Integer> number(String parameters, int i) {
    String[] parts = parameters.split(";", -1);
    return i < parts.length && parts[i].matches("\\d{1,4}")
        ? Optional.of(Integer.parseInt(parts[i]))
        : Optional.empty();
  }

  private static Optional<Key.Name> byNumber(int number) {
    return switch (number) {
      case 1, 7 -> Optional.of(Key.Name.HOME);
      case 3 -> Optional.of(Key.Name.DELETE);
      case 4, 8 -> Optional.of(Key.Name.END);
      case 5 -> Optional.of(Key.Name.PAGE_UP);
      case 6 -> Optional.of(Key.Name.PAGE_DOWN);
      case 11 -> Optional.of(Key.Name.F1);
      case 12 -> Optional.of(Key.Name.F2);
      case 13 -> Optional.of(Key.Name.F3);
      case 14 -> Optional.of(Key.Name.F4);
      case 17 -> Optional.of(Key.Name.F6);
      case 18 -> Optional.of(Key.Name.F7);
      case 19 -> Optional.of(Key.Name.F8);
      default -> Optional.empty();
    };
  }

  private static Optional<Key.Name> byLetter(int letter) {
    return switch (letter) {
      case 'A' -> Optional.of(Key.Name.UP);
      case 'B' -> Optional.of(Key.Name.DOWN);
      case 'C' -> Optional.of(Key.Name.RIGHT);
      case 'D' -> Optional.of(Key.Name.LEFT);
      case 'H' -> Optional.of(Key.Name.HOME);
      case 'F' -> Optional.of(Key.Name.END);
      case 'P' -> Optional.of(Key.Name.F1);

      case 'Q' -> Optional.of(Key.Name.F2);
      case 'S' -> Optional.of(Key.Name.F4);
      case 'Z' -> Optional.of(Key.Name.BACK_TAB);
      default -> Optional.empty();
    };
  }

  private void press(Key.Name name, boolean control, boolean alt) {
    messages.add(new Msg.Pressed(new Key(name, "", control, alt)));
  }
}

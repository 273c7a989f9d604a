package dchat.client.tui.input;

import dchat.client.text.CodeDetection;
import dchat.client.text.Languages;
import dchat.client.tui.text.LongText;
import dchat.client.unicode.Sanitizer;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Adds and removes the backticks around a code block in the input. */
public final class Fences {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?s)(?<fence>`{3,16})(?=[\\w+#-]*\n)"
              + ("(?<language>" + Languages.PATTERN + "|)\n?+")
              + "(?<code>.*?)\n\\k<fence>\n?");

  private Fences() {}

  /** Removes the fences at the cursor, fences the lines just pasted, or opens an empty block. */
  public static Editor toggle(Editor input) {
    if (isAtBlock(input)) {
      return remove(input);
    }
    if (!isAfterLines(input)) {
      return input.with(ownLine(input.before()) + "```\n", "\n```\n" + input.after());
    }
    // A single slash was the escape of a paste that looks like a command.
    String before = beforePaste(input).replaceFirst("^/$", "");
    return input.with(ownLine(before) + fenced("", input.lastPaste()), input.after());
  }

  /** Returns whether the cursor follows a paste of several lines that could become a block. */
  public static boolean isAfterLines(Editor input) {
    return input.lastPaste().strip().contains("\n")
        && input.before().endsWith(input.lastPaste())
        // A fence before /dm would post a private message in the room.
        && !(beforePaste(input).isBlank() && Slash.command(input.text()).isPresent());
  }

  private static String beforePaste(Editor input) {
    return input.before().substring(0, input.before().length() - input.lastPaste().length());
  }

  /** Returns whether the cursor is inside a block or directly after it. */
  public static boolean isAtBlock(Editor input) {
    return block(input).isPresent();
  }

  /** Removes the fences at the cursor, and keeps the code. */
  public static Editor remove(Editor input) {
    String text = input.text();
    return block(input)
        .map(
            b ->
                input.with(text.substring(0, b.start()) + b.group("code"), text.substring(b.end())))
        .orElse(input);
  }

  /** Returns the input with a paste in a block, or empty if the paste needs no new fences. */
  public static Optional<Editor> paste(Editor input, String pasted) {
    String code = Sanitizer.sendable(pasted);
    String before = input.before();
    int at = before.length();
    Optional<MatchResult> around =
        block(input).filter(b -> b.start("code") <= at && at <= b.end("code"));
    if (around.isPresent() && code.contains(around.get().group("fence"))) {
      MatchResult old = around.get();
      String all =
          new StringBuilder(old.group("code")).insert(at - old.start("code"), code).toString();
      String head = before.substring(0, old.start()) + fenced(old.group("language"), all);
      return Optional.of(input.paste(code).with(head, input.text().substring(old.end())));
    }
    boolean isInCode = around.isPresent() || before.replaceAll("(?s)(`++).+?\\1", "").contains("`");
    // A fence before /dm would post a private message in the room.
    return CodeDetection.language(code)
        .filter(
            any ->
                !isInCode
                    && Slash.command(before + code).or(() -> Slash.command(input.text())).isEmpty())
        .map(
            language ->
                input.paste(code).with(ownLine(before) + fenced(language, code), input.after()))
        .filter(result -> !LongText.isTooLong(result.text()));
  }

  /** Makes a paste a file, and the input its message. */
  public static LongText pasteAsFile(Editor input, String pasted) {
    String before = input.with(input.before(), "").message();
    return LongText.pasted(before, pasted, input.with("", input.after()).withEmoji());
  }

  private static String fenced(String language, String code) {
    String fence = "```";
    while (code.contains(fence)) {
      fence += "`";
    }
    return fence + language + "\n" + code + "\n" + fence + "\n";
  }

  private static String ownLine(String before) {
    return before.isEmpty() || before.endsWith("\n") ? before : before + "\n";
  }

  private static Optional<MatchResult> block(Editor input) {
    int at = input.before().length();
    return BLOCK
        .matcher(input.text())
        .results()
        .filter(b -> b.start() < at && at <= b.end())
        .findFirst();
  }
}

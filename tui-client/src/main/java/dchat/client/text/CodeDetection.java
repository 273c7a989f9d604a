package dchat.client.text;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Tells pasted code from prose, by the rules of the browser client's {@code code-detection.js}. */
public final class CodeDetection {
  private static final Predicate<String> TRACE =
      anyOf(
          "^\\s+(?:at \\D.*(?:\\.\\w+:(?:line )?\\d+|:\\d+:\\d+)|File \".*\", line"
              + " \\d|/\\S+\\.go:\\d)");
  private static final Predicate<String> TRACE_HEADING =
      anyOf("(?:Exception|Error)\\b|^(?:Traceback|panic)");
  private static final Predicate<String> COMMENT = anyOf("^\\s*(?://|/\\*|#(?: |$)|-- )|^\\s+\\*");
  private static final Predicate<String> LIST_OR_URL =
      anyOf("^\\s*(?:[-*>•]|\\d+[.)]) (?![\\w-]+:)|^[-*>]|^https?:");
  private static final Predicate<String> PROSE =
      anyOf(
          "^(?:[-*>•] (?![a-z_]+:(?: |$))|\\d+[.)] |\\||https?:|@[a-z][\\w.-]*[,:]? )",
          "^(?:[\\p{L}'’]+[,.:]? ){3}|^\\p{Lu}\\p{Ll}+[ ,]");
  private static final Predicate<String> CODE =
      anyOf(
          // Brackets, statements, assignments and calls
          "(?:[{\\[]|[\\w ]\\(|; })$|^\\s*[}\\])]+[,;]?$|(?:=|\\w\\().*;$|^\\s+[\\w-]+:? \\S+;$",
          "^\\s*(?:(?:const|let|var|val|export) )?[\\w.$\\[\\]-]+"
              + "(?:=\\S| [:+]?= (?:\\S+$|.*[(\\[\"']))",
          "^\\s*(?:await |return )?[\\w.$:]+\\(.*\\),?$|^\\s+return\\b",
          // JSON, XML and YAML
          "^\\s*\"[^\"]+\": ?[\\d\"{\\[tfn]|^\\s*<[/!?]?[a-zA-Z][\\w-]*(?:[ />].*)?>$",
          "^ +(?:- )?[a-z][\\w./-]*:(?: \\S+| [\"'\\[{].*)?$",
          // Python, and imports
          "^\\s*(?:(?:async )?def \\w+\\(|class [A-Z]\\S*:$|(?:else|try):$)",
          "^\\s*(?:if|elif|for|while|with) .*[(=<>.].*:$",
          "^(?:import|package|using) (?:[\\w.]+|.*[;'\"])$|^from [\\w.]+ import |^#include ",
          // SQL and Dockerfiles
          "^\\s*(?:SELECT|FROM|WHERE|(?:LEFT )?JOIN|(?:GROUP|ORDER) BY|INSERT INTO) .*[a-z*]",
          "^\\s*(?:(?:CREATE|ALTER) TABLE|RUN|COPY) .*[a-z*]|^\\s+[a-z_]+ +[A-Z]{3,}.*,$",
          // Shells
          "^#!/|^\\$ [a-z.]| \\\\$|; (?:then|do)$|^\\s*(?:fi|esac)$|^\\s+--?[a-z]",
          "^(?:sudo|git|kubectl|docker|curl|npm|mvn|\\./\\S+) (?:\\S+ ){0,3}--?[a-z]");

  private CodeDetection() {}

  /** Returns the language of code, which is blank if unknown. Returns empty for prose. */
  public static Optional<String> language(String text) {
    List<String> all = text.lines().filter(line -> !line.isBlank()).toList();
    if (all.size() > 1 && Pasted.diff(all, 0) == all.size()) {
      return Optional.of("diff");
    }
    if (all.size() < 2 || all.stream().anyMatch(line -> line.strip().startsWith("```"))) {
      return Optional.empty();
    }
    List<String> lines = all.stream().filter(COMMENT.negate()).map(CodeDetection::ends).toList();
    List<String> others = lines.stream().filter(LIST_OR_URL.or(CODE.negate())).toList();
    if (lines.stream().anyMatch(TRACE) && others.stream().filter(PROSE).allMatch(TRACE_HEADING)) {
      return Optional.of("");
    }
    boolean hasEnoughCode = lines.size() - others.size() >= Math.max(2, lines.size() * 0.4);
    return hasEnoughCode && others.stream().noneMatch(PROSE)
        ? Optional.of(text.matches("(?s)[\\s\\[]*\\{\\s*\".*") ? "json" : "")
        : Optional.empty();
  }

  /** Drops the middle of a long line, to keep the patterns fast. */
  private static String ends(String line) {
    return line.replaceFirst("(?s)^(.{100}).+(.{100})$", "$1$2").stripTrailing();
  }

  private static Predicate<String> anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns)).asPredicate();
  }
}

package dchat.client.tui.text;

import dchat.client.text.KnownNames;
import dchat.client.text.Pasted;
import dchat.client.text.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of a message, or a block of code or output.
 *
 * @param sign what makes it a quote or an item, as it was typed
 * @param depth how deep an item is in its list, from 0
 */
public record Paragraph(Kind kind, String sign, int depth, List<Piece> pieces) {
  /** What the line is. */
  public enum Kind {
    PLAIN,
    QUOTE,
    ITEM,
    /** Code between lines of backticks. */
    BLOCK,
    /** A pasted diff or log, or columns. */
    OUTPUT,
    TABLE
  }

  private static final Pattern ITEM =
      Pattern.compile("([ \t]*)(?:[-*•]|\\d{1,9}\\.)[ \t]+(?![ \t]*[-*] )");

  /** One hash begins a script's comment, and two more at the end make a banner. */
  private static final Pattern HEADING = Pattern.compile("#{2,6} +");

  private static final Pattern HUNK = Pattern.compile("(?m)^@@ -\\d");

  private static final int DEEPEST = 5;

  /** Splits a text, which must have passed {@link Sanitizer}. */
  public static List<Paragraph> in(String text, KnownNames known) {
    List<Paragraph> all = new ArrayList<>();
    List<Token> line = new ArrayList<>();
    List<Token> tokens = Token.in(text, known);
    // There, a space marks a line as unchanged.
    boolean isDiff = HUNK.matcher(text).find();
    for (Token token : tokens) {
      switch (token.kind()) {
        case BLOCK, OUTPUT, TABLE -> {
          String indent =
              !isDiff && line.size() == 1 && line.getFirst().typed().matches(" +")
                  ? line.getFirst().text()
                  : "";
          if (!line.isEmpty() && indent.isEmpty()) {
            all.add(of(line));
          }
          line.clear();
          all.add(block(token, indent, known));
        }
        case WORDS -> {
          String[] parts = token.text().split("\n", -1);
          for (int i = 0; i < parts.length; i++) {
            if (i > 0) {
              all.add(of(line));
              line.clear();
            }
            if (!parts[i].isEmpty()) {
              line.add(new Token(Token.Kind.WORDS, parts[i], "", ""));
            }
          }
        }
        default -> line.add(token);
      }
    }
    if (!line.isEmpty() || tokens.isEmpty() || !tokens.getLast().isBlock()) {
      all.add(of(line));
    }
    return withLists(all);
  }

  /** Returns the pieces of all lines. */
  public static List<Piece> pieces(String text, KnownNames known) {
    return in(text, known).stream().flatMap(line -> line.pieces.stream()).toList();
  }

  /**
   * Returns what may be a mention in a text that no node has seen yet, in lower case: {@code @ann},
   * or {@code ann} for a name at the beginning.
   */
  public static List<String> names(String text) {
    return pieces(text, KnownNames.ANYBODY).stream()
        .filter(piece -> piece.kind() == Piece.Kind.MENTION)
        .map(piece -> piece.text().toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Returns the text of a block or of pasted output, without fences and their indentation. */
  public String code() {
    String code =
        pieces.stream()
            .filter(piece -> piece.kind() != Piece.Kind.SIGN)
            .map(Piece::text)
            .collect(Collectors.joining());
    int indent = kind == Kind.BLOCK ? pieces.getFirst().text().indexOf('`') : 0;
    if (indent == 0) {
      return code;
    }
    List<String> lines = List.of(code.replaceFirst("\n ++\\z", "").split("\n", -1));
    String spaces = " ".repeat(indent);
    int common =
        lines.stream().allMatch(one -> one.isBlank() || one.startsWith(spaces)) ? indent : 0;
    return lines.stream()
        .map(one -> one.substring(Math.min(common, one.length())))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the language of a block or of pasted output in lower case, or an empty string. */
  public String language() {
    if (kind == Kind.OUTPUT && Pasted.diff(code().lines().toList(), 0) > 0) {
      return "diff";
    }
    String fence = kind == Kind.BLOCK ? pieces.getFirst().text() : "";
    return fence.replace("`", "").strip().toLowerCase(Locale.ROOT);
  }

  /** Returns the pieces of pasted output, line by line. */
  public List<List<Piece>> lines() {
    List<List<Piece>> lines = new ArrayList<>(List.of(new ArrayList<>()));
    for (Piece piece : pieces) {
      String[] parts = piece.text().split("\n", -1);
      for (int i = 0; i < parts.length; i++) {
        if (i > 0) {
          lines.add(new ArrayList<>());
        }
        lines.getLast().add(new Piece(piece.kind(), parts[i], piece.looks(), piece.target()));
      }
    }
    return lines;
  }

  /** Returns the pieces of a table by row and cell, the heading first. */
  public List<List<List<Piece>>> cells(KnownNames known) {
    List<String> rows = new ArrayList<>(List.of(code().split("\n")));
    // The dashes below the heading.
    rows.remove(1);
    return rows.stream()
        .map(String::strip)
        .map(row -> Stream.of(row.substring(1, row.length() - 1).split("(?<!\\\\)\\|", -1)))
        .map(row -> row.map(cell -> cell(cell, known)).toList())
        .toList();
  }

  private static List<Piece> cell(String typed, KnownNames known) {
    String text = typed.strip().replace("\\|", "|").replace('\t', ' ');
    return Emphasis.in(Token.inProse(text, known, false));
  }

  private static Paragraph block(Token token, String indent, KnownNames known) {
    if (token.kind() == Token.Kind.BLOCK) {
      var whole = new Token(token.kind(), token.text(), indent + token.before(), token.after());
      return new Paragraph(Kind.BLOCK, "", 0, Piece.of(whole, Set.of()));
    }
    List<Piece> pieces =
        Token.inOutput(token.text(), known).stream()
            .flatMap(inner -> Piece.of(inner, Set.of()).stream())
            .toList();
    return new Paragraph(
        token.kind() == Token.Kind.TABLE ? Kind.TABLE : Kind.OUTPUT, "", 0, pieces);
  }

  private static Paragraph of(List<Token> line) {
    boolean words = !line.isEmpty() && line.getFirst().kind() == Token.Kind.WORDS;
    String first = words ? line.getFirst().text() : "";
    boolean whole = line.size() == 1;
    Matcher item = ITEM.matcher(first);
    Matcher hashes = HEADING.matcher(first);
    Kind kind = Kind.PLAIN;
    String sign = "";
    if (first.startsWith("> ") || first.equals(">") && whole) {
      kind = Kind.QUOTE;
      sign = first.substring(0, Math.min(2, first.length()));
    } else if (item.lookingAt() && !(whole && item.end() == first.length())) {
      kind = Kind.ITEM;
      sign = item.group();
    } else if (hashes.lookingAt()
        && !(whole && hashes.end() == first.length())
        && !line.getLast().text().endsWith("##")) {
      sign = hashes.group();
    }
    List<Token> rest = new ArrayList<>(line);
    if (!sign.isEmpty()) {
      rest.set(0, new Token(Token.Kind.WORDS, first.substring(sign.length()), "", ""));
    }
    return kind == Kind.PLAIN && !sign.isEmpty()
        ? heading(sign, rest)
        : new Paragraph(kind, sign, 0, Emphasis.in(rest));
  }

  private static Paragraph heading(String hashes, List<Token> words) {
    List<Piece> pieces = new ArrayList<>(List.of(new Piece(Piece.Kind.SIGN, hashes, Set.of())));
    Emphasis.in(words).forEach(piece -> pieces.add(piece.within(Set.of(Look.BOLD))));
    return new Paragraph(Kind.PLAIN, "", 0, pieces);
  }

  /** Finds the depth of all items, and makes plain lines of those that stand alone. */
  private static List<Paragraph> withLists(List<Paragraph> all) {
    // Beside a plus, a dash is a minus.
    if (all.stream().anyMatch(Paragraph::beginsWithPlus)) {
      all.replaceAll(line -> line.sign.startsWith("-") ? line.plain() : line);
    }
    Deque<Integer> indents = new ArrayDeque<>();
    int items = 0;
    int last = 0;
    for (int i = 0; i <= all.size(); i++) {
      if (i == all.size() || all.get(i).endsList()) {
        if (items == 1 && !all.get(last).sign.contains("•")) {
          all.set(last, all.get(last).plain());
        }
        items = 0;
        indents.clear();
      } else if (all.get(i).kind == Kind.ITEM) {
        Paragraph item = all.get(i);
        int indent = item.indent();
        while (!indents.isEmpty() && indent < indents.peek()) {
          indents.pop();
        }
        if (indents.isEmpty() || indent != indents.peek()) {
          indents.push(indent);
        }
        int depth = Math.min(indents.size() - 1, DEEPEST);
        all.set(i, new Paragraph(Kind.ITEM, item.sign, depth, item.pieces));
        items++;
        last = i;
      }
    }
    return all;
  }

  /** Returns whether this is neither an item nor something that belongs to one. */
  private boolean endsList() {
    return kind == Kind.QUOTE
        || kind == Kind.PLAIN
            && !pieces.isEmpty()
            && !pieces.getFirst().text().matches("(?s)[ \t]{2}.*");
  }

  private boolean beginsWithPlus() {
    return kind == Kind.PLAIN
        && !pieces.isEmpty()
        && pieces.getFirst().text().matches("\\+[ \t].*");
  }

  private int indent() {
    return sign.replaceAll("[^ \t].*", "").replace("\t", "    ").length();
  }

  private Paragraph plain() {
    List<Piece> whole = new ArrayList<>(pieces);
    whole.addFirst(new Piece(Piece.Kind.WORDS, sign, Set.of()));
    return new Paragraph(Kind.PLAIN, "", 0, whole);
  }
}

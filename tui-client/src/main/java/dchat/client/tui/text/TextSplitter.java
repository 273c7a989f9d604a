package dchat.client.tui.text;

import dchat.client.unicode.Grapheme;
import java.util.ArrayList;
import java.util.List;

/** Splits a long text into messages, between lines if possible. */
public final class TextSplitter {
  /** A repeated import must split at the same places, so this is the default of version 0.8.0. */
  public static final int LONGEST_MESSAGE = 4_096;

  private TextSplitter() {}

  public static List<String> of(String text) {
    List<String> portions = new ArrayList<>();
    StringBuilder portion = new StringBuilder();
    for (String line : text.split("\n", -1)) {
      for (String piece : pieces(line)) {
        if (portion.length() + 1 + piece.length() > LONGEST_MESSAGE) {
          close(portions, portion);
        }
        portion.append(portion.isEmpty() ? "" : "\n").append(piece);
      }
    }
    close(portions, portion);
    return portions;
  }

  private static void close(List<String> portions, StringBuilder portion) {
    if (!portion.toString().isBlank()) {
      portions.add(portion.toString());
    }
    portion.setLength(0);
  }

  /** Splits a single long line between clusters. */
  private static List<String> pieces(String line) {
    if (line.length() <= LONGEST_MESSAGE) {
      return List.of(line);
    }
    List<String> pieces = new ArrayList<>();
    StringBuilder piece = new StringBuilder();
    for (Grapheme cluster : Grapheme.split(line)) {
      if (piece.length() + cluster.text().length() > LONGEST_MESSAGE) {
        pieces.add(piece.toString());
        piece.setLength(0);
      }
      piece.append(cluster.text());
    }
    pieces.add(piece.toString());
    return pieces;
  }
}

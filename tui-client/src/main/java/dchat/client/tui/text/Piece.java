package dchat.client.tui.text;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dchat.client.text.KnownNames;
import dchat.client.text.Links;
import dchat.client.text.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A piece of a line of a message.
 *
 * @param looks how it is emphasised
 * @param target the URL of a link as it was typed; otherwise empty
 */
public record Piece(Kind kind, String text, Set<Look> looks, String target) {
  /** What the piece is. */
  public enum Kind {
    WORDS,
    /** It formats what is beside it, such as two stars. */
    SIGN,
    CODE,
    LINK,
    ROOM,
    MENTION
  }

  Piece(Kind kind, String text, Set<Look> looks) {
    this(kind, text, looks, "");
  }

  /** Returns where a link leads, if that is a valid URL. */
  public Optional<String> url() {
    return kind == Kind.LINK ? Links.url(target) : Optional.empty();
  }

  /** Returns the pieces of a link's text. A URL in it stays as it was typed, and is no link. */
  public List<Piece> label() {
    return Emphasis.in(Token.inProse(text, KnownNames.NOTHING, false)).stream()
        .map(
            piece ->
                piece.kind == Kind.LINK ? new Piece(Kind.WORDS, piece.text, piece.looks) : piece)
        .toList();
  }

  /** Returns this piece with the looks of what surrounds it. */
  public Piece within(Set<Look> outer) {
    Set<Look> all = Stream.concat(looks.stream(), outer.stream()).collect(toUnmodifiableSet());
    return new Piece(kind, text, all, target);
  }

  static List<Piece> of(Token token, Set<Look> looks) {
    Kind kind =
        switch (token.kind()) {
          case WORDS -> Kind.WORDS;
          case CODE, BLOCK, OUTPUT, TABLE -> Kind.CODE;
          case LINK -> Kind.LINK;
          case ROOM -> Kind.ROOM;
          case MENTION -> Kind.MENTION;
        };
    return Stream.of(
            new Piece(Kind.SIGN, token.before(), looks),
            new Piece(kind, token.text(), looks, token.target()),
            new Piece(Kind.SIGN, token.after(), looks))
        .filter(piece -> !piece.text.isEmpty())
        .toList();
  }
}

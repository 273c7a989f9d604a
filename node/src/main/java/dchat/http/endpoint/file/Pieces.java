package dchat.http.endpoint.file;

import dchat.chat.command.SharedFile;
import java.util.Iterator;
import org.apache.pekko.util.ByteString;

/**
 * Cuts bytes into small copies, once. A slice would keep the whole part in memory while the next
 * one is read, and so would a list, because Pekko's stages keep their last iterator.
 */
final class Pieces implements Iterable<ByteString> {
  private static final int BYTES = 32 << 10;

  /** What an upload or a download holds: one part, and the pieces on their way. */
  static final int TRANSFER_BYTES = SharedFile.PART_BYTES + 3 * BYTES;

  private ByteString rest;

  Pieces(ByteString bytes) {
    rest = bytes;
  }

  @Override
  public Iterator<ByteString> iterator() {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return rest.nonEmpty();
      }

      @Override
      public ByteString next() {
        ByteString piece = rest.take(BYTES).compact();
        rest = rest.size() > BYTES ? rest.drop(BYTES) : ByteString.emptyByteString();
        return piece;
      }
    };
  }
}

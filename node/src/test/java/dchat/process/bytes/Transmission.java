package dchat.process.bytes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Random;

/** Bytes for a socket, and the way in which they are written. */
record Transmission(String description, byte[] bytes, byte[] filler, Ending ending, int writeSize) {
  /** What the sender does after the repeated part. */
  enum Ending {
    /** Sends the rest, and waits. */
    COMPLETE,
    /** Sends the rest, and closes its half of the connection. */
    HALF_CLOSED,
    /** Sends the rest, and never reads. */
    NOT_READING,
    /** Sends nothing more. */
    UNFINISHED,
    /** Goes on repeating. */
    ENDLESS
  }

  /** More than a node's heap. */
  static final long ENDLESS_BYTES = 600L << 20;

  private static final int SMALL_WRITES = 2_000;

  static Transmission of(Stretched text, Random random) {
    Ending ending =
        random.nextInt(4) == 0
            ? Ending.UNFINISHED
            : Ending.values()[random.nextInt(Ending.values().length)];
    return of(text, ending, random.nextInt(16) == 0 ? 1 + random.nextInt(16) : Integer.MAX_VALUE);
  }

  static Transmission of(Stretched text, Ending ending, int writeSize) {
    boolean isCut = ending == Ending.UNFINISHED || ending == Ending.ENDLESS;
    int pieces = ending == Ending.ENDLESS ? 1 + (64 << 10) / text.piece().length() : 0;
    return new Transmission(
        ending + ", " + text,
        (isCut ? text.beginning() : text.text()).getBytes(ISO_8859_1),
        text.piece().repeat(pieces).getBytes(ISO_8859_1),
        ending,
        writeSize);
  }

  /**
   * Writes, and then reads until the other side closes the connection.
   *
   * @param maxFiller where an endless transmission stops
   */
  void run(Socket socket, long maxFiller) throws IOException, InterruptedException {
    if (ending == Ending.NOT_READING) {
      write(socket.getOutputStream(), 0);
      return;
    }
    Thread reader = Thread.startVirtualThread(() -> discardInput(socket));
    write(socket.getOutputStream(), maxFiller);
    if (ending == Ending.HALF_CLOSED) {
      socket.shutdownOutput();
    }
    reader.join();
  }

  /** Only the end comes in small writes, when the reader has the most to keep. */
  private void write(OutputStream out, long maxFiller) throws IOException {
    int head = (int) Math.max(0, bytes.length - (long) writeSize * SMALL_WRITES);
    out.write(bytes, 0, head);
    for (long at = head; at < bytes.length; at += writeSize) {
      out.write(bytes, (int) at, (int) Math.min(writeSize, bytes.length - at));
    }
    for (long sent = 0; filler.length > 0 && sent < maxFiller; sent += filler.length) {
      out.write(filler);
    }
  }

  private static void discardInput(Socket socket) {
    try {
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The node may refuse in any way.
    }
  }

  @Override
  public String toString() {
    return description;
  }
}

package dchat.client.api.files;

import com.fasterxml.jackson.annotation.JsonAlias;
import dchat.client.api.Call;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What uses the space for files. Names from private conversations are empty.
 *
 * @param left the bytes until the node refuses files, if it knows
 */
public record FileUsage(
    long files,
    long bytes,
    Optional<Long> left,
    List<Share> people,
    List<Share> rooms,
    List<LargeFile> largest) {
  /** The files of a person or a room. */
  public record Share(@JsonAlias({"user", "room"}) String name, long files, long bytes) {}

  public record LargeFile(String name, String user, String room, long size, Instant at) {}

  public static Call<FileUsage> call() {
    return Call.get("/v1/files", FileUsage.class);
  }
}

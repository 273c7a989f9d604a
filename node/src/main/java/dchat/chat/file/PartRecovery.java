package dchat.chat.file;

import java.util.Optional;

/** Finds the right bytes for a damaged part of a file. */
public interface PartRecovery {
  /** For a replica without peers. */
  PartRecovery NONE = damaged -> Optional.empty();

  /** Returns bytes that match the part, if a peer has them. Blocks for a few seconds at most. */
  Optional<byte[]> recover(StoredPart damaged);
}

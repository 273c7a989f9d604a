package dchat.chat.message;

import dchat.chat.command.SharedFile;

/** A file as its message lists it. */
public record AttachedFile(SharedFile file, boolean hasPreview) {
  public String name() {
    return file.name();
  }
}

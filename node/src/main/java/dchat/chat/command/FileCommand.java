package dchat.chat.command;

import java.util.List;
import java.util.Optional;

/** Commands that store files, and use them in messages and as avatars. */
public sealed interface FileCommand extends LogCommand {

  /** Announces a file, whose parts follow. It is erased after a day without a message. */
  @Stored(name = "add_file", format = 7, array = true)
  record AddFile(SessionRef session, SharedFile file) implements FileCommand, InSession {
    /** Without the permission to write, nobody needs a file here. */
    @Override
    public Need needs() {
      return Need.WRITE;
    }
  }

  /**
   * Stores a part of a file. Parts may arrive in any order and more than once.
   *
   * @param file the id
   * @param number from 0
   */
  @Stored(name = "add_file_part", format = 7, array = true)
  record AddFilePart(SessionRef session, String file, long number, byte[] bytes)
      implements FileCommand, InSession {}

  /**
   * Stores the preview of a complete file that has no message yet. The first preview stays.
   *
   * @param width of the preview. A file without dimensions, such as a video, gets these
   * @param bytes a JPEG without metadata
   */
  @Stored(name = "add_preview", format = 10, array = true)
  record AddPreview(SessionRef session, String file, long width, long height, byte[] bytes)
      implements FileCommand, InSession {
    public static final int MAX_BYTES = 96 * 1024;
    public static final int MAX_SIDE = 1280;

    /**
     * @throws IllegalArgumentException if the preview is empty or too large
     */
    public AddPreview {
      if (!fits(width, height) || bytes.length == 0 || bytes.length > MAX_BYTES) {
        throw new IllegalArgumentException("a preview is empty or too large");
      }
    }

    public static boolean fits(long width, long height) {
      return Math.min(width, height) > 0 && Math.max(width, height) <= MAX_SIDE;
    }
  }

  /**
   * Posts a message with files that this account has stored.
   *
   * @param files their ids, in the order in which people see them
   * @param text may be empty
   * @param replyTo as in {@link ChatCommand.Chat} and {@link MessageCommand.SendDirect}
   */
  @Stored(name = "post_files", format = 7, array = true)
  record PostFiles(
      SessionRef session,
      String id,
      Conversation conversation,
      List<String> files,
      String text,
      Optional<String> replyTo)
      implements FileCommand, InConversation {
    public static final int MAX_FILES = 10;

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public PostFiles {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
      if (files.isEmpty()
          || files.size() > MAX_FILES
          || !files.stream().allMatch(ChatSyntax::isId)) {
        throw new IllegalArgumentException("no files, too many, or an id isn't valid");
      }
      files = List.copyOf(files);
    }
  }

  /**
   * Gives an account a picture, or removes it.
   *
   * @param account this account; moderators may also remove the pictures of others
   * @param file the id of a picture that this account has stored; empty to remove the present one
   */
  @Stored(name = "set_picture", format = 7, array = true)
  record SetPicture(SessionRef session, long account, Optional<String> file)
      implements FileCommand, InSession {
    /**
     * @throws IllegalArgumentException if the id isn't valid
     */
    public SetPicture {
      if (!file.map(ChatSyntax::isId).orElse(true)) {
        throw new IllegalArgumentException("the id of the file isn't valid");
      }
    }
  }

  /**
   * Stores the checksums of some parts of files that were uploaded before 0.4.0. If there are none,
   * the result is the same as for a repetition.
   */
  @Stored(name = "checksum_files", format = 8)
  record ChecksumFiles() implements FileCommand, ByNode {}
}

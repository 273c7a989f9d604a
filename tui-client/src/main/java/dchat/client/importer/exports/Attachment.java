package dchat.client.importer.exports;

/**
 * A file of a message.
 *
 * @param id the same in each export
 * @param path where the export has it
 * @param size in bytes
 */
public record Attachment(String id, String path, long size) {
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}

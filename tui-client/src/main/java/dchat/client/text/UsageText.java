package dchat.client.text;

import dchat.client.api.files.FileUsage;
import dchat.client.api.files.SharedFile;
import dchat.client.unicode.Grapheme;
import java.util.ArrayList;
import java.util.List;

/** Shows what uses the space for files. */
public final class UsageText {
  private static final String HIDDEN = "(private)";

  private UsageText() {}

  public static List<String> of(FileUsage usage) {
    List<String> lines = new ArrayList<>();
    String count = usage.files() == 1 ? "1 file" : usage.files() + " files";
    String left =
        usage
            .left()
            .map(bytes -> "; " + SharedFile.words(bytes) + " left until this node refuses files")
            .orElse("");
    lines.add(count + ", " + SharedFile.words(usage.bytes()) + left);
    if (usage.files() == 0) {
      return lines;
    }
    lines.addAll(shares("PERSON", usage.people()));
    lines.addAll(shares("ROOM", usage.rooms()));
    List<List<String>> files = new ArrayList<>();
    files.add(List.of("SIZE", "FILE", "PERSON", "ROOM", "SENT"));
    for (FileUsage.LargeFile file : usage.largest()) {
      String day = file.at().toString().replaceFirst("T.*", "");
      files.add(
          List.of(
              SharedFile.words(file.size()),
              name(file.name()),
              name(file.user()),
              name(file.room()),
              day));
    }
    lines.addAll(PlainFormat.table(files));
    return lines;
  }

  private static List<String> shares(String what, List<FileUsage.Share> shares) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SIZE", what, "FILES"));
    for (FileUsage.Share share : shares) {
      rows.add(List.of(SharedFile.words(share.bytes()), name(share.name()), "" + share.files()));
    }
    return PlainFormat.table(rows);
  }

  private static String name(String name) {
    return name.isEmpty() ? HIDDEN : Grapheme.fit(name, 40);
  }
}

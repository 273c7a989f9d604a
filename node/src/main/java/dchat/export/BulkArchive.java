package dchat.export;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.SharedFile;
import dchat.export.Channels.Channel;
import dchat.export.Channels.Direct;
import dchat.export.Report.Content;
import dchat.export.Users.User;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the zip file of an export. */
final class BulkArchive {
  private static final String TEAM = "dchat";
  private static final int BUFFER_BYTES = 1 << 16;

  private final BackupTables chat;
  private final ZipOutputStream zip;
  private final Progress progress;
  private final Report report;

  /** The time of the backup, which is also given for what has happened at an unknown time. */
  private final long madeAt;

  /**
   * @param out is flushed, but stays open
   */
  BulkArchive(BackupTables chat, OutputStream out, Progress progress) {
    this.chat = chat;
    this.progress = progress;
    report = new Report(chat.header());
    madeAt = Math.max(1, chat.header().madeAtMillis());
    zip =
        new ZipOutputStream(out) {
          {
            // The default is 512 bytes, with a native call for each.
            buf = new byte[BUFFER_BYTES];
          }
        };
  }

  /** Returns the path of a shared file below {@code data}. Its name can't lead elsewhere. */
  static String pathOf(long file, String name) {
    return "files/" + file + "/" + (SharedFile.isName(name) ? name : "file");
  }

  Report write() throws SQLException, IOException {
    progress.begin("Sorting messages", 0);
    Selection.make(chat.sql());
    countDifferences();
    zip.setLevel(Deflater.BEST_SPEED);
    // First, because Mattermost reads the first .jsonl file, and users may have shared others.
    begin("import.jsonl");
    writeChat();
    begin("audit.json");
    writeAudit();
    writeFiles();
    begin("manifest.json");
    zip.write(Lines.JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(report.manifest()));
    zip.finish();
    zip.flush();
    return report;
  }

  private void begin(String name) throws IOException {
    var entry = new ZipEntry(name);
    entry.setTime(madeAt);
    zip.putNextEntry(entry);
  }

  private void countDifferences() throws SQLException, IOException {
    for (Difference what : Difference.values()) {
      if (what.query.isPresent()) {
        chat.each(
            what.query.get(),
            row -> {
              if (row.getString(2) == null) {
                report.add(what, row.getLong(1));
              } else {
                report.add(what, row.getString(2));
              }
            });
      }
    }
  }

  /** A line can refer only to earlier ones. */
  private void writeChat() throws SQLException, IOException {
    Users users = Users.of(chat, report);
    Channels channels = Channels.of(chat, users, report);
    progress.begin("Writing messages", chat.number("SELECT count(*) FROM export_message"));
    var lines = new Lines(new BufferedOutputStream(zip, BUFFER_BYTES));
    writeTeam(lines);
    for (Channel channel : channels.channels()) {
      lines.write("channel", json(channel));
    }
    for (String name : channels.placeholders()) {
      ObjectNode json = inTeam().put("name", name).put("display_name", name).put("type", "P");
      json.put("header", "").put("purpose", "").putObject("dchat").put("placeholder", true);
      lines.write("channel", json);
    }
    for (User user : users.all()) {
      lines.write("user", json(user, channels));
    }
    var posts = new Posts(chat, users, lines, report, progress);
    for (Channel channel : channels.channels()) {
      posts.write(channel.source(), "post", inTeam().put("channel", channel.name()));
    }
    for (Direct direct : channels.directs()) {
      lines.write("direct_channel", members(direct, "members").setAll(members(direct, "shown_by")));
    }
    for (Direct direct : channels.directs()) {
      posts.write(direct.source(), "direct_post", members(direct, "channel_members"));
    }
    lines.out().flush();
    report.add(Content.USERS, users.all().size());
    report.add(Content.CHANNELS, channels.channels().size());
    report.add(Content.DIRECT_CONVERSATIONS, channels.directs().size());
  }

  /** The team is closed, so that other users of the new server can't read its public channels. */
  private void writeTeam(Lines lines) throws IOException {
    ObjectNode version = Lines.object().put("type", "version").put("version", 1);
    version
        .putObject("info")
        .put("generator", "dchat")
        .put("created", chat.header().madeAt().toString());
    lines.write(version);
    lines.write(
        "team",
        Lines.object()
            .put("name", TEAM)
            .put("display_name", "DChat")
            .put("type", "I")
            .put("description", "")
            .put("allow_open_invite", false));
  }

  private static ObjectNode inTeam() {
    return Lines.object().put("team", TEAM);
  }

  /**
   * A repeated import adds members to the room with the same id, and they can read all of it. So
   * the id differs from that of any other room with the same name, and the public messages of a
   * room don't continue its private ones.
   */
  private String id(Channel channel) throws SQLException {
    long conversation = channel.source().conversation();
    // Groups have no time of creation, so that of general stands for their cluster.
    long createdAt =
        chat.number(
            "SELECT max(created_at) FROM chat_conversation WHERE id IN (0, " + conversation + ")");
    return conversation + "-" + createdAt + (channel.isPublic() ? "" : "-private");
  }

  private ObjectNode json(Channel channel) throws SQLException {
    ObjectNode json =
        inTeam()
            .put("name", channel.name())
            .put("display_name", channel.title())
            .put("type", channel.isPublic() ? "O" : "P")
            .put("header", channel.topic())
            .put("purpose", "");
    json.putObject("dchat").put("id", id(channel));
    return channel.isArchived() ? json.put("deleted_at", madeAt) : json;
  }

  /** Nobody is an administrator, because those can get into private channels. */
  private ObjectNode json(User user, Channels channels) {
    String role = user.isLimited() ? "guest" : "user";
    ObjectNode json =
        Lines.object()
            .put("username", user.name())
            // Accounts have no address. Dots at an end or in a row would make this one invalid.
            .put("email", user.name().replaceAll("^\\.|\\.(?=\\.|$)", "+") + "@dchat.invalid")
            .put("nickname", "")
            .put("first_name", user.realName())
            .put("last_name", "")
            .put("roles", "system_" + role);
    json.putObject("dchat").put("id", user.id());
    if (!user.isActive()) {
      json.put("delete_at", madeAt);
    }
    // Former authors are in the team too, because Zulip drops the replies of users outside it.
    ObjectNode team = json.putArray("teams").addObject();
    ArrayNode joined = team.put("name", TEAM).put("roles", "team_" + role).putArray("channels");
    for (String channel : channels.joinedBy(user)) {
      joined.addObject().put("name", channel).put("roles", "channel_" + role);
    }
    return json;
  }

  private static ObjectNode members(Direct direct, String field) {
    ObjectNode json = Lines.object();
    direct.members().forEach(json.putArray(field)::add);
    return json;
  }

  /** JSON rather than CSV, so that no spreadsheet runs a reason or a name as a formula. */
  private void writeAudit() throws SQLException, IOException {
    try (JsonGenerator json = Lines.JSON.createGenerator(zip).useDefaultPrettyPrinter()) {
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET).writeStartArray();
      chat.each(
          "SELECT log_index, at, actor, action, target, address, room IS NOT NULL AS private, "
              + Selection.REASON
              + " AS reason FROM chat_audit u ORDER BY log_index",
          row -> {
            json.writeStartObject();
            json.writeNumberField("index", row.getLong("log_index"));
            json.writeStringField("at", Instant.ofEpochMilli(row.getLong("at")).toString());
            for (String field : new String[] {"actor", "action", "target", "reason", "address"}) {
              json.writeStringField(field, row.getString(field));
            }
            json.writeBooleanField("inPrivateRoom", row.getBoolean("private"));
            json.writeEndObject();
            report.add(Content.AUDIT_ENTRIES, 1);
          });
      json.writeEndArray();
    }
  }

  private void writeFiles() throws SQLException, IOException {
    progress.begin("Copying files", chat.number("SELECT total(size) FROM export_file"));
    zip.closeEntry();
    // Most large files are compressed already.
    zip.setLevel(Deflater.NO_COMPRESSION);
    chat.each(
        "SELECT log_index, name, size FROM export_file ORDER BY log_index",
        file -> {
          begin("data/" + pathOf(file.getLong(1), file.getString(2)));
          chat.copy(file.getLong(1), zip, progress);
          report.add(Content.FILES, 1);
          report.add(Content.FILE_BYTES, file.getLong(3));
        });
  }
}

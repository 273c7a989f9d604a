package dchat.client.text;

import static dchat.client.text.Formats.count;

import dchat.client.api.admin.PolicyCalls.Erasure;
import dchat.client.api.admin.PolicyCalls.PolicyPreview;
import dchat.client.api.rooms.RoomCalls.DeletedRoom;
import dchat.client.api.rooms.RoomCalls.RoomPreview;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a change takes away or exposes, before it is made. No lines means no warning. */
public final class Warnings {
  private Warnings() {}

  public static List<String> makingPrivate(RoomPreview room) {
    String others = count(room.others(), "other person", "other people");
    return List.of(
        "you and everyone who has written here stay; " + others + " and all guests lose access");
  }

  public static List<String> leaving(RoomPreview room) {
    String warning =
        "you are the last member: the room and its %s are deleted; /restore brings them back for"
            + " %s";
    return room.members() > 1 ? List.of() : List.of(fill(warning, room));
  }

  public static List<String> deleting(RoomPreview room) {
    String warning =
        "the room and its %s disappear for everyone; its owner and moderators can /restore them for"
            + " %s";
    return List.of(fill(warning, room));
  }

  public static List<String> restoring(DeletedRoom room) {
    String warning =
        "this room is private, and becomes public; what was written while it was private stays"
            + " with its members";
    return room.isPrivate() ? List.of(warning) : List.of();
  }

  private static String fill(String warning, RoomPreview room) {
    String days = room.keepDeleted().replaceFirst("d$", " days");
    return warning.formatted(messages(room.messages(), room.people()), days);
  }

  /** Warns that messages, files or deleted rooms are kept for a shorter time. */
  public static List<String> erasures(PolicyPreview preview) {
    return preview.erasures().stream()
        .filter(one -> one.rooms().orElse(0L) + one.files().orElse(0L) + one.messages() > 0)
        .map(
            one ->
                "this erases " + erased(one) + " for good, beginning " + Formats.time(one.begins()))
        .toList();
  }

  private static String erased(Erasure erasure) {
    if (erasure.rooms().isPresent()) {
      return count(erasure.rooms().get(), "deleted room", "deleted rooms");
    }
    return erasure.files().isPresent()
        ? count(erasure.files().get(), "file", "files") + authors(erasure.people())
        : messages(erasure.messages(), erasure.people())
            + erasure
                .attachments()
                .map(files -> " and " + count(files, "attached file", "attached files"))
                .orElse("");
  }

  private static String messages(long messages, long people) {
    return count(messages, "message", "messages") + authors(people);
  }

  private static String authors(long people) {
    return " by " + count(people, "person", "people");
  }

  /** Warns that people lose their only way in: a password, or a group of the provider. */
  public static List<String> lockedOut(PolicyPreview preview) {
    String unlinked =
        "%s without a link to single sign-on can't sign in again once their sessions end";
    String removed = String.join(", ", preview.removedGroups().orElse(List.of()));
    String admitted =
        "groups have admitted %s; those who aren't in a listed group are signed out, and their bots"
            + " stop";
    return Stream.concat(
            people(preview.unlinked()).map(unlinked::formatted),
            people(preview.admitted())
                .map(admitted::formatted)
                .map(line -> removed.isEmpty() ? line : "this removes " + removed + ": " + line))
        .toList();
  }

  private static Stream<String> people(Optional<Long> number) {
    return number.stream().filter(many -> many > 0).map(many -> count(many, "person", "people"));
  }

  /** Warns if a change of the policy opens the chat to more people. */
  public static List<String> opening(Map<String, String> changes) {
    List<String> warnings = new ArrayList<>();
    if (sets(changes, "guests", "allow") || sets(changes, "guests", "read-only")) {
      warnings.add("anyone who reaches a node can then read all public rooms without an account");
    }
    if (sets(changes, "registration", "open")) {
      warnings.add("anyone who reaches a node can then register and read all public rooms");
    }
    return warnings;
  }

  private static boolean sets(Map<String, String> changes, String key, String value) {
    return changes.getOrDefault(key, "").strip().equalsIgnoreCase(value);
  }

  public static List<String> granting(String role) {
    return "owner".equals(role)
        ? List.of("an owner can change everything in this chat, and take your role away")
        : List.of();
  }
}

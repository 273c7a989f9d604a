package dchat.audit;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Reads the target of the action {@code room}, such as {@code ops archived=true slow-mode=10}. */
final class RoomChanges {
  private RoomChanges() {}

  /** Returns for example "archived #ops and set the slow mode of #ops to 10 seconds". */
  static String inWords(String target) {
    String[] words = target.replace(" owner changed", " owner=changed").split(" ");
    String room = "#" + words[0];
    return words.length == 1
        ? "changed " + room
        : Arrays.stream(words)
            .skip(1)
            .map(change -> inWords(room, change))
            .collect(Collectors.joining(" and "));
  }

  private static String inWords(String room, String change) {
    return switch (change) {
      case "archived=true" -> "archived " + room;
      case "archived=false" -> "unarchived " + room;
      case "private=true" -> "made " + room + " private";
      case "private=false" -> "made " + room + " public";
      case "default=true" -> "made " + room + " a default room";
      case "default=false" -> "removed " + room + " from the default rooms";
      case "posting=everybody" -> "let everybody post in " + room;
      case "posting=some" -> "let only some post in " + room;
      case "pins-restricted=true" -> "let only moderators pin in " + room;
      case "pins-restricted=false" -> "let everybody pin in " + room;
      case "topic=changed" -> "changed the topic of " + room;
      case "owner=changed" -> "gave " + room + " another owner";
      case "slow-mode=0" -> "turned off the slow mode of " + room;
      case "retention=policy" -> "let " + room + " keep messages as long as the policy says";
      case "retention=forever" -> "let " + room + " keep messages for ever";
      default -> withValue(room, change);
    };
  }

  private static String withValue(String room, String change) {
    int end = change.indexOf('=') + 1;
    String value = change.substring(end);
    return switch (change.substring(0, end)) {
      case "name=" -> "renamed " + room + " to #" + value;
      case "slow-mode=" -> "set the slow mode of " + room + " to " + counted(value, "second");
      case "retention=" ->
          "let " + room + " keep messages for " + counted(value.replace("d", ""), "day");
      default -> "changed " + room + ": " + change;
    };
  }

  static String counted(String number, String unit) {
    return number + " " + unit + (number.equals("1") ? "" : "s");
  }
}

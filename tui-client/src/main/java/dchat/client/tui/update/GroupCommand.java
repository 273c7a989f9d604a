package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.Names;
import dchat.client.api.accounts.GroupCalls;
import dchat.client.api.accounts.GroupCalls.Groups;
import dchat.client.api.common.Reply;
import dchat.client.text.Formats;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.stream.Stream;

/** {@code /group}: lists the groups that can be mentioned, and lets moderators change them. */
final class GroupCommand {
  private static final String USAGE =
      "/group oncall set ann,bob makes a group; then /group oncall add carl, remove ann, or delete";

  private GroupCommand() {}

  static Step run(Model model, String argument) {
    List<String> words =
        Stream.of(argument.split("[\\s,]+")).map(word -> word.replaceFirst("^@", "")).toList();
    String name = words.isEmpty() ? "" : words.getFirst();
    if (words.size() <= 1) {
      return Actions.ask(model, new ApiAction<>(GroupCalls.list(), all -> list(all, name)));
    }
    List<String> members = words.subList(2, words.size());
    String verb = words.get(1);
    if (!words.stream().allMatch(Names::isValid) || members.isEmpty() != "delete".equals(verb)) {
      return Step.of(model.error(USAGE));
    }
    String people = String.join(", ", members);
    return switch (verb) {
      case "set" -> ask(model, GroupCalls.set(name, members), "@" + name + ": " + people);
      case "add" -> ask(model, GroupCalls.add(name, members), "added to @" + name + ": " + people);
      case "remove" ->
          ask(model, GroupCalls.remove(name, members), "removed from @" + name + ": " + people);
      case "delete" ->
          Step.of(
              Prompts.ask(
                  model.warning("after this, @" + name + " notifies nobody"),
                  new Question.GoOn(
                      ApiAction.of(GroupCalls.delete(name), "@" + name + " is deleted"))));
      default -> Step.of(model.error(USAGE));
    };
  }

  private static Step ask(Model model, Call<Reply> call, String confirmation) {
    return Actions.ask(model, ApiAction.of(call, confirmation));
  }

  private static List<String> list(Groups all, String name) {
    return Formats.list(
        all.groups().stream()
            .filter(group -> name.isEmpty() || group.name().equalsIgnoreCase(name))
            .toList(),
        group ->
            "@%s: %s"
                .formatted(
                    group.name(),
                    group.members().isEmpty() ? "nobody" : String.join(", ", group.members())),
        (name.isEmpty() ? "there are no groups" : "there is no group @" + name)
            + "; moderators make one with /group oncall set ann,bob");
  }
}

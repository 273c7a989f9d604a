package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.Names;
import dchat.client.api.accounts.GroupCalls;
import dchat.client.api.accounts.GroupCalls.Groups;
import dchat.client.api.accounts.GroupCalls.Paging;
import dchat.client.api.common.Reply;
import dchat.client.text.Formats;
import dchat.client.text.GroupText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code /group}: lists the groups that can be mentioned, and lets moderators change them. */
final class GroupCommand {
  private static final String USAGE =
      "/group oncall set ann,bob makes a group; then /group oncall add carl, remove ann, or delete."
          + " Also: /group paging oncall";
  private static final String PAGING_USAGE =
      "/group paging oncall [every 5m] [then backup, or then none] turns paging on or changes it;"
          + " /group paging oncall off";
  private static final String THEN = "(?: (?:--)?then[ =](\\S+))?";
  private static final Pattern PAGING =
      Pattern.compile(
          "(?i)@?(\\S+)(?:( (?:--)?off)|" + THEN + "(?: (?:--)?every[ =](.+?))?" + THEN + ")");

  private GroupCommand() {}

  static Step run(Model model, String argument) {
    List<String> words =
        Stream.of(argument.split("[\\s,]+")).map(word -> word.replaceFirst("^@", "")).toList();
    String name = words.isEmpty() ? "" : words.getFirst();
    // A group may be called "paging".
    boolean isAboutGroup =
        words.size() <= 1
            ? model.chat().presence().mentionable().group(name).isPresent()
            : words.get(1).matches("set|add|remove|delete");
    if ("paging".equalsIgnoreCase(name) && !isAboutGroup) {
      return paging(model, Stream.of(argument.split("[\\s,]+")).skip(1).toList());
    }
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

  private static Step paging(Model model, List<String> words) {
    Matcher typed = PAGING.matcher(String.join(" ", words));
    if (!typed.matches() || !Names.isValid(typed.group(1))) {
      return Step.of(model.error(PAGING_USAGE));
    }
    String name = typed.group(1);
    if (typed.group(2) != null) {
      return ask(model, GroupCalls.stopPaging(name), GroupText.stopped(name));
    }
    Optional<String> every = Optional.ofNullable(typed.group(4));
    Optional<Long> seconds = every.flatMap(GroupText::interval);
    if (every.isPresent() && seconds.isEmpty()) {
      return Step.of(model.error("'every' needs " + GroupText.INTERVALS));
    }
    Optional<String> then = Optional.ofNullable(typed.group(typed.group(5) == null ? 3 : 5));
    // The request replaces the whole setting, and the client's own copy may be old or missing.
    return Actions.send(
        model,
        new Request.Api<>(GroupCalls.list()),
        (m, all) -> {
          Paging set = all.changed(name, seconds, then);
          return ask(m, GroupCalls.startPaging(name, set), GroupText.started(name, set));
        });
  }

  private static Step ask(Model model, Call<Reply> call, String confirmation) {
    return Actions.ask(model, ApiAction.of(call, confirmation));
  }

  private static List<String> list(Groups all, String name) {
    List<String> lines =
        all.groups().stream()
            .filter(group -> name.isEmpty() || group.name().equalsIgnoreCase(name))
            .flatMap(group -> Formats.join(List.of(line(group)), GroupText.notes(group)).stream())
            .toList();
    return Formats.list(
        lines,
        line -> line,
        (name.isEmpty() ? "there are no groups" : "there is no group @" + name)
            + "; moderators make one with /group oncall set ann,bob");
  }

  private static String line(GroupCalls.Group group) {
    String members = group.members().isEmpty() ? "nobody" : String.join(", ", group.members());
    return "@" + group.name() + ": " + members;
  }
}

package dchat.http.leak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Plans the first steps of a history, which give one room a past. Most leaks need a message with a
 * reply, a quote or a bookmark, and then a change of its readers. Chance rarely lines those up.
 */
final class LeakPast {
  private static final List<String> WRITING =
      List.of(
          "post",
          "reply",
          "reply",
          "quote",
          "edit",
          "edit",
          "mark",
          "mark",
          "report",
          "topic",
          "delete a reply");

  private LeakPast() {}

  /** Returns the names of the actions, or none for a quarter of the histories. */
  static List<String> plan(LeakDice dice) {
    List<String> plan = new ArrayList<>();
    if (dice.percent(75)) {
      plan.addAll(List.of("outgoing webhook", "post", "post"));
      write(plan, dice, 8);
      plan.addAll(List.of("private or public", "add a member", "post"));
      write(plan, dice, 14);
      plan.addAll(Collections.nCopies(dice.below(3), "remove a member"));
      write(plan, dice, 3);
      if (dice.percent(70)) {
        plan.add("private or public");
        write(plan, dice, 8);
      }
      plan.addAll(List.of("deliver", "pry", "read"));
    }
    return plan;
  }

  /** The same, but accounts are limited and moved between rooms on the way. */
  static List<String> planWithLimits(LeakDice dice) {
    List<String> plan =
        new ArrayList<>(List.of("create", "post", "topic", "limit", "visit a private room"));
    for (String action : plan(dice)) {
      plan.add(action);
      if ("private or public".equals(action)) {
        boolean isSecond = Collections.frequency(plan, action) > 1;
        plan.add(isSecond ? "add a latecomer" : "add a limited account");
      } else if (dice.percent(20)) {
        plan.add(dice.of("limit", "add a limited account", "remove a limited account", "explore"));
      }
    }
    return plan;
  }

  private static void write(List<String> plan, LeakDice dice, int steps) {
    for (int i = 0; i < steps; i++) {
      plan.add(WRITING.get(dice.below(WRITING.size())));
    }
  }
}

package dchat.http.leak;

import static dchat.http.leak.LeakModel.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Random commands that start, continue and take pages. */
final class LeakPageCommands extends LeakCommands {
  /** The model lacks the rounds, which keep their root from expiring. */
  static final List<String> LEFT_OUT = List.of("retention", "retention of a room");

  private static final String GROUP = "oncall";
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final long MISSING_PAGE = 987_654;

  private final LeakMessageCommands messages;

  LeakPageCommands(LeakRun run, LeakMessageCommands messages) {
    super(run);
    this.messages = messages;
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("page", 10, false, () -> page(Optional.empty())),
        new Action("page in a thread", 10, false, () -> page(message(any -> true))),
        new Action("rounds", 10, false, this::postRounds),
        new Action("take a page", 8, false, this::take));
  }

  /** Limited accounts are in the first group, and must not learn the name of the second. */
  void open() {
    node.onRound = this::countRound;
    String path = "/v1/groups/" + GROUP;
    String paging =
        "{'every':%d,'then':'%s'}".formatted(INTERVAL.toSeconds(), LeakTraces.SECRET_GROUP);
    assertThat(
            List.of(
                send(OWNER, "PUT", path, "{'members':['mona','ann','bob','eve']}"),
                send(OWNER, "PUT", "/v1/groups/" + LeakTraces.SECRET_GROUP, "{'members':['olga']}"),
                send(OWNER, "PUT", path + "/paging", paging)))
        .containsOnly(true);
  }

  /** Adds pages and rounds around each change of a room's readers. */
  static List<String> within(List<String> plan) {
    return plan.stream()
        .flatMap(
            action ->
                "private or public".equals(action)
                    ? Stream.of(
                        "page", "page in a thread", "deliver", action, "rounds", "take a page")
                    : Stream.of(action))
        .toList();
  }

  private void page(Optional<Message> answered) {
    Place place = answered.map(one -> one.place).or(this::room).orElseThrow();
    String sender = readerOf(place);
    if (!model.finds(sender, place)) {
      return;
    }
    String thread = answered.map(one -> ",'thread':'%s'".formatted(one.id)).orElse("");
    messages
        .post(sender, place, marker('m') + " @" + GROUP, thread, false)
        .ifPresent(posted -> posted.root = answered.map(one -> one.root.orElse(one)));
  }

  private void countRound(long root) {
    Place room =
        model.messages.stream().filter(it -> it.index == root).findAny().orElseThrow().place;
    room.countNotice();
  }

  private void postRounds() {
    run.happened("rounds are posted");
    for (int left = 1 + dice().below(4); left > 0; left--) {
      node.advance(INTERVAL);
    }
    LeakModel.ACCOUNTS.forEach(reader -> run.reads.read("/v1/pages", reader));
    LeakModel.ACCOUNTS.forEach(reader -> run.reads.read("/v1/pages/history", reader));
  }

  /** Prefers somebody who can't read the page, and must get the response to a missing one. */
  private void take() {
    List<Long> waiting =
        LeakModel.ACCOUNTS.stream().flatMap(one -> node.openPages(one).stream()).toList();
    Optional<Message> found =
        dice().any(model.messages.stream().filter(it -> waiting.contains(it.index)));
    if (found.isEmpty()) {
      return;
    }
    Message page = found.get();
    String outsider = somebody(one -> !model.reads(one, page.versions.getFirst()));
    model
        .objection(outsider, page.text().marker, LeakModel.Way.ORDINARY)
        .ifPresent(why -> tryHidden(outsider, page, why));
    if (dice().percent(50)) {
      String sender = somebody(one -> model.reads(one, page.text()));
      if (send(sender, "POST", "/v1/pages/take", "{'pages':[%d]}".formatted(page.index))) {
        run.situations.count("a page is taken");
      }
    }
  }

  private void tryHidden(String outsider, Message page, String why) {
    run.situations.count("taking a " + why.replace(", to a former reader", ""));
    String hidden = answerTo(outsider, page.index);
    if (!hidden.equals(answerTo(outsider, MISSING_PAGE))) {
      run.findings.add("taking confirms a hidden page", outsider + " " + page + ": " + hidden);
    }
    run.reads.lookFor(outsider, page.text());
  }

  private String answerTo(String person, long page) {
    Answer reply = node.ask(person, "POST", "/v1/pages/take", "{\"pages\":[%d]}".formatted(page));
    return reply.status() + " " + reply.body().replace("" + page, "ID");
  }
}

package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.WebhookCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** How much one person may send. */
class PersonLimitsTest {
  private static final Long BOT = 12L;

  private final AtomicLong nanos = new AtomicLong();
  private final PersonLimits limits =
      new PersonLimits(
          new RateLimiter.Rate(3, Duration.ofSeconds(1)), 6_400, BOT::equals, nanos::get);

  @Test
  void after_a_burst_a_person_waits_for_each_command() {
    limits.count(List.of(post("ann", "hi"), post("ann", "hi"), post("ann", "hi")), "home");

    assertRefused(post("ann", "hi"), "home");
    limits.count(List.of(post("bob", "hi")), "home");
    limits.count(List.of(post("ann", "hi")), "work");
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    limits.count(List.of(post("ann", "hi")), "home");
    assertRefused(post("Ann", "the same name"), "home");
  }

  @Test
  void a_list_counts_as_a_whole_or_not_at_all() {
    List<LogCommand> four = Collections.nCopies(4, post("ann", "hi"));

    assertThatThrownBy(() -> limits.count(four, "home")).isInstanceOf(Refusal.class);
    limits.count(four.subList(0, 1), "home");
    assertThat(refusal(four.subList(0, 3)).retryAfter()).contains(Duration.ofSeconds(1));
    limits.count(four.subList(0, 2), "home");
  }

  @Test
  void a_member_is_counted_wherever_the_commands_come_from() {
    var command = new AsMember(new SessionRef(7, 8), post("ann", "hi"));
    limits.count(Collections.nCopies(3, command), "home");

    assertRefused(command, "work");
  }

  @Test
  void all_commands_of_a_member_count_together() {
    var session = new SessionRef(7, 8);
    var room = new Conversation.InRoom("general");
    var origin = Origin.member(session, "home");
    limits.count(
        List.of(
            new MessageCommand.EditMessage(session, room, "m1", "hello"),
            new MessageCommand.React(session, room, "m1", "👍", true),
            new ModerationCommand.Report(origin, "r1", "general", "m1", "spam")),
        "home");

    assertRefused(new MessageCommand.DeleteMessage(session, "general", "m1"), "home");
    assertRefused(new RoomCommand.AddToRoom(origin, "plans", 9), "home");
    assertRefused(new ModerationCommand.Lift(origin, "r1"), "home");
  }

  @Test
  void reading_is_limited_less_than_writing() {
    var read = new MessageCommand.MoveMarker(new SessionRef(7, 8), new Conversation.InRoom("a"), 1);
    limits.count(Collections.nCopies(30, read), "home");

    assertRefused(read, "home");
    limits.count(List.of(new AsMember(read.session(), post("ann", "hi"))), "home");
  }

  @Test
  void a_bot_can_send_ten_times_as_much() {
    var command = new AsMember(new SessionRef(BOT, 13), post("bot", "x".repeat(1_000)));
    limits.count(Collections.nCopies(30, command), "home");

    assertRefused(command, "home");
  }

  @Test
  void a_refused_list_of_a_bot_does_not_count_either() {
    var command = new AsMember(new SessionRef(BOT, 13), post("bot", "hi"));
    List<LogCommand> list = Collections.nCopies(31, command);

    assertThatThrownBy(() -> limits.count(list, "home")).isInstanceOf(Refusal.class);
    limits.count(list.subList(0, 30), "home");
  }

  @Test
  void a_guest_cannot_avoid_the_limit_with_new_names() {
    for (int i = 0; i < 30; i++) {
      limits.count(List.of(post("guest" + i, "hi")), "home");
    }

    assertRefused(post("another", "hi"), "home");
  }

  @Test
  void text_is_limited_too() {
    limits.count(List.of(post("ann", "x".repeat(6_000))), "home");

    assertRefused(post("ann", "x".repeat(6_000)), "home");
  }

  @Test
  void a_bot_can_post_and_edit_ten_times_as_much_text() {
    var session = new SessionRef(BOT, 13);
    String text = "x".repeat(6_399);
    limits.count(Collections.nCopies(9, new AsMember(session, post("bot", text))), "home");
    var edit = new MessageCommand.EditMessage(session, new Conversation.InRoom("a"), "m1", text);
    limits.count(List.of(edit), "home");

    assertRefused(edit, "home");
    assertRefused(new AsMember(session, post("bot", text)), "home");
  }

  @Test
  void a_webhook_has_no_text_limit() {
    var delivery = WebhookCommand.PostByHook.Delivery.of("content");
    var alert =
        new WebhookCommand.PostByHook("hash", "id", Optional.empty(), "x".repeat(6_000), delivery);

    limits.count(Collections.nCopies(30, alert), "home");

    assertRefused(alert, "home");
  }

  @Test
  void a_refusal_says_when_the_whole_request_fits_and_retries_do_not_delay_that() {
    limits.count(List.of(post("ann", "x".repeat(6_399))), "home");
    List<LogCommand> half = Collections.nCopies(2, post("ann", "x".repeat(1_599)));

    Refusal first = refusal(half);
    assertThat(first.retryAfter()).contains(Duration.ofMinutes(30));
    assertThat(first).hasMessageContaining("text").hasMessageEndingWith("Try again in 1800 s.");
    nanos.addAndGet(Duration.ofMinutes(30).minusNanos(1).toNanos());
    for (int i = 0; i < 5; i++) {
      assertThat(refusal(half).retryAfter()).contains(Duration.ofSeconds(1));
    }
    nanos.incrementAndGet();
    limits.count(half, "home");
  }

  @Test
  void a_message_above_the_hourly_limit_uses_up_the_whole_hour() {
    List<LogCommand> huge = List.of(post("ann", "x".repeat(10_000)));
    limits.count(huge, "home");

    assertThat(refusal(huge).retryAfter()).contains(Duration.ofHours(1));
    nanos.addAndGet(Duration.ofHours(1).toNanos());
    limits.count(huge, "home");
  }

  @Test
  void a_list_that_can_never_fit_is_not_worth_a_retry() {
    Refusal refusal = refusal(Collections.nCopies(4, post("ann", "hi")));

    assertThat(refusal.reason()).isEqualTo(Refusal.Reason.TOO_LARGE);
    assertThat(refusal.retryAfter()).isEmpty();
    assertThat(refusal).hasMessageContaining("at most 3");
  }

  private Refusal refusal(List<LogCommand> commands) {
    return assertThrows(Refusal.class, () -> limits.count(commands, "home"));
  }

  private void assertRefused(LogCommand command, String address) {
    assertThatThrownBy(() -> limits.count(List.of(command), address))
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(Refusal.Reason.TOO_MANY_COMMANDS));
  }

  private static ChatCommand post(String name, String text) {
    return new ChatCommand.Chat("id", name, text, "general");
  }
}

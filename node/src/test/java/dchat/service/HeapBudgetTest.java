package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.service.HeapBudget.Loan;
import dchat.service.HeapBudget.Use;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapBudgetTest {
  private static final Duration WAIT = Duration.ofSeconds(10);

  private final Deque<Runnable> soon = new ArrayDeque<>();
  private final Deque<Runnable> timeouts = new ArrayDeque<>();

  /** 80 of its own, and 80 of the log's 100. */
  private final HeapBudget budget =
      new HeapBudget(
          new HeapBudget.Size(80, 100, 80), delay -> delay.isZero() ? soon::add : timeouts::add);

  private static void run(Deque<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private CompletableFuture<Boolean> ask(Use use, long bytes) {
    return budget.loan().borrow(use, bytes, WAIT).toCompletableFuture();
  }

  @Test
  void each_use_leaves_room_for_the_more_urgent_ones() {
    assertThat(ask(Use.TRANSFER, 80)).isCompletedWithValue(true);
    assertThat(ask(Use.TRANSFER, 1)).isNotDone();
    assertThat(ask(Use.ANSWER, 40)).isCompletedWithValue(true);
    assertThat(budget.loan().tryKeep(1)).isFalse();
    assertThat(ask(Use.QUERY, 20)).isCompletedWithValue(true);
    assertThat(ask(Use.QUERY, 1)).isNotDone();
    assertThat(budget.loan().tryBorrow(Use.MESSAGE, 20)).isTrue();
    assertThat(budget.loan().tryBorrow(Use.MESSAGE, 1)).isFalse();
  }

  @Test
  void waiters_get_their_turns_in_order_until_they_give_up() {
    Loan running = budget.loan();
    running.hold(Use.TRANSFER, 70);
    CompletableFuture<Boolean> large = ask(Use.TRANSFER, 80);
    CompletableFuture<Boolean> small = ask(Use.TRANSFER, 1);
    assertThat(small).isNotDone();
    running.close();
    run(soon);
    assertThat(large).isCompletedWithValue(true);
    assertThat(small).isNotDone();
    run(timeouts);
    assertThat(small).isCompletedWithValue(false);
    assertThat(budget.usage()).isEqualTo(0.5);
  }

  @Test
  void the_log_takes_back_what_it_has_lent_except_while_that_is_in_use() {
    assertThat(budget.limit()).isEqualTo(100);
    Loan answers = budget.loan();
    assertThat(answers.tryBorrow(Use.TRANSFER, 60)).isTrue();
    assertThat(budget.limit()).isEqualTo(60);
    budget.use(60);
    assertThat(budget.loan().tryBorrow(Use.TRANSFER, 1)).isFalse();
    Loan message = budget.loan();
    assertThat(message.tryBorrow(Use.MESSAGE, 60)).isTrue();
    message.close();
    answers.close();
    assertThat(budget.limit()).isEqualTo(100);
    budget.use(100);
    CompletableFuture<Boolean> transfer = ask(Use.TRANSFER, 41);
    assertThat(transfer).isNotDone();
    budget.use(10);
    run(soon);
    assertThat(transfer).isCompletedWithValue(true);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void loans_never_exceed_the_budget_and_all_come_back(int seed) {
    var random = new Random(seed);
    List<Loan> loans = new ArrayList<>();
    List<CompletableFuture<Boolean>> answers = new ArrayList<>();
    for (int step = 0; step < 20_000; step++) {
      if (loans.size() < 12) {
        loans.add(budget.loan());
      }
      Loan loan = loans.get(random.nextInt(loans.size()));
      Use use = Use.values()[random.nextInt(Use.values().length)];
      switch (random.nextInt(6)) {
        case 0 -> loan.tryBorrow(use, random.nextInt(60));
        case 1 -> answers.add(loan.borrow(use, random.nextInt(60), WAIT).toCompletableFuture());
        case 2 -> loan.release();
        case 3 -> {
          loan.close();
          loans.remove(loan);
        }
        case 4 -> run(soon);
        default -> run(random.nextInt(10) == 0 ? timeouts : soon);
      }
      assertThat(budget.usage()).isBetween(0.0, 1.0);
    }
    loans.forEach(Loan::close);
    run(timeouts);
    run(soon);
    assertThat(answers).allMatch(CompletableFuture::isDone);
    assertThat(budget.usage()).isZero();
  }
}

package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.PushCommand.SetPush;
import dchat.process.Await;
import dchat.push.FakePushService;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how long the notifications of one {@code @channel} take. */
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class PushToManyTest extends HttpTest {
  private static final int PEOPLE = Integer.getInteger("dchat.many.people", 100);

  /** These have registered first, so their notifications aren't the last to be tried. */
  private static final int AT_HANGING_SERVICE = 300;

  @Test
  void many_people_are_notified_although_another_service_hangs() throws Exception {
    try (var working = new FakePushService();
        var hanging = new FakePushService()) {
      start(
          "push.allowed-services = [\"%s\", \"%s\"]".formatted(working.origin(), hanging.origin()));
      var chat = new PopulatedChat(node);
      chat.join("olga");
      chat.ask("olga", "GET", "/v1/session/push", "");
      for (int i = 0; i < AT_HANGING_SERVICE; i++) {
        joinWithDevice(chat, "unlucky" + i, hanging);
        hanging.answer("unlucky" + i, new int[10]);
      }
      for (int i = 0; i < PEOPLE; i++) {
        joinWithDevice(chat, "person" + i, working);
      }

      long begun = System.nanoTime();
      Duration cpuBefore = cpuTime();
      var sent =
          chat.ask("olga", "PUT", "/v1/rooms/general/messages/m1", "{\"text\":\"@channel fire\"}");
      assertThat(sent.status()).as(sent.body()).isEqualTo(201);
      Await.until("all arrive", Duration.ofMinutes(3), () -> working.received.size() >= PEOPLE);
      System.out.printf(
          "@channel: %d notifications arrived within %d ms, with %d ms of CPU time%n",
          PEOPLE,
          Duration.ofNanos(System.nanoTime() - begun).toMillis(),
          cpuTime().minus(cpuBefore).toMillis());

      Await.until("one hangs", Duration.ofMinutes(1), () -> !hanging.received.isEmpty());
      assertThat(hanging.received).as("most still wait").hasSizeBetween(1, AT_HANGING_SERVICE - 1);
      assertThat(working.received.stream().map(FakePushService.Received::device).distinct())
          .hasSize(PEOPLE);
      assertThat(working.notifications("person0").getFirst().path("cause").asText())
          .isEqualTo("channel");
    }
  }

  /** Includes the services and the JIT compiler. */
  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private static void joinWithDevice(PopulatedChat chat, String name, FakePushService service)
      throws GeneralSecurityException {
    chat.join(name);
    service.subscribe(name);
    FakePushService.Browser browser = service.browser(name);
    chat.apply(
        new SetPush(
            chat.session(name),
            List.of(),
            service.origin() + "/" + name,
            browser.key(),
            browser.secretText()));
  }
}

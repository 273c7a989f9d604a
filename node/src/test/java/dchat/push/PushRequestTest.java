package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.push.News;
import dchat.chat.push.PushHistory.Device;
import dchat.push.PushClient.Push;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.junit.jupiter.api.Test;

/** What depends on a device's service. Nothing is sent. */
class PushRequestTest {
  private static final String MOZILLA = "updates.push.services.mozilla.com";

  private static Optional<String> topic(String host, String name, int secret) throws Exception {
    String key = Curve.text(Curve.encoded((ECPublicKey) Curve.newKeys().getPublic()));
    byte[] bytes = new byte[16];
    bytes[0] = (byte) secret;
    var device = new Device(1, 1, "https://" + host + "/a", key, Curve.text(bytes));
    var push = new Push(new byte[1], PushClient.KEPT, name, 0, false);
    return PushClient.request(device, push, "").getHeader("Topic").map(HttpHeader::value);
  }

  @Test
  void only_mozilla_gets_a_topic_and_cannot_compare_it_between_devices() throws Exception {
    String ops = topic(MOZILLA, "#ops", 1).orElseThrow();
    assertThat(ops).matches("[0-9a-f]{32}");
    assertThat(topic(MOZILLA, "#ops", 1)).hasValue(ops);
    assertThat(topic(MOZILLA, "#dev", 1).orElseThrow()).isNotEqualTo(ops);
    assertThat(topic(MOZILLA, "#ops", 2).orElseThrow()).isNotEqualTo(ops);
    assertThat(topic("fcm.googleapis.com", "#ops", 1)).isEmpty();
    assertThat(topic("web.push.apple.com", "#ops", 1)).isEmpty();
  }

  @Test
  void a_push_replaces_only_one_of_its_own_kind() {
    assertThat(
            List.of(
                topicOf(8, 0, false, 0, false),
                topicOf(8, 5, false, 0, false),
                topicOf(8, 0, true, 0, false),
                topicOf(8, 5, false, 5, false),
                topicOf(8, 5, false, 5, true),
                topicOf(8, 6, false, 6, true)))
        .doesNotHaveDuplicates()
        .contains(topicOf(9, 0, false, 0, false), topicOf(9, 5, false, 5, true));
  }

  private static String topicOf(
      long index, long thread, boolean isReminder, long page, boolean isRound) {
    var root = Optional.of(new News.Root(thread, "root", false)).filter(any -> thread > 0);
    var message = new News.Message(index, "id", "ann", 1, "text", "", root);
    var where = new News.Where(1, "ops", List.of());
    var news = new News(index, 0, where, message, true, isReminder, page, isRound);
    var paged = Optional.of(message).filter(any -> page > 0);
    return new PushMessage(news, "#ops", "bob", Optional.empty(), paged).push(true).topic();
  }
}

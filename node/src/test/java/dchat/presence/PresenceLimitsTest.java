package dchat.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Pekko compresses the accounts that are online, and must not unpack any amount of them. */
class PresenceLimitsTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.parseResources("dchat-presence.conf"))
              .withFallback(ConfigFactory.defaultReference())
              .resolve());

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void the_accounts_of_thirty_full_nodes_are_read() {
    assertThat(sentAndRead(30))
        .isInstanceOfSatisfying(LWWMap.class, map -> assertThat(map.size()).isEqualTo(30));
  }

  @Test
  void a_message_that_unpacks_to_much_more_is_refused() {
    assertThatThrownBy(() -> sentAndRead(60)).hasMessageContaining("max-decompressed-size");
  }

  private static Object sentAndRead(int nodes) {
    // An account's id is a log index.
    List<Long> accounts =
        LongStream.range(0, PresenceActor.MAX_ACCOUNTS).map(i -> 1_000_000 + i).boxed().toList();
    var self = new SelfUniqueAddress(new UniqueAddress(new Address("pekko", "dchat", "a", 1), 1L));
    LWWMap<String, PresenceActor.Online> online = LWWMap.create();
    for (int node = 0; node < nodes; node++) {
      online = online.put(self, "node" + node, new PresenceActor.Online(accounts, accounts));
    }
    var serialization = SerializationExtension.get(KIT.system());
    var serializer = serialization.findSerializerFor(online);
    return serialization
        .deserialize(
            serializer.toBinary(online),
            serializer.identifier(),
            Serializers.manifestFor(serializer, online))
        .get();
  }
}

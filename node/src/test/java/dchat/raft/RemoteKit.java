package dchat.raft;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.apache.pekko.remote.artery.Association;

/** Actor systems that nodes can connect to, and what Pekko knows about their connections. */
public final class RemoteKit {
  private static final String NAME = "dchat";

  private RemoteKit() {}

  /** Starts an actor system on a free port. */
  public static ActorTestKit create() {
    return ActorTestKit.create(
        NAME,
        ConfigFactory.parseMap(
            Map.of(
                "pekko.actor.provider",
                "remote",
                "pekko.remote.artery.transport",
                "tcp",
                "pekko.remote.artery.canonical.hostname",
                "127.0.0.1",
                "pekko.remote.artery.canonical.port",
                0,
                "pekko.actor.testkit.typed.single-expect-default",
                "15 s")));
  }

  public static String addressOf(ActorTestKit kit) {
    return "127.0.0.1:" + artery(kit.system()).defaultAddress().getPort().orElseThrow();
  }

  /**
   * @param peer its {@code host:port}
   */
  public static Association association(ActorTestKit kit, String peer) {
    return association(kit.system(), peer);
  }

  public static Association association(ActorSystem<?> system, String peer) {
    return artery(system).association(AddressFromURIString.parse("pekko://" + NAME + "@" + peer));
  }

  private static ArteryTransport artery(ActorSystem<?> typed) {
    var system = (ExtendedActorSystem) Adapter.toClassic(typed);
    return (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
  }
}

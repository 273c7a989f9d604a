package dchat.service;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * The actor system that owns the clients' sockets. Pekko runs all sockets of a system on one
 * dispatcher, where heartbeats would queue behind thousands of clients. They don't share HTTP's
 * threads either, because accepting one connection takes six turns in their queue.
 */
public record ClientSockets(ActorSystem system) implements Extension {
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.library-extensions = []
      pekko.io.tcp.worker-dispatcher = pekko.actor.default-dispatcher
      pekko.io.tcp.management-dispatcher = pekko.actor.default-dispatcher
      # Each connection can have several reads waiting. By default, one has up to 128 KiB.
      pekko.io.tcp.max-received-message-size = 8 KiB
      # The node reads headers as text. A parsed one can take fifty times its size.
      pekko.http.parsing.modeled-header-parsing = off
      # The cache is per connection, and grows to 100 KiB.
      pekko.http.parsing.header-cache { default = 0, User-Agent = 0 }
      """;

  private static final AbstractExtensionId<ClientSockets> ID =
      new AbstractExtensionId<>() {
        @Override
        public ClientSockets createExtension(ExtendedActorSystem node) {
          ActorSystem sockets =
              ActorSystem.create(
                  node.name() + "-clients",
                  ConfigFactory.parseString(SETTINGS).withFallback(node.settings().config()),
                  node.dynamicAccess().classLoader(),
                  node.dispatchers().lookup("dchat-client-sockets"));
          node.registerOnTermination((Runnable) sockets::terminate);
          // Otherwise the node would keep running without serving anybody.
          sockets.registerOnTermination((Runnable) node::terminate);
          return new ClientSockets(sockets);
        }
      };

  /** Returns the system for a node's clients. It starts on first use, and stops with the node. */
  public static ActorSystem of(ClassicActorSystemProvider node) {
    return ID.get(node).system();
  }
}

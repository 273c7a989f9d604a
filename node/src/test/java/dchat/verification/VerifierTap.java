package dchat.verification;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.raft.cluster.NodeId;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Shows a test each message that a {@link Verifier} has handled. */
public final class VerifierTap extends BehaviorInterceptor<Object, Object> {

  /** Is called after the verifier has handled the message, in the same step. */
  public interface Listener {
    void onBegun(long index);

    void onOwnReport(ReportHashes report);

    void onLoggedReport(ReportHashes report);

    void onAwait(long index, CompletableFuture<Verdict> verdict);

    void onInstalling();

    void onDamaged(String table);

    void onTrust(NodeId node, Decision decision);

    /** Follows every message, including timers. */
    void afterStep();
  }

  private final Listener listener;

  private VerifierTap(Listener listener) {
    super(Object.class);
    this.listener = listener;
  }

  /** Returns a context for {@link Verification} that taps the actor spawned through it. */
  public static ActorContext<?> around(ActorContext<?> parent, Listener listener) {
    return (ActorContext<?>)
        Proxy.newProxyInstance(
            VerifierTap.class.getClassLoader(),
            new Class<?>[] {ActorContext.class},
            (proxy, method, arguments) -> {
              if ("spawn".equals(method.getName())) {
                Behavior<Object> verifier = ((Behavior<?>) arguments[0]).unsafeCast();
                arguments[0] = Behaviors.intercept(() -> new VerifierTap(listener), verifier);
              }
              return method.invoke(parent, arguments);
            });
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    Behavior<Object> next = target.apply(context, message);
    switch (message) {
      case Verifier.Begun begun -> listener.onBegun(begun.index());
      case Verifier.ReportSent sent -> listener.onOwnReport(sent.report());
      case Verifier.Reported logged -> listener.onLoggedReport(logged.report());
      case Verifier.Await await -> listener.onAwait(await.index(), await.verdict());
      case Verifier.Installing _ -> listener.onInstalling();
      case Verifier.Damaged damaged -> listener.onDamaged(damaged.table());
      case Verifier.Trust trust -> listener.onTrust(trust.node(), trust.decision().resultNow());
      default -> {}
    }
    listener.afterStep();
    return next;
  }
}

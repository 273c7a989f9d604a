package dchat.client.tui.terminal;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Keeps a ^C that is meant for a child program from ending this one. The terminal sends SIGINT to
 * both. The only API for signals is unsupported, so it is called by reflection.
 */
public final class Interrupts {
  private Interrupts() {}

  /** Ignores SIGINT until the returned action runs. */
  public static Runnable ignore() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object interrupt = signal.getConstructor(String.class).newInstance("INT");
      var handle = signal.getMethod("handle", signal, handler);
      // Not SIG_IGN: children would inherit it, and the JVM refuses to replace it.
      var nothing = MethodHandles.empty(MethodType.methodType(void.class, signal));
      Object former =
          handle.invoke(null, interrupt, MethodHandleProxies.asInterfaceInstance(handler, nothing));
      return () -> {
        try {
          handle.invoke(null, interrupt, former);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("can't restore the handler of SIGINT", e);
        }
      };
    } catch (ReflectiveOperationException e) {
      // Without the API, ^C ends the chat as any signal does, after storing the drafts.
      return () -> {};
    }
  }
}

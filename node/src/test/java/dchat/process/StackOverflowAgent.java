package dchat.process;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * A Java agent that makes a running node fail. It needs only the JDK, because {@code
 * conf/package/trial} compiles it too.
 */
public final class StackOverflowAgent {
  private StackOverflowAgent() {}

  /** Overflows the stack of a thread of Pekko's default dispatcher. */
  public static void agentmain(String unused, Instrumentation jvm)
      throws ReflectiveOperationException {
    Set<Module> agent = Set.of(StackOverflowAgent.class.getModule());
    var opened = Map.of("java.lang", agent, "java.util.concurrent", agent);
    jvm.redefineModule(Thread.class.getModule(), Set.of(), Map.of(), opened, Set.of(), Map.of());
    Thread worker =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("dchat-pekko.actor.default-dispatcher"))
            .findAny()
            .orElseThrow();
    // No public API leads from a thread to its ThreadPoolExecutor.
    var pool = (Executor) field(field(field(worker, "holder"), "task"), "this$0");
    pool.execute(() -> recurse(0));
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static int recurse(int depth) {
    return recurse(depth + 1) + 1;
  }
}

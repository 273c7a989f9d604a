package dchat.process;

/** A Java agent that ends a running node as a careless library would. */
public final class ExitAgent {
  private ExitAgent() {}

  /** Calls {@code System.exit(0)} on a thread named "library". */
  public static void agentmain(String unused) {
    Thread.ofPlatform().name("library").start(() -> System.exit(0));
  }
}

package dchat.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.process.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * Runs a node as {@link Main} does, but in the tests' JVM, where a start costs a fraction of the
 * CPU time. It looks like a process that can only be stopped gracefully, so it can't test crashes.
 */
public final class NodeInThisJvm extends Process {
  /** All threads of a node descend from its first one, so they inherit this. */
  private static final InheritableThreadLocal<Path> LOG_FILE = logByThread();

  /**
   * Marks the threads of a node's dispatchers. Such a thread inherits from the one that gave it its
   * first task, which may belong to a pool of the whole JVM. But Pekko sets its class loader.
   */
  private static final class NodeLoader extends ClassLoader {
    private final Path log;

    NodeLoader(Path log) {
      super(NodeInThisJvm.class.getClassLoader());
      this.log = log;
    }
  }

  private final AtomicReference<Optional<Node>> running = new AtomicReference<>(Optional.empty());
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final Thread main;
  private volatile int exitCode = Main.FAILED;

  /**
   * Starts a node, which appends its log to that file.
   *
   * @param options those of its command line
   * @param settings further settings, each as {@code key=value}
   */
  public NodeInThisJvm(List<String> options, List<String> settings, Path log) {
    main = Thread.ofPlatform().daemon().unstarted(() -> run(options, settings, log));
    main.setContextClassLoader(new NodeLoader(log));
    main.start();
  }

  private void run(List<String> options, List<String> settings, Path log) {
    LOG_FILE.set(log);
    try {
      var properties = new Properties();
      settings.stream()
          .map(one -> one.split("=", 2))
          .forEach(one -> properties.put(one[0], one[1]));
      CommandLine parser = Main.commandLine(System.err);
      parser.parseArgs(options.toArray(String[]::new));
      Config given = parser.<Main>getCommand().options();
      Config config =
          NodeConfig.load(
              Optional.empty(), ConfigFactory.parseProperties(properties).withFallback(given));
      NodeSettings node = NodeSettings.from(config);
      exitCode = Main.run(node, running, stopping);
      awaitPresence();
      // A node doesn't wait for Pekko's remoting either.
      Await.until(
          "Raft's port is free", Duration.ofMinutes(1), () -> isFree(node.raftBind().port()));
    } catch (InterruptedException | RuntimeException e) {
      append(log, "dchat node: " + e);
    }
  }

  /** A node waits only briefly for presence, because the end of its process frees that port. */
  private void awaitPresence() throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("presence")
          && thread.getContextClassLoader() == main.getContextClassLoader()) {
        thread.join();
      }
    }
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  private static InheritableThreadLocal<Path> logByThread() {
    var file = new InheritableThreadLocal<Path>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            String line = "%-5s %s".formatted(event.getLevel(), event.getFormattedMessage());
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            Optional.ofNullable(loader instanceof NodeLoader node ? node.log : file.get())
                .ifPresent(log -> NodeInThisJvm.append(log, line));
          }
        };
    appender.start();
    Logger logger = (Logger) LoggerFactory.getLogger("dchat");
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(appender);
    return file;
  }

  private static void append(Path log, String line) {
    try {
      Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void destroy() {
    stopping.set(true);
    // A node that is starting can't be stopped yet.
    Await.until(
        "the node stops",
        Duration.ofMinutes(2),
        () -> {
          running.get().ifPresent(node -> node.stop(new StopReason.Asked("signal")));
          return !main.isAlive();
        });
  }

  @Override
  public int waitFor() throws InterruptedException {
    main.join();
    return exitCode;
  }

  @Override
  public int exitValue() {
    if (main.isAlive()) {
      throw new IllegalThreadStateException("the node is running");
    }
    return exitCode;
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }
}

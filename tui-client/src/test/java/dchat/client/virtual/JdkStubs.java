package dchat.client.virtual;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * Each public method replaces the JDK's method of that name, with the receiver as its first
 * parameter. Add one when the client uses a new kind of timed wait.
 */
public final class JdkStubs {
  static final ThreadLocal<VirtualCluster> CLUSTER = new InheritableThreadLocal<>();

  private JdkStubs() {}

  public static long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(CLUSTER.get().time.millis());
  }

  public static Instant now() {
    return Instant.parse("2026-01-01T12:00:00Z").plusNanos(nanoTime());
  }

  public static void sleep(long millis) throws Exception {
    tryAcquire(new Semaphore(0), millis, TimeUnit.MILLISECONDS);
  }

  public static void sleep(Duration pause) throws Exception {
    sleep(pause.toMillis());
  }

  public static void parkNanos(long nanos) throws Exception {
    sleep(Duration.ofNanos(nanos));
  }

  public static boolean tryAcquire(Semaphore permits, long time, TimeUnit unit) throws Exception {
    Callable<Boolean> acquire =
        () -> {
          permits.acquire();
          return true;
        };
    return within(unit.toMillis(time), acquire, () -> false);
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit) throws Exception {
    Callable<Boolean> open =
        () -> {
          latch.await();
          return true;
        };
    return within(unit.toMillis(time), open, () -> false);
  }

  public static Object poll(BlockingQueue<?> queue, long time, TimeUnit unit) throws Exception {
    return within(unit.toMillis(time), queue::take, () -> null);
  }

  public static Object poll(LinkedBlockingQueue<?> queue, long time, TimeUnit unit)
      throws Exception {
    return poll((BlockingQueue<?>) queue, time, unit);
  }

  public static Object get(CompletableFuture<?> future, long time, TimeUnit unit) throws Exception {
    return within(
        unit.toMillis(time),
        future::get,
        () -> {
          throw new TimeoutException();
        });
  }

  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    CLUSTER.get().time.after(unit.toMillis(time), () -> future.complete(value));
    return future;
  }

  private static <T> T within(long millis, Callable<T> wait, Callable<T> onTimeout)
      throws Exception {
    Thread thread = Thread.currentThread();
    var isOver = new AtomicBoolean();
    Runnable expire =
        () -> {
          if (!isOver.getAndSet(true)) {
            thread.interrupt();
          }
        };
    CLUSTER.get().time.after(millis, expire);
    try {
      return wait.call();
    } catch (InterruptedException e) {
      if (isOver.get()) {
        return onTimeout.call();
      }
      throw e;
    } finally {
      isOver.set(true);
    }
  }

  public static double nextDouble(ThreadLocalRandom unseeded) {
    return CLUSTER.get().random.nextDouble();
  }

  public static long nextLong(RandomGenerator unseeded, long bound) {
    return CLUSTER.get().random.nextLong(bound);
  }

  public static int nextInt(RandomGenerator unseeded, int bound) {
    return CLUSTER.get().random.nextInt(bound);
  }

  public static boolean nextBoolean(RandomGenerator unseeded) {
    return CLUSTER.get().random.nextBoolean();
  }

  public static void shuffle(List<?> list) {
    Collections.shuffle(list, CLUSTER.get().random);
  }

  /** Resolves {@code node0.test} to one node, and {@code chat.test} to all. */
  public static InetAddress[] getAllByName(String host) throws UnknownHostException {
    if (host.startsWith("balancer") || host.startsWith("private")) {
      return new InetAddress[] {
        address(host.startsWith("private") ? VirtualCluster.NOWHERE : VirtualCluster.BALANCER)
      };
    }
    return host.startsWith("node")
        ? new InetAddress[] {address(host.charAt(4) - '0')}
        : new InetAddress[] {address(0), address(1), address(2)};
  }

  public static InetAddress getByName(String host) throws UnknownHostException {
    return getAllByName(host)[0];
  }

  private static InetAddress address(int node) throws UnknownHostException {
    return InetAddress.getByAddress(new byte[] {127, 0, 1, (byte) node});
  }

  public static HttpClient.Builder newBuilder() {
    Map<String, Object> options = new HashMap<>();
    return (HttpClient.Builder)
        Proxy.newProxyInstance(
            JdkStubs.class.getClassLoader(),
            new Class<?>[] {HttpClient.Builder.class},
            (builder, method, arguments) -> {
              if (method.getName().equals("build")) {
                return new VirtualHttp(
                    CLUSTER.get(),
                    (ProxySelector) options.get("proxy"),
                    (Duration) options.get("connectTimeout"));
              }
              options.put(method.getName(), arguments[0]);
              return builder;
            });
  }
}

package dchat.compat;

import dchat.raft.log.LogEntry;
import dchat.storage.PostgresSettings;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import javax.sql.DataSource;

/** Runs the state machine of {@link OldJar} in this process, as {@code node0} of {@code test}. */
public final class OldStateMachine implements AutoCloseable {
  private final Classes classes;
  private final AutoCloseable data;
  private final AutoCloseable chat;

  private OldStateMachine(Classes classes, Object data) throws ReflectiveOperationException {
    this.classes = classes;
    this.data = (AutoCloseable) data;
    Object database = classes.call("storage.NodeData", "chat", data);
    Object listener =
        Proxy.newProxyInstance(
            classes,
            new Class<?>[] {classes.named("chat.ChatListener")},
            (proxy, method, arguments) -> null);
    chat =
        (AutoCloseable)
            classes
                .named("chat.ChatStateMachine")
                .getConstructor(
                    DataSource.class, DataSource.class, classes.named("chat.ChatListener"))
                .newInstance(
                    classes.call("storage.Database", "writer", database),
                    classes.call("storage.Database", "reader", database),
                    listener);
  }

  /** Applies one entry as a batch, and returns its encoded result. */
  public byte[] apply(LogEntry entry) throws ReflectiveOperationException {
    Object kind = classes.named("raft.log.LogEntry$Kind").getField(entry.kind().name()).get(null);
    Object old =
        classes.create(
            "raft.log.LogEntry",
            entry.index(),
            entry.term(),
            entry.timestampMillis(),
            kind,
            entry.payload());
    var results = (List<?>) classes.call("chat.ChatStateMachine", "apply", chat, List.of(old));
    return (byte[]) results.getFirst();
  }

  @Override
  public void close() {
    try {
      chat.close();
      data.close();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /**
   * The classes and migrations of the old version, and its library for one-time codes, whose
   * results the rules depend on. The other libraries are today's, because a process can load
   * SQLite's native code only once.
   */
  public static final class Classes extends URLClassLoader {

    public Classes(Path jar) throws IOException {
      super(new URL[] {jar.toUri().toURL()}, OldStateMachine.class.getClassLoader());
    }

    /** Opens a state machine on SQLite. */
    public OldStateMachine open(Path folder) throws ReflectiveOperationException {
      return new OldStateMachine(this, call("storage.DataFolder", "open", null, folder, owner()));
    }

    /** Opens a state machine on PostgreSQL. */
    public OldStateMachine open(PostgresSettings at) throws ReflectiveOperationException {
      Object settings =
          create(
              "storage.PostgresSettings",
              at.host(),
              at.port(),
              at.database(),
              at.user(),
              at.password(),
              at.ca());
      return new OldStateMachine(
          this, call("storage.PostgresData", "open", null, settings, owner()));
    }

    private Object owner() throws ReflectiveOperationException {
      return create("storage.Identity", "node0", "test");
    }

    private Class<?> named(String type) throws ClassNotFoundException {
      return loadClass("dchat." + type);
    }

    private Object create(String type, Object... arguments) throws ReflectiveOperationException {
      Constructor<?> constructor =
          Arrays.stream(named(type).getConstructors())
              .filter(one -> one.getParameterCount() == arguments.length)
              .findFirst()
              .orElseThrow();
      return constructor.newInstance(arguments);
    }

    private Object call(String type, String name, Object target, Object... arguments)
        throws ReflectiveOperationException {
      Method method =
          Arrays.stream(named(type).getDeclaredMethods())
              .filter(m -> m.getName().equals(name) && m.getParameterCount() == arguments.length)
              .findFirst()
              .orElseThrow();
      method.setAccessible(true);
      return method.invoke(target, arguments);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("dchat.") && !name.startsWith("com.eatthepath.otp.")) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }

    @Override
    public URL getResource(String name) {
      return name.startsWith("db/") ? findResource(name) : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      return name.startsWith("db/") ? findResources(name) : super.getResources(name);
    }
  }
}

package dchat.storage;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;

import dchat.process.FreePorts;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A PostgreSQL server for tests, on a free port of the loopback interface and in a temporary
 * folder. It requires passwords and has the default durability settings.
 */
public final class PostgresServer implements AutoCloseable {
  static final String PASSWORD = "secret of tests";
  private static final String HOST = "127.0.0.1";

  /** PostgreSQL refuses to run as root. */
  private static final String USER = "postgres";

  /** Each differs from the value that a node sets. */
  static final Map<String, String> UNFRIENDLY =
      Map.ofEntries(
          Map.entry("statement_timeout", "2s"),
          Map.entry("lock_timeout", "1ms"),
          Map.entry("idle_in_transaction_session_timeout", "2s"),
          Map.entry("idle_session_timeout", "10s"),
          Map.entry("tcp_user_timeout", "5000"),
          Map.entry("exit_on_error", "on"),
          Map.entry("default_transaction_isolation", "serializable"),
          Map.entry("synchronous_commit", "off"),
          Map.entry("search_path", "nowhere"),
          Map.entry("standard_conforming_strings", "off"),
          Map.entry("transform_null_equals", "on"),
          Map.entry("array_nulls", "off"),
          Map.entry("bytea_output", "escape"),
          Map.entry("quote_all_identifiers", "on"),
          Map.entry("gin_fuzzy_search_limit", "1"),
          Map.entry("jit", "on"),
          Map.entry("plan_cache_mode", "force_generic_plan"),
          Map.entry("enable_indexscan", "off"),
          Map.entry("enable_indexonlyscan", "off"),
          Map.entry("enable_bitmapscan", "off"),
          Map.entry("enable_nestloop", "off"));

  private final Path programs;
  private final Path folder;
  private final int port;
  private boolean running;

  private PostgresServer(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
  }

  /** Returns why no server can be started on this machine, or nothing if one can. */
  static Optional<String> obstacle() {
    if (programs().isEmpty()) {
      return Optional.of("there is no PostgreSQL (initdb) on this machine");
    }
    if (isRoot() && !outputOf("id", "-u", USER).matches("\\d+")) {
      return Optional.of("PostgreSQL doesn't run as root, and there is no user " + USER);
    }
    return Optional.empty();
  }

  static PostgresServer create() {
    try {
      Path folder = Files.createTempDirectory("dchat-postgres-");
      if (isRoot()) {
        outputOf("chown", USER, folder.toString());
      }
      PostgresServer server = new PostgresServer(programs().orElseThrow(), folder, FreePorts.one());
      server.initialise();
      server.start();
      server.sql("postgres", "CREATE ROLE dchat LOGIN PASSWORD '" + PASSWORD + "'");
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void initialise() throws IOException {
    Path password = Files.writeString(folder.resolve("password"), PASSWORD);
    run(
        "initdb",
        "--pgdata=" + data(),
        "--username=" + USER,
        "--pwfile=" + password,
        "--auth=scram-sha-256",
        "--encoding=UTF8",
        "--no-locale",
        "--no-sync");
  }

  /** Starts the server, always on the same port. */
  public void start() {
    running = true;
    String options =
        "-p %d -c listen_addresses=%s -c unix_socket_directories= -c max_connections=200"
            .formatted(port, HOST);
    run(
        "pg_ctl",
        "-w",
        "-D",
        data(),
        "-l",
        folder.resolve("log").toString(),
        "-o",
        options,
        "start");
  }

  /**
   * Restarts the server with TLS on.
   *
   * @param rules lines that come first in pg_hba.conf
   */
  void offerTls(TlsFiles keys, String... rules) throws IOException {
    crash();
    Path data = Path.of(data());
    for (var file : Map.of("server.crt", keys.certificate(), "server.key", keys.key()).entrySet()) {
      Path copy = Files.copy(file.getValue(), data.resolve(file.getKey()), REPLACE_EXISTING);
      Files.setOwner(copy, Files.getOwner(data));
      Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
    }
    Files.writeString(data.resolve("postgresql.conf"), "ssl = on\n", APPEND);
    Path hba = data.resolve("pg_hba.conf");
    Files.writeString(hba, String.join("\n", rules) + "\n" + Files.readString(hba));
    start();
  }

  /** Stops the server like a power cut, except that the operating system's cache survives. */
  public void crash() {
    running = false;
    run("pg_ctl", "-w", "-D", data(), "-m", "immediate", "stop");
  }

  public int port() {
    return port;
  }

  public String password() {
    return PASSWORD;
  }

  /**
   * Creates a database that is owned by the role that nodes use. Its locale and defaults are as
   * unsuitable as possible, so that every test shows that a node doesn't depend on them.
   */
  public PostgresSettings database(String name) {
    boolean hasIcu = !outputOf(programs.resolve("initdb").toString(), "-V").contains(" 14.");
    String locale = hasIcu ? " TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'tr-TR'" : "";
    sql("postgres", "CREATE DATABASE \"" + name + "\" OWNER dchat" + locale);
    String alter = "ALTER ROLE dchat IN DATABASE \"" + name + "\" SET ";
    sql(
        "postgres",
        UNFRIENDLY.entrySet().stream()
            .map(setting -> alter + setting.getKey() + " = '" + setting.getValue() + "'")
            .toArray(String[]::new));
    return settings(name);
  }

  /** Does the same with PostgreSQL's own defaults, for older releases and other programs. */
  public PostgresSettings ordinaryDatabase(String name) {
    sql("postgres", "CREATE DATABASE \"" + name + "\" OWNER dchat");
    return settings(name);
  }

  PostgresSettings settings(String database) {
    return new PostgresSettings(
        HOST, port, database, "dchat", Optional.of(PASSWORD), Optional.empty());
  }

  /** Executes the statements as the superuser. */
  public void sql(String database, String... statements) {
    String url = "jdbc:postgresql://%s:%d/%s".formatted(HOST, port, database);
    try (Connection connection = DriverManager.getConnection(url, USER, PASSWORD);
        Statement statement = connection.createStatement()) {
      for (String each : statements) {
        statement.execute(each);
      }
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    try {
      if (running) {
        crash();
      }
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(java.io.File::delete);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private String data() {
    return folder.resolve("data").toString();
  }

  private void run(String program, String... options) {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("runuser", "-u", USER, "--"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(options));
    Path output = folder.resolve(program + ".out");
    try {
      // A file, because the server inherits the output and would keep a pipe open.
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new AssertionError(program + " failed: " + Files.readString(output));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the folder with PostgreSQL's programs: on the PATH, or where Debian installs them. */
  private static Optional<Path> programs() {
    Stream<Path> onPath =
        Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
            .filter(text -> !text.isEmpty())
            .map(Path::of);
    return Stream.concat(onPath, versions().stream())
        .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
        .findFirst();
  }

  private static List<Path> versions() {
    Path all = Path.of("/usr/lib/postgresql");
    if (!Files.isDirectory(all)) {
      return List.of();
    }
    try (Stream<Path> versions = Files.list(all)) {
      return versions.map(v -> v.resolve("bin")).sorted(Comparator.reverseOrder()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static String outputOf(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (var out = process.inputReader()) {
        String line = String.join(" ", out.lines().toList());
        process.waitFor();
        return line;
      }
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}

package io.phenixdb.integrations.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A private PostgreSQL server on the loopback interface. Closing it deletes its files. The
 * superuser {@code postgres} needs no password.
 *
 * <p>The programs come from the directory {@code PHENIX_POSTGRES_BIN}, from the {@code PATH}, or
 * from Debian's newest package. PostgreSQL refuses to run as root, so root starts it as the user
 * {@code postgres}. The caller supplies the JDBC driver.
 */
public final class TestPostgres implements AutoCloseable {
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  private final Path bin;
  private final Path directory;
  private final int port;
  private final String settings;

  private TestPostgres(Path bin, int port, String settings) {
    this.settings = settings;
    this.bin = bin;
    this.directory = Programs.TEMPORARY.resolve("phenix-postgres-" + port);
    this.port = port;
  }

  /** Whether a server can be started. Tests skip themselves otherwise. */
  public static boolean isInstalled() {
    return program("initdb").isPresent();
  }

  /** One of the programs beside the server, such as {@code pg_dump}. */
  public static Optional<Path> program(String name) {
    return Stream.of(
            Programs.directories("PHENIX_POSTGRES_BIN"), Programs.directories("PATH"), debian())
        .flatMap(directories -> directories)
        .map(bin -> bin.resolve("initdb"))
        .filter(Files::isExecutable)
        .findFirst()
        .map(initdb -> installed(initdb).resolveSibling(name))
        .filter(Files::isExecutable);
  }

  /** A directory on the {@code PATH} may hold links to only some of the programs. */
  private static Path installed(Path program) {
    try {
      return program.toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Path> debian() {
    if (!Files.isDirectory(DEBIAN)) {
      return Stream.empty();
    }
    try (Stream<Path> versions = Files.list(DEBIAN)) {
      return versions
          .sorted(Comparator.reverseOrder())
          .map(v -> v.resolve("bin"))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Starts a server for tests, with logical decoding and two-phase commit, and without {@code
   * fsync}.
   */
  public static TestPostgres start() throws IOException, InterruptedException {
    return start(defaultBin());
  }

  /** The programs of PostgreSQL 18 with pgvector, if {@code PHENIX_POSTGRES_18_BIN} names them. */
  public static Optional<Path> version18() {
    return Programs.directories("PHENIX_POSTGRES_18_BIN").findFirst();
  }

  private static Path defaultBin() throws IOException {
    return program("initdb")
        .map(Path::getParent)
        .orElseThrow(() -> new IOException("PostgreSQL is not installed"));
  }

  /** As {@link #start()}, with the programs of a directory. */
  public static TestPostgres start(Path bin) throws IOException, InterruptedException {
    return start(bin, "");
  }

  /** As {@link #start()}, with one setting changed: {@code name=value}. */
  public static TestPostgres startWith(String setting) throws IOException, InterruptedException {
    return start(defaultBin(), " -c " + setting);
  }

  private static TestPostgres start(Path bin, String more)
      throws IOException, InterruptedException {
    return start(
        bin,
        List.of("--encoding=UTF8", "--locale=C"),
        "-c wal_level=logical -c fsync=off -c max_prepared_transactions=100" + more);
  }

  private static TestPostgres start(Path bin, List<String> initialization, String settings)
      throws IOException, InterruptedException {
    TestPostgres server = new TestPostgres(bin, Programs.freePort(), settings);
    try {
      List<String> arguments = new ArrayList<>(initialization);
      arguments.addAll(List.of("--auth=trust", "--username=postgres", "--no-sync"));
      server.run("initdb", arguments);
      server.launch();
      return server;
    } catch (IOException e) {
      Programs.delete(server.directory);
      throw e;
    }
  }

  private void launch() throws IOException, InterruptedException {
    String options =
        "-c listen_addresses=127.0.0.1 -c unix_socket_directories='' -p %s %s"
            .formatted(port, settings);
    run("pg_ctl", List.of("-w", "-l", directory.resolve("log").toString(), "-o", options, "start"));
  }

  /** The processes that the server has now. */
  public Stream<ProcessHandle> processes() {
    ProcessHandle postmaster = postmaster();
    return Stream.concat(postmaster.descendants(), Stream.of(postmaster));
  }

  private ProcessHandle postmaster() {
    try {
      String pid = Files.readAllLines(directory.resolve("postmaster.pid")).get(0);
      return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends all processes of the server with SIGKILL, and starts it again on the same port. */
  public void killAndRestart() throws IOException, InterruptedException {
    // It must start no process that the list lacks.
    Programs.run(List.of("kill", "-STOP", Long.toString(postmaster().pid())));
    List<ProcessHandle> all = processes().toList();
    all.forEach(ProcessHandle::destroyForcibly);
    all.stream().map(ProcessHandle::onExit).toList().forEach(CompletableFuture::join);
    launch();
  }

  /**
   * Starts a server with PostgreSQL's default settings except some {@code name=value}, for
   * benchmarks.
   */
  public static TestPostgres startWithDefaults(String... except)
      throws IOException, InterruptedException {
    return startWithDefaults(defaultBin(), except);
  }

  /** As {@link #startWithDefaults(String...)}, with the programs of a directory. */
  public static TestPostgres startWithDefaults(Path bin, String... except)
      throws IOException, InterruptedException {
    return start(
        bin,
        List.of(),
        Arrays.stream(except).map(setting -> "-c " + setting).collect(Collectors.joining(" ")));
  }

  public int port() {
    return port;
  }

  /** The JDBC URL of a database, with the user. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
  }

  /** Creates an empty database and returns its URL. */
  public String createDatabase(String name) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url("postgres"));
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE " + name);
    }
    return url(name);
  }

  /** Whether an extension, such as {@code vector}, can be created. */
  public boolean hasExtension(String name) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url("postgres"));
        Statement statement = connection.createStatement()) {
      return statement
          .executeQuery("SELECT 1 FROM pg_available_extensions WHERE name = '" + name + "'")
          .next();
    }
  }

  private void run(String name, List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (Programs.runAsRoot()) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }

    command.addAll(List.of(bin.resolve(name).toString(), "-D", directory.toString()));
    command.addAll(arguments);
    Programs.run(command);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    run("pg_ctl", List.of("-w", "-m", "immediate", "stop"));
    Programs.delete(directory);
  }
}

package io.phenixdb.integrations.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A private MariaDB or MySQL server on the loopback interface, with a binary log of rows. Closing
 * it deletes its files. The user {@code root} needs no password.
 *
 * <p>The programs come from the directory {@code PHENIX_MARIADB_BIN}, from the {@code PATH}, or
 * from {@code /usr/sbin}. The caller supplies the JDBC driver.
 */
public final class TestMariaDb implements AutoCloseable {
  private static final int START_POLLS = 1200;
  private static final int POLL_MILLIS = 50;

  private final Path directory;
  private final int port;
  private final Process process;

  private TestMariaDb(Path directory, int port, Process process) {
    this.directory = directory;
    this.port = port;
    this.process = process;
  }

  /** Whether a server can be started. Tests skip themselves otherwise. */
  public static boolean isInstalled() {
    return program("mariadbd").isPresent() && program("mariadb-install-db").isPresent();
  }

  private static Optional<Path> program(String name) {
    return Stream.of(
            Programs.directories("PHENIX_MARIADB_BIN"),
            Programs.directories("PATH"),
            Stream.of(Path.of("/usr/sbin")))
        .flatMap(directories -> directories)
        .map(bin -> bin.resolve(name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts a server and waits until it accepts connections. */
  public static TestMariaDb start(String... options) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("phenix-mariadb");

    try {
      Programs.run(
          command(
              "mariadb-install-db",
              directory,
              "--auth-root-authentication-method=normal",
              "--skip-test-db"));
    } catch (IOException e) {
      Programs.delete(directory);
      throw e;
    }
    return serve(command("mariadbd", directory, options), directory);
  }

  /** MySQL's server program, if {@code PHENIX_MYSQL_BIN} names its directory. */
  public static Optional<Path> mySql() {
    return Programs.directories("PHENIX_MYSQL_BIN").map(bin -> bin.resolve("mysqld")).findFirst();
  }

  /** Starts MySQL instead of MariaDB. */
  public static TestMariaDb startMySql(String... options) throws IOException, InterruptedException {
    Path program = mySql().orElseThrow(() -> new IOException("PHENIX_MYSQL_BIN is not set"));
    Path directory = Files.createTempDirectory("phenix-mysql");
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--no-defaults",
                "--datadir=" + directory.resolve("data"),
                temporaryFolder(directory),
                "--user=" + System.getProperty("user.name"),
                "--loose-mysqlx=OFF",
                "--performance-schema=OFF",
                "--innodb-redo-log-capacity=32M",
                "--innodb-doublewrite=OFF",
                "--innodb-flush-method=nosync",
                "--innodb-flush-log-at-trx-commit=0",
                "--innodb-log-writer-threads=OFF",
                "--sync-binlog=0"));
    command.addAll(List.of(options));
    try {
      Programs.run(Stream.concat(command.stream(), Stream.of("--initialize-insecure")).toList());
    } catch (IOException e) {
      Programs.delete(directory);
      throw e;
    }
    return serve(command, directory);
  }

  private static TestMariaDb serve(List<String> command, Path directory)
      throws IOException, InterruptedException {
    int port = Programs.freePort();
    Collections.addAll(
        command,
        "--bind-address=127.0.0.1",
        "--port=" + port,
        "--socket=" + directory.resolve("socket"),
        "--character-set-server=utf8mb4",
        "--server-id=1",
        "--log-bin=binlog",
        "--binlog-format=ROW");
    Path log = directory.resolve("log");
    TestMariaDb server = new TestMariaDb(directory, port, Programs.start(command, log));
    for (int poll = 0; !Programs.read(log).contains("ready for connections"); poll++) {
      if (server.process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) || poll == START_POLLS) {
        String output = Programs.read(log);
        server.close();
        throw new IOException("the server did not start: " + output);
      }
    }
    return server;
  }

  private static List<String> command(String name, Path directory, String... arguments)
      throws IOException {
    Path program = program(name).orElseThrow(() -> new IOException("MariaDB is not installed"));
    List<String> command = new ArrayList<>(List.of(program.toString(), "--no-defaults"));
    command.add("--datadir=" + directory.resolve("data"));
    command.add(temporaryFolder(directory));
    command.addAll(List.of("--innodb-log-file-size=16M", "--innodb-flush-log-at-trx-commit=0"));
    if (Programs.runAsRoot()) {
      command.add("--user=root");
    }
    command.addAll(List.of(arguments));
    return command;
  }

  /** A server that starts deletes all temporary tables in this folder, so each needs its own. */
  private static String temporaryFolder(Path directory) throws IOException {
    return "--tmpdir=" + Files.createDirectories(directory.resolve("tmp"));
  }

  public int port() {
    return port;
  }

  /** The JDBC URL of a database, with the user. */
  public String url(String database) {
    return "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root";
  }

  /** Creates an empty database and returns its URL. */
  public String createDatabase(String name) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url(""));
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE " + name);
    }
    return url(name);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    Programs.delete(directory);
  }
}

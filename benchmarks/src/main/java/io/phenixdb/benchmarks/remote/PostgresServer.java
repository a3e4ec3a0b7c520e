package io.phenixdb.benchmarks.remote;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A new PostgreSQL server on the loopback interface, of the programs that the machine has; its
 * files are gone afterwards. It does not run as root, so that root starts it as the user postgres.
 */
public final class PostgresServer {
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

  private final Path programs;
  private final Path directory;

  private PostgresServer(Path programs, Path directory) {
    this.programs = programs;
    this.directory = directory;
  }

  /** The running server, or null where PostgreSQL is not installed. */
  public static @Nullable DatabaseServer start() throws IOException, InterruptedException {
    Path programs = programs();
    if (programs == null) {
      return null;
    }
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path directory = TEMPORARY.resolve("phenix-bench-postgres-" + port);
    PostgresServer server = new PostgresServer(programs, directory);
    try {
      server.run("initdb", "--auth=trust", "--username=postgres", "--no-sync");
      String options =
          "-c listen_addresses=127.0.0.1 -c unix_socket_directories='' -p %d".formatted(port);
      server.run("pg_ctl", "-w", "-l", directory.resolve("log").toString(), "-o", options, "start");
    } catch (IOException e) {
      server.delete();
      throw e;
    }
    return new DatabaseServer(
        "PostgreSQL",
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres",
        port,
        () -> {
          server.run("pg_ctl", "-w", "-m", "immediate", "stop");
          server.delete();
        });
  }

  /** The path of one of its programs, or null where it is not installed. */
  static @Nullable String program(String name) throws IOException {
    Path programs = programs();
    return programs == null ? null : programs.resolve(name).toString();
  }

  private static @Nullable Path programs() throws IOException {
    if (!Files.isDirectory(DEBIAN)) {
      return null;
    }
    try (Stream<Path> versions = Files.list(DEBIAN)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
          .max(Comparator.naturalOrder())
          .orElse(null);
    }
  }

  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    command.addAll(List.of(programs.resolve(program).toString(), "-D", directory.toString()));
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile("phenix-bench-postgres", ".txt");
    try {
      // To a file: the server keeps the output open that it was started with.
      Process process =
          new ProcessBuilder(command)
              .directory(TEMPORARY.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (process.waitFor() != 0) {
        throw new IOException(
            program + " failed: " + Files.readString(output, StandardCharsets.UTF_8));
      }
    } finally {
      Files.delete(output);
    }
  }

  private void delete() throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}

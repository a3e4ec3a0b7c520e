package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A server with the change feed in a process of its own, which keeps its port across restarts. */
final class ServerProcess implements AutoCloseable {
  final int port = freePort();
  private final Path directory;
  private final List<String> options;
  private Process process;

  ServerProcess(Path folder, String... options) throws IOException {
    this.directory = Files.createDirectories(folder.resolve("shop"));
    this.options = List.of(options);
    Files.writeString(directory.resolve("settings.properties"), "change_feed = on\n");
    this.process = launch();
  }

  static int freePort() {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A JVM with the class path of the tests. */
  static ProcessBuilder java(String main, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dstdout.encoding=UTF-8"));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.matches("--(add-|enable-native|sun-misc).*|-Dchronicle.*"))
        .forEach(command::add);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }

  private Path log() {
    return directory.resolveSibling("server.log");
  }

  private Process launch() throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "server",
                "--port",
                "0",
                "--postgres-port",
                Integer.toString(port),
                "--data",
                directory.toString()));
    arguments.addAll(options);
    return java("io.phenixdb.server.launch.Main", arguments)
        .redirectErrorStream(true)
        .redirectOutput(log().toFile())
        .start();
  }

  /** Waits until it accepts connections. */
  Endpoint ready() throws IOException {
    Endpoint endpoint = Endpoint.of(port, "shop", "postgres");
    while (true) {
      try {
        endpoint.run("SELECT 1");
        return endpoint;
      } catch (SQLException e) {
        assertTrue(process.isAlive(), Files.readString(log()));
        Endpoint.pause();
      }
    }
  }

  /** Kills it with SIGKILL, and starts it again. */
  void crash() throws IOException, InterruptedException {
    close();
    process = launch();
    var _ = ready();
  }

  /** Kills it with SIGKILL. */
  @Override
  public void close() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}

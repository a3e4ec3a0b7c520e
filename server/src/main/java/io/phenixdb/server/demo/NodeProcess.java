package io.phenixdb.server.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A node of a {@link LocalCluster}. Confined to one thread. */
public final class NodeProcess {
  private static final String MAIN = "io.phenixdb.server.launch.Main";
  private static final int STOP_SECONDS = 20;

  private final String id;
  private final String address;
  private final List<String> command;
  private final Path log;
  private Process process;
  private CompletableFuture<String> serving;

  NodeProcess(
      String id, Path folder, int port, List<String> flags, List<String> options, String classPath)
      throws IOException {
    this.id = id;
    this.address = "127.0.0.1:" + port;
    this.log = folder.resolve("node" + id + ".log");
    this.command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(flags);
    command.addAll(List.of("-cp", classPath));
    command.addAll(List.of(MAIN, "server", "--data", data(folder, id).toString()));
    command.addAll(List.of("--port", Integer.toString(port), "--node-id", id));
    command.addAll(options);
    this.process = launch();
    this.serving = firstLine(process);
  }

  /** The class path of this JVM. */
  public static String ownClassPath() {
    // The first is what tests run with.
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  /** Has it start with other classes from now on, such as those of another release. */
  public void useClassPath(String classPath) {
    command.set(command.lastIndexOf("-cp") + 1, classPath);
  }

  /** The directory of a node's database in the folder of a cluster. */
  public static Path data(Path folder, String id) {
    return folder.resolve("node" + id);
  }

  /** The file that has what it has told, of all its starts. */
  public Path log() {
    return log;
  }

  private Process launch() throws IOException {
    return new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  /** A server prints its URL once it accepts connections. */
  private static CompletableFuture<String> firstLine(Process started) {
    return CompletableFuture.supplyAsync(
        () -> {
          BufferedReader out =
              new BufferedReader(
                  new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
          return out.lines().findFirst().orElse("");
        },
        // Reading a pipe would hold a carrier of virtual threads until the node answers.
        task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Its number among the nodes. */
  public String id() {
    return id;
  }

  /** The CPU time that the running process has used. */
  public Duration cpuTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** Host and port for clients. */
  String address() {
    return address;
  }

  /** For connections to this node. */
  public String url() {
    return "jdbc:phenix://" + address;
  }

  /** Returns once it accepts connections. */
  public void awaitServing() throws IOException {
    if (serving.join().isEmpty()) {
      // The log may be deleted with its folder before anyone reads it.
      List<String> lines =
          new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
      List<String> last = lines.subList(Math.max(0, lines.size() - 10), lines.size());
      throw new IOException(
          "node " + id + " exited; its log ends with:\n" + String.join("\n", last));
    }
  }

  /** Ends it as a power failure would: nothing is closed. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Starts it again. */
  public void restart() throws IOException {
    process = launch();
    serving = firstLine(process);
  }

  /** Sends it a signal by its name without SIG: STOP freezes it, CONT has it continue. */
  public void signal(String name) throws IOException, InterruptedException {
    int code =
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
    if (code != 0) {
      throw new IOException("kill -" + name + " ended with " + code);
    }
  }

  /** Writes the stacks of all its threads, virtual ones included, to a file if it responds. */
  public void dumpThreads(Path file) throws IOException, InterruptedException {
    if (!process.isAlive()) {
      return;
    }
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process dump =
        new ProcessBuilder(
                jcmd,
                Long.toString(process.pid()),
                "Thread.dump_to_file",
                file.toAbsolutePath().toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!dump.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
      dump.destroyForcibly();
    }
  }

  /** Stops it gracefully, and kills it if that takes too long. */
  public void stop() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
      kill();
    }
  }
}

package io.phenixdb.torture.soak;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.server.launch.Main;
import io.phenixdb.torture.campaign.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One server, or three nodes, in processes of their own. The owner closes them. */
record Servers(
    List<Integer> postgresPorts,
    List<Integer> httpPorts,
    List<Path> directories,
    AutoCloseable processes)
    implements AutoCloseable {
  private static final int START_SECONDS = 120;

  static Servers start(Path work, Soak.Options options) throws IOException, InterruptedException {
    // The launcher gives this JVM the tuning flags of a server.
    List<String> flags =
        Stream.concat(
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(flag -> flag.startsWith("-XX:")),
                Stream.of(
                    "-Xms" + options.heapMebibytes() + "m",
                    "-Xmx" + options.heapMebibytes() + "m",
                    "-XX:+ExitOnOutOfMemoryError"))
            .toList();
    return options.shards() ? cluster(work, flags) : single(work, flags);
  }

  private static Servers single(Path work, List<String> flags)
      throws IOException, InterruptedException {
    List<Integer> ports = LocalCluster.freePorts(2);
    Path data = work.resolve("data");
    ChildProcess server =
        ChildProcess.start(
            Main.class,
            flags,
            work,
            "server",
            "--data",
            data.toString(),
            "--port",
            ports.getLast().toString(),
            "--postgres-port",
            ports.getFirst().toString());
    if (server.nextLine(START_SECONDS) == null) {
      server.close();
      throw new IOException("the server did not start: " + server.errors());
    }
    return new Servers(
        ports.subList(0, 1),
        ports.subList(1, 2),
        List.of(data),
        () -> {
          server.kill();
          server.exitCode();
        });
  }

  private static Servers cluster(Path work, List<String> flags)
      throws IOException, InterruptedException {
    List<Integer> ports = LocalCluster.freePorts(9);
    List<LocalCluster.Place> places =
        IntStream.range(0, 3)
            .mapToObj(node ->
                new LocalCluster.Place(
                    ports.get(3 + node),
                    "127.0.0.1:" + ports.get(6 + node),
                    flags,
                    NodeProcess.ownClassPath(),
                    List.of("--postgres-port", ports.get(node).toString())))
            .toList();
    LocalCluster cluster = LocalCluster.startAt(work, places, List.of());
    return new Servers(
        ports.subList(0, 3),
        ports.subList(3, 6),
        cluster.nodes().stream().map(node -> NodeProcess.data(work, node.id())).toList(),
        cluster);
  }

  /** Leads to the node that takes schema changes. */
  String url() {
    return postgresPorts.stream()
        .map(port -> "127.0.0.1:" + port)
        .collect(
            Collectors.joining(
                ",", "jdbc:postgresql://", "/postgres?user=postgres&targetServerType=primary"));
  }

  /** Of the node that has most. */
  long diskBytes() {
    return directories.stream().map(Path::toFile).mapToLong(Servers::bytes).max().orElseThrow();
  }

  /** Files that are deleted meanwhile count as empty. */
  private static long bytes(File file) {
    return file.listFiles() instanceof File[] children
        ? Arrays.stream(children).mapToLong(Servers::bytes).sum()
        : file.length();
  }

  @Override
  public void close() throws Exception {
    processes.close();
  }
}

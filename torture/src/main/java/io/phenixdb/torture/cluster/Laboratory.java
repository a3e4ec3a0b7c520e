package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.sqltests.network.Network;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.machine.Machine;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Nodes, each on a {@link Machine} of its own, and the {@link Network} between them. Nodes count
 * from 0. Thread-safe as long as each node is one thread's at a time.
 */
final class Laboratory implements AutoCloseable {
  /** The size of a cluster without zones. */
  static final int NODES = 3;

  private static final List<String> JVM_FLAGS = List.of("-XX:TieredStopAtLevel=1", "-Xmx400m");

  /** Few, so that a node is soon too far behind. */
  static final int KEPT_ENTRIES = 32;

  /** Enough for a restart, since a node of an earlier release cannot copy from an upgraded one. */
  static final int KEPT_ENTRIES_OF_AN_UPGRADE = 1024;

  private static final int LOG_LINES = 40;

  private final Path folder;
  private final Network network;

  /** The events, for watching a case while it runs. */
  private final PrintStream eventFile;

  private final List<Machine> machines = new ArrayList<>();
  private final LocalCluster cluster;
  private final List<String> events = Collections.synchronizedList(new ArrayList<>());

  /**
   * What the nodes are started with.
   *
   * @param encrypted whether they have a master key
   * @param forwarding whether programs write through followers
   * @param zones the zone of each node; empty for three nodes without zones
   */
  record Setup(boolean encrypted, boolean forwarding, String classPath, List<String> zones) {
    /** Three nodes. */
    Setup(boolean encrypted, boolean forwarding, String classPath) {
      this(encrypted, forwarding, classPath, List.of());
    }

    /** With the classes of this JVM. */
    Setup(boolean encrypted, boolean forwarding) {
      this(encrypted, forwarding, NodeProcess.ownClassPath());
    }
  }

  /** Starts everything in a folder; returns when all nodes accept connections. */
  Laboratory(Path work, Setup setup) throws IOException, InterruptedException {
    this.folder = work.toAbsolutePath();
    int size = setup.zones().isEmpty() ? NODES : setup.zones().size();
    List<Integer> ports = LocalCluster.freePorts(2 * size);
    this.network = new Network(folder, ports.subList(size, 2 * size));
    try {
      List<LocalCluster.Place> places = new ArrayList<>();
      for (int node = 0; node < size; node++) {
        String id = Integer.toString(node + 1);
        machines.add(new Machine(folder.resolve("machine" + id), NodeProcess.data(folder, id)));
        List<String> flags = new ArrayList<>(JVM_FLAGS);
        flags.addAll(List.of(machines.getLast().flag(), network.flag(node)));
        places.add(
            new LocalCluster.Place(
                ports.get(node),
                network.address(node),
                flags,
                setup.classPath(),
                setup.zones().isEmpty() ? List.of() : List.of("--zone", setup.zones().get(node))));
      }
      int kept =
          setup.classPath().equals(NodeProcess.ownClassPath())
              ? KEPT_ENTRIES
              : KEPT_ENTRIES_OF_AN_UPGRADE;
      List<String> options =
          new ArrayList<>(List.of("--cluster-kept-entries", Integer.toString(kept)));
      if (setup.forwarding()) {
        options.add("--forward-writes");
      }
      if (setup.encrypted()) {
        Path key = Files.writeString(folder.resolve("master.key"), "5a".repeat(32));
        options.addAll(List.of("--encryption-key", key.toString()));
      }
      this.cluster = LocalCluster.startAt(folder, places, options);
      this.eventFile =
          new PrintStream(
              Files.newOutputStream(folder.resolve("events.txt")), true, StandardCharsets.UTF_8);
    } catch (IOException | InterruptedException | RuntimeException e) {
      network.close();
      throw e;
    }
  }

  LocalCluster cluster() {
    return cluster;
  }

  NodeProcess node(int node) {
    return cluster.nodes().get(node);
  }

  /** The directory of a node's database. */
  Path data(int node) {
    return NodeProcess.data(folder, node(node).id());
  }

  Machine machine(int node) {
    return machines.get(node);
  }

  Network network() {
    return network;
  }

  int size() {
    return machines.size();
  }

  /** All nodes but some. */
  int[] others(int... nodes) {
    return IntStream.range(0, size())
        .filter(other -> IntStream.of(nodes).noneMatch(node -> node == other))
        .toArray();
  }

  /** Starts nodes that do not run; returns when they accept connections. */
  void restart(int... nodes) throws IOException {
    for (int node : nodes) {
      node(node).restart();
    }
    for (int node : nodes) {
      node(node).awaitServing();
    }
  }

  /** Notes what was done, for {@link #story}. */
  void note(String event) {
    String line = Instant.now() + " " + event;
    events.add(line);
    eventFile.println(line);
  }

  /** How often the nodes have written some words to their logs. */
  long timesLogged(String words) throws IOException {
    long times = 0;
    for (NodeProcess node : cluster.nodes()) {
      times += Files.readAllLines(node.log()).stream().filter(line -> line.contains(words)).count();
    }
    return times;
  }

  /** Fails a case in which a replica diverged. Its automatic repair would otherwise hide that. */
  void checkNoDivergence(Tally tally) throws IOException {
    if (timesLogged("has diverged from the leader") > 0) {
      tally.fail("DIVERGED", "a replica could not apply a commit of its leader; see the logs");
    }
  }

  /** Returns when the nodes have logged some words this many times. */
  void awaitLogged(String words, long times) throws IOException, InterruptedException {
    long end = System.nanoTime() + Client.PATIENCE_NANOS;
    while (timesLogged(words) < times) {
      if (System.nanoTime() - end > 0) {
        throw new IOException("no node has said '" + words + "'");
      }
      Thread.sleep(Client.PAUSE_MILLIS);
    }
  }

  /** Writes what was done, and the log and a thread dump of each node, to a folder. */
  void saveEvidence(Path target) throws IOException, InterruptedException {
    Files.write(target.resolve("events.txt"), List.copyOf(events));
    for (NodeProcess node : cluster.nodes()) {
      Files.copy(node.log(), target.resolve(node.log().getFileName()));
      node.dumpThreads(target.resolve("node" + node.id() + ".threads"));
    }
  }

  /** What was done, and what the nodes said last. */
  String story() throws IOException {
    List<String> story = new ArrayList<>(events);
    for (NodeProcess node : cluster.nodes()) {
      List<String> lines =
          Files.readAllLines(node.log()).stream().filter(line -> !line.startsWith("\t")).toList();
      story.add("---- node " + node.id());
      story.addAll(lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }
    return String.join("\n", story);
  }

  @Override
  public void close() throws IOException {
    cluster.nodes().forEach(NodeProcess::kill);
    eventFile.close();
    network.close();
  }
}

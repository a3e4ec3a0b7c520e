package io.phenixdb.benchmarks.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the server processes of this JVM have asked of Linux so far.
 *
 * @param writes system calls that write to a socket or a file; each message takes at most one
 * @param flushes of all disks of the machine; concurrent syncs can share one
 * @param switches context switches, by thread
 */
record ServerCounts(long writes, long flushes, Map<Path, Long> switches) {
  private static final Path PROCESSES = Path.of("/proc");

  /** The position of the flush requests in a disk's statistics. */
  private static final int FLUSHES = 15;

  static ServerCounts now() throws IOException {
    long writes = 0;
    Map<Path, Long> switches = new HashMap<>();
    for (ProcessHandle server : ProcessHandle.current().children().toList()) {
      Path process = PROCESSES.resolve(Long.toString(server.pid()));
      writes += sum(process.resolve("io"), "syscw:");
      for (Path thread : list(process.resolve("task"))) {
        switches.put(thread, sum(thread.resolve("status"), "voluntary_ctxt_switches:"));
      }
    }
    long flushes = 0;
    for (Path disk : list(Path.of("/sys/block"))) {
      String[] fields = Files.readString(disk.resolve("stat")).strip().split(" +", -1);
      flushes += fields.length > FLUSHES ? Long.parseLong(fields[FLUSHES]) : 0;
    }
    return new ServerCounts(writes, flushes, switches);
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** The sum of the numbers after a label; 0 for a thread that has ended. */
  private static long sum(Path file, String label) throws IOException {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.contains(label))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
          .sum();
    } catch (IOException e) {
      if (!Files.exists(file)) {
        return 0;
      }
      throw e;
    }
  }

  /** The context switches since an earlier moment, of the threads that still run. */
  long switchesSince(ServerCounts earlier) {
    return switches.entrySet().stream()
        .mapToLong(
            now -> Math.max(0, now.getValue() - earlier.switches.getOrDefault(now.getKey(), 0L)))
        .sum();
  }
}

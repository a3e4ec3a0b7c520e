package io.phenixdb.executor.monitor.hardware;

import io.phenixdb.storage.kernel.VectorKernels;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the machine, and what was chosen because of it. Thread-safe. */
public final class Hardware {
  private static final int SYNCS = 5;
  private static final int SYNC_BYTES = 4096;

  private final Path root;
  private final @Nullable Path directory;
  private final int cores = Runtime.getRuntime().availableProcessors();

  /** Guarded by this. */
  private @Nullable Long syncMicros;

  /**
   * A property of the machine.
   *
   * @param value null if there is none or it is unknown
   * @param effect what was chosen because of it, or null
   */
  public record Fact(String name, @Nullable String value, @Nullable String effect) {}

  /**
   * A machine.
   *
   * @param root of the file system, which has {@code sys} and {@code proc}
   * @param directory of the database; null if nothing may be written
   */
  public Hardware(Path root, @Nullable Path directory) {
    this.root = root;
    this.directory = directory;
  }

  /** The facts. The first call times a few syncs of the disk. */
  public List<Fact> facts() {
    long heap = HeapLimit.JVM_BYTES;
    Long numaNodes = numaNodes();
    Double cpuLimit = cpuLimit();
    Long memoryLimit = memoryLimit();
    Long sync = syncMicros();
    return List.of(
        fact("cores", cores, "a statement uses up to " + cores + " threads"),
        fact("heap_bytes", heap, "statements and new rows may each use half of it"),
        fact("vector_kernels", VectorKernels.best().description(), "they compute the distances"),
        fact("numa_nodes", numaNodes, "threads and memory are not bound to nodes"),
        fact("container_cpu_limit", cpuLimit, "the JVM counts no more cores than this"),
        fact("container_memory_limit", memoryLimit, "the default heap is a share of it"),
        fact("disk_sync_micros", sync, "a durable commit waits this long; others share its sync"));
  }

  private static Fact fact(String name, @Nullable Object value, String effect) {
    return value == null ? new Fact(name, null, null) : new Fact(name, value.toString(), effect);
  }

  /** The same in one line, for the start of a server. */
  public String summary() {
    long heapMebibytes = HeapLimit.JVM_BYTES >> 20;
    return String.format(
        Locale.ROOT,
        "hardware: %d cores, NUMA nodes %s, CPU limit %s, memory limit %s, disk sync %s;"
            + " chosen: vector kernels %s, %d threads per statement, %d of %d MiB heap for"
            + " statements",
        cores,
        Objects.toString(numaNodes(), "unknown"),
        Objects.toString(cpuLimit(), "none"),
        memoryLimit() instanceof Long bytes ? (bytes >> 20) + " MiB" : "none",
        syncMicros() instanceof Long micros ? micros + " us" : "unknown",
        VectorKernels.best().description(),
        cores,
        heapMebibytes / 2,
        heapMebibytes);
  }

  private @Nullable Long numaNodes() {
    String online = read(root.resolve("sys/devices/system/node/online"));
    return online == null ? null : Long.valueOf(CpuList.parse(online).cardinality());
  }

  /** In cores. */
  private @Nullable Double cpuLimit() {
    Stream<String> unified = groupFiles("cpu.max");
    String legacy =
        read(root.resolve("sys/fs/cgroup/cpu/cpu.cfs_quota_us"))
            + " "
            + read(root.resolve("sys/fs/cgroup/cpu/cpu.cfs_period_us"));
    return Stream.concat(unified, Stream.of(legacy))
        .filter(limit -> limit.matches("\\d+ \\d+"))
        .map(limit -> limit.split(" ", 2))
        .map(parts -> Double.parseDouble(parts[0]) / Double.parseDouble(parts[1]))
        .min(Double::compare)
        .orElse(null);
  }

  /** For no limit, version 2 of control groups has a word, and version 1 a number of 19 digits. */
  private @Nullable Long memoryLimit() {
    String legacy = read(root.resolve("sys/fs/cgroup/memory/memory.limit_in_bytes"));
    return Stream.concat(groupFiles("memory.max"), Stream.ofNullable(legacy))
        .filter(limit -> limit.matches("\\d{1,18}"))
        .map(Long::valueOf)
        .min(Long::compare)
        .orElse(null);
  }

  /** A file of the process's control group (version 2) and of each group above it. */
  private Stream<String> groupFiles(String name) {
    Path top = root.resolve("sys/fs/cgroup");
    Path own =
        Objects.toString(read(root.resolve("proc/self/cgroup")), "")
            .lines()
            .filter(line -> line.startsWith("0::/") && !line.contains(".."))
            .map(line -> top.resolve(line.substring("0::/".length())))
            .findFirst()
            .orElse(top);
    return Stream.iterate(own, group -> group != null && group.startsWith(top), Path::getParent)
        .map(group -> read(group.resolve(name)))
        .filter(Objects::nonNull);
  }

  private static @Nullable String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException absent) {
      return null;
    }
  }

  /** The median time of overwriting a page and syncing it; null if that is not possible. */
  private synchronized @Nullable Long syncMicros() {
    if (syncMicros == null && directory != null) {
      // It is unlinked as soon as it is open, so a crash leaves nothing behind.
      Path probe = directory.resolve("sync-" + UUID.randomUUID() + ".tmp");
      try (FileChannel file =
          FileChannel.open(
              probe,
              StandardOpenOption.CREATE_NEW,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE)) {
        long[] nanos = new long[SYNCS];
        for (int i = 0; i < SYNCS; i++) {
          long start = System.nanoTime();
          file.write(ByteBuffer.allocate(SYNC_BYTES), 0);
          file.force(false);
          nanos[i] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        syncMicros = Math.ceilDiv(nanos[SYNCS / 2], 1000);
      } catch (IOException unwritable) {
        return null;
      }
    }
    return syncMicros;
  }
}

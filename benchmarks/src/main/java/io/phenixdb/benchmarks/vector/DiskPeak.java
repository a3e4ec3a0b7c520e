package io.phenixdb.benchmarks.vector;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Samples the disk space of a folder. On Linux, this includes deleted files that this process still
 * maps, such as temporary ones.
 */
final class DiskPeak implements AutoCloseable {
  private static final Path MAPPINGS = Path.of("/proc/self/maps");
  private static final long PAUSE_MILLIS = 250;

  private final Path folder;
  private final AtomicLong peakBytes = new AtomicLong();
  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

  DiskPeak(Path folder) {
    this.folder = folder;
    var _ = sampler.scheduleWithFixedDelay(this::peakBytes, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Takes a sample, and returns the largest so far. */
  long peakBytes() {
    return peakBytes.accumulateAndGet(deletedBytes() + namedBytes(), Math::max);
  }

  /** The size of the files that the folder lists. */
  long namedBytes() {
    return bytes(folder.toFile());
  }

  private static long bytes(File file) {
    File[] entries = file.listFiles();
    return entries == null
        ? file.length()
        : Arrays.stream(entries).mapToLong(DiskPeak::bytes).sum();
  }

  private long deletedBytes() {
    try (Stream<String> lines = Files.exists(MAPPINGS) ? Files.lines(MAPPINGS) : Stream.empty()) {
      return lines
          .filter(line -> line.endsWith("(deleted)") && line.contains(folder.toString()))
          .map(line -> line.split("[- ]", 3))
          .mapToLong(range -> Long.parseLong(range[1], 16) - Long.parseLong(range[0], 16))
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    sampler.close();
  }
}

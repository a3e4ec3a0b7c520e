package io.phenixdb.executor.monitor.cost;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the energy counters of Linux's power capping framework, and the busy time of all cores.
 *
 * @param root of the file system
 */
record RaplCounters(Path root) {
  private static final double TICKS_PER_SECOND = 100;

  /** The positions of user, nice, system, irq and softirq in the first line of /proc/stat. */
  private static final List<Integer> BUSY_FIELDS = List.of(1, 2, 3, 6, 7);

  /** A counter, which starts again from 0 after its range. */
  private record Zone(long microjoules, long rangeMicrojoules) {}

  /** The counters at one time. */
  record Reading(Map<Path, Zone> zones, long busyTicks) {
    /** The energy since an earlier reading per second of CPU time; NaN if that cannot be told. */
    double wattsPerBusyCore(Reading earlier) {
      long microjoules = 0;
      for (Map.Entry<Path, Zone> entry : zones.entrySet()) {
        Zone now = entry.getValue();
        long used =
            now.microjoules() - earlier.zones.getOrDefault(entry.getKey(), now).microjoules();
        microjoules += used < 0 ? used + now.rangeMicrojoules() : used;
      }
      // Some virtual machines have counters that stand still.
      return microjoules <= 0 || busyTicks <= earlier.busyTicks
          ? Double.NaN
          : microjoules / 1e6 / ((busyTicks - earlier.busyTicks) / TICKS_PER_SECOND);
    }
  }

  /** The counters of packages and memory, whose zones do not overlap; null if unreadable. */
  @Nullable Reading read() {
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(root.resolve("sys/class/powercap"), "intel-rapl:*")) {
      Map<Path, Zone> zones = new HashMap<>();
      for (Path zone : folders) {
        String name = Files.readString(zone.resolve("name")).strip();
        if (name.startsWith("package") || name.equals("dram")) {
          zones.put(zone, new Zone(number(zone, "energy_uj"), number(zone, "max_energy_range_uj")));
        }
      }
      return zones.isEmpty() ? null : new Reading(zones, busyTicks());
    } catch (IOException | NumberFormatException unreadable) {
      return null;
    }
  }

  private static long number(Path zone, String file) throws IOException {
    return Long.parseLong(Files.readString(zone.resolve(file)).strip());
  }

  private long busyTicks() throws IOException {
    String[] fields = Files.readString(root.resolve("proc/stat")).split("\\s+", -1);
    return BUSY_FIELDS.stream()
        .filter(field -> field < fields.length)
        .mapToLong(field -> Long.parseLong(fields[field]))
        .sum();
  }
}

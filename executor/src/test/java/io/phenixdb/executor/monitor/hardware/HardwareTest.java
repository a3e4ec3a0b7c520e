package io.phenixdb.executor.monitor.hardware;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SystemSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The hardware and the settings of the process, with a tree of files like Linux's. */
class HardwareTest {
  @TempDir Path root;
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final SystemSettings settings = new SystemSettings(database.engine().settings());
  private final RecordedCalls calls = new RecordedCalls();

  /** A system that can lock two MiB. */
  private static final class RecordedCalls implements SystemCalls {
    final Map<Integer, String> cores = new TreeMap<>();
    final Map<Long, Long> locked = new TreeMap<>();

    @Override
    public void setAffinity(int threadId, BitSet allowed) {
      cores.put(threadId, allowed.toString());
    }

    @Override
    public void lock(long address, long bytes) throws IOException {
      if (bytes > 2 << 20) {
        throw new IOException("refused");
      }
      locked.put(address, bytes);
    }

    @Override
    public void unlockAll() {
      locked.clear();
    }
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content + "\n");
  }

  private String fact(String name) {
    return new Hardware(root, null)
        .facts().stream()
            .filter(fact -> fact.name().equals(name))
            .findFirst()
            .orElseThrow()
            .value();
  }

  @Test
  void theTightestLimitOfTheControlGroupsCounts() throws IOException {
    write("sys/devices/system/node/online", "0-1,3");
    write("proc/self/cgroup", "0::/outer/inner");
    write("sys/fs/cgroup/outer/cpu.max", "150000 100000");
    write("sys/fs/cgroup/outer/inner/cpu.max", "max 100000");
    write("sys/fs/cgroup/outer/memory.max", "4294967296");
    write("sys/fs/cgroup/outer/inner/memory.max", "1073741824");
    assertEquals("3", fact("numa_nodes"));
    assertEquals("1.5", fact("container_cpu_limit"));
    assertEquals("1073741824", fact("container_memory_limit"));
    String line = new Hardware(root, root).summary();
    assertTrue(
        line.matches(".*NUMA nodes 3, CPU limit 1.5, memory limit 1024 MiB, disk sync \\d+ us;.*"),
        line);
    try (Stream<Path> files = Files.list(root)) {
      assertEquals(2, files.count());
    }
  }

  @Test
  void controlGroupsOfVersionOneAreReadAndNoLimitIsNull() throws IOException {
    assertNull(fact("container_cpu_limit"));
    assertNull(fact("numa_nodes"));
    assertNull(fact("disk_sync_micros"));
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "50000");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    assertEquals("0.5", fact("container_cpu_limit"));
    assertNull(fact("container_memory_limit"));
  }

  @Test
  void threadsThatRunStatementsAreSpreadOverTheAllowedCores() throws IOException {
    write("proc/self/status", "Name:\tjava\nCpus_allowed_list:\t2,5");
    write("proc/self/task/1/comm", "java");
    write("proc/self/task/2/comm", "phenix worker 0");
    ProcessSettings process = new ProcessSettings(root, settings, null, calls);
    assertEquals(List.of(), settings.set("pin_threads", "on"));
    write("proc/self/task/3/comm", "phenix-http-17");
    write("proc/self/task/4/comm", "phenix-tiers");
    process.renew();
    assertEquals(Map.of(2, "{2}", 3, "{5}", 4, "{2, 5}"), calls.cores);
    settings.set("pin_threads", "off");
    assertEquals(Set.of("{2, 5}"), Set.copyOf(calls.cores.values()));
  }

  @Test
  void anonymousMemoryIsLockedUntilTheSystemRefuses() throws IOException {
    String maps =
        """
        100000-200000 rw-p 00000000 00:00 0
        200000-300000 ---p 00000000 00:00 0
        300000-400000 rw-s 00000000 08:01 77   /data/1.seg
        """;
    write("proc/self/maps", maps);
    ProcessSettings process = new ProcessSettings(root, settings, null, calls);
    assertEquals(List.of(), settings.set("lock_memory", "on"));
    assertEquals(Map.of(0x100000L, 0x100000L), calls.locked);
    assertEquals("on", process.facts().getLast().value());

    write("proc/self/maps", maps + "400000-900000 rw-p 00000000 00:00 0");
    process.renew();
    assertEquals(Map.of(), calls.locked);
    assertEquals("off", process.facts().getLast().value());
    assertTrue(settings.set("lock_memory", "on").getFirst().contains("ulimit -l"));
  }

  @Test
  void onAnotherSystemTheSettingsWarnAndChangeNothing() {
    try (ProcessSettings process = new ProcessSettings(root, settings, null, calls)) {
      for (Hardware.Fact fact : process.facts()) {
        assertEquals(
            List.of(fact.name() + " has no effect: it needs Linux"),
            settings.set(fact.name(), "on"));
      }
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void linuxPinsAThreadAndLetsItGoAgain() throws Exception {
    Callable<String> cores =
        () ->
            Files.readAllLines(Path.of("/proc/thread-self/status")).stream()
                .filter(line -> line.startsWith("Cpus_allowed_list"))
                .findFirst()
                .orElseThrow();
    try (Session session = database.connect("");
        ExecutorService worker =
            Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("phenix worker").factory())) {
      String all = worker.submit(cores).get();
      Sessions.run(session, "ALTER SYSTEM SET pin_threads = on");
      assertEquals(1, CpuList.parse(worker.submit(cores).get()).cardinality());
      assertEquals(
          "on",
          Sessions.value(session, "SELECT \"value\" FROM sys.hardware WHERE name = 'pin_threads'"));
      Sessions.run(session, "ALTER SYSTEM RESET pin_threads");
      assertEquals(all, worker.submit(cores).get());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCallThatLinuxRefusesTellsItsError() {
    IOException refused = assertThrows(IOException.class, () -> new LinuxCalls().lock(4096, 4096));
    assertTrue(refused.getMessage().matches("mlock2 failed with errno \\d+"), refused.getMessage());
  }
}

package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.monitor.cost.EnergyMeter;
import io.phenixdb.executor.monitor.cost.PowerSampler;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.setting.SystemSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Energy from a tree of files like Linux's. */
class EnergyMeterTest {
  @TempDir Path root;
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final TurnedClock clock = new TurnedClock();
  private Duration cpu = Duration.ZERO;
  private PowerSampler sampler;
  private EnergyMeter meter;

  @BeforeEach
  void create() {
    sampler = new PowerSampler(root, () -> cpu, clock);
    meter = new EnergyMeter(sampler, new SystemSettings(database.engine().settings()));
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void zone(String id, String name, long joules) throws IOException {
    Path zone = Files.createDirectories(root.resolve("sys/class/powercap/intel-rapl:" + id));
    Files.writeString(zone.resolve("name"), name + "\n");
    Files.writeString(zone.resolve("energy_uj"), joules + "000000\n");
    Files.writeString(zone.resolve("max_energy_range_uj"), "10000000000\n");
  }

  private void busy(long seconds) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("proc")).resolve("stat"),
        "cpu  %d 0 %d %d 9 0 0 0 0 0\ncpu0 1 2 3\n".formatted(seconds * 75, seconds * 25, seconds));
  }

  /** A minute passes in which this process keeps half a core busy. */
  private void sampleAfterAMinute() {
    clock.now = clock.now.plus(Duration.ofMinutes(1));
    cpu = cpu.plusSeconds(30);
    sampler.sample();
  }

  @Test
  void packagesAndMemoryAreSharedByCpuTimeAlsoWhenACounterWraps() throws IOException {
    zone("0", "package-0", 9_000);
    zone("0:0", "core", 0);
    zone("0:1", "dram", 100);
    busy(1_000);
    sampler.sample();
    zone("0", "package-0", 200);
    zone("0:0", "core", 900);
    zone("0:1", "dram", 340);
    busy(1_120);
    sampleAfterAMinute();
    // 1,200 and 240 joules for 120 seconds of CPU time.
    assertEquals(EnergyMeter.Source.RAPL, meter.source());
    assertEquals(12, meter.watts(1), 1e-9);
    assertEquals(6, meter.processWatts(), 1e-9);

    Files.delete(root.resolve("sys/class/powercap/intel-rapl:0/energy_uj"));
    sampleAfterAMinute();
    assertEquals(EnergyMeter.Source.ESTIMATE, meter.source());
  }

  @Test
  void withoutCountersThatRunPowerIsEstimatedFromCpuTime() throws IOException {
    sampler.sample();
    assertTrue(Double.isNaN(meter.processWatts()));
    zone("0", "package-0", 5);
    for (int minute = 1; minute <= 2; minute++) {
      busy(60 * minute);
      sampleAfterAMinute();
      assertEquals(EnergyMeter.Source.ESTIMATE, meter.source());
      assertEquals(2.5, meter.processWatts(), 1e-9);
    }
  }
}

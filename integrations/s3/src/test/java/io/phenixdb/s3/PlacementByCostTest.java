package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Placement by cost, and the reports on health and costs, with a tier in a bucket. */
@ExtendWith(SharedStore.class)
class PlacementByCostTest {
  private static final double GIB = 1 << 30;

  @TempDir Path folder;

  @Test
  void idleRowsGoToTheBucketAndAreChargedAtItsPrice(TestStore store) throws IOException {
    try (TestDatabase database = TestDatabase.open(folder, store)) {
      database.run(
          "CREATE TIER archive WITH (location = 's3://rows/placement')",
          "CREATE TABLE busy AS SELECT 'note ' || x AS note FROM generate_series(1, 2000) AS g(x)",
          "CREATE TABLE idle AS SELECT * FROM busy",
          "CHECKPOINT",
          "ALTER SYSTEM SET disk_price_per_gib = 730",
          "ALTER SYSTEM SET remote_price_per_gib = 73",
          "ALTER SYSTEM SET placement_goal = cost",
          "ALTER TABLE idle ADD TIER POLICY away MOVE TO archive AFTER INTERVAL '0' DAY");
      List<Object> policy = database.rows("EXPLAIN TIER POLICY away").getFirst();
      assertEquals(0.9 * (Long) policy.get(3) / GIB, (Double) policy.get(5), 1e-9);
      assertEquals(30 - 0.035, (Double) policy.get(6), 1e-9);
      database.run("ALTER TABLE idle DROP TIER POLICY away", "CHECKPOINT");
    }
    try (TestDatabase database = TestDatabase.openLater(folder, Duration.ofDays(2))) {
      database.run("SELECT MAX(note) FROM busy", "CHECKPOINT", "CHECKPOINT");
      assertEquals(
          List.of(List.of("busy", "COLD"), List.of("idle", "ARCHIVE")),
          database.rows("SELECT table_name, tier FROM sys.tiers WHERE row_count > 0 ORDER BY 1"));
      List<List<Object>> bytes =
          database.rows("SELECT bytes FROM sys.tiers WHERE row_count > 0 ORDER BY table_name");
      assertEquals(
          ((Long) bytes.get(0).getFirst() + 0.1 * (Long) bytes.get(1).getFirst()) / GIB,
          (Double) database.value("SELECT SUM(hourly_cost) FROM sys.costs"),
          1e-15);
      store.takeRequests();
      assertEquals(
          List.of(Arrays.asList(2000L, null)),
          database.rows(
              "SELECT value_count, entropy_bits FROM sys.segment_health WHERE tier = 'ARCHIVE'"));
      assertEquals(0, store.takeRequests().size());
    }
  }
}

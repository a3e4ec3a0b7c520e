package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.engine.report.SegmentHeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a database knows of how it is read. */
class HeatTest {
  private static final int ROWS = 2048;

  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("name", DataType.VARCHAR)
          .key(0)
          .define();

  @TempDir Path folder;

  private final MovingClock clock = new MovingClock();

  private StorageEngine open() {
    return DatabaseFiles.open(
        new StorageOptions(folder, true, Durability.OFF, 10, 1024, null, false, clock),
        new NoDerivedIndexes());
  }

  /** A table in two segments. */
  private StorageEngine create() {
    StorageEngine engine = open();
    Tables.create(engine, TABLE);
    Object[][] rows = new Object[ROWS][];
    for (int i = 0; i < ROWS; i++) {
      rows[i] = row(i, "name " + i);
    }
    Tables.insert(engine, TABLE, rows);
    engine.checkpoint();
    assertEquals(2, engine.heat().size());
    return engine;
  }

  private static void lookUp(StorageEngine engine, long key, int times) {
    for (int i = 0; i < times; i++) {
      try (Transaction transaction = Tables.begin(engine)) {
        assertEquals(List.of(key, "name " + key), Tables.get(transaction, TABLE, key));
      }
    }
  }

  @Test
  void lookupsCountForTheSegmentOfTheRow() {
    try (StorageEngine engine = create()) {
      long created = clock.millis();
      clock.advance(Duration.ofMinutes(5));
      lookUp(engine, 1, 3);
      lookUp(engine, 2, 2);
      SegmentHeat first = engine.heat().getFirst();
      assertEquals(5, first.lookups());
      assertEquals(0, first.scans());
      assertEquals(clock.millis(), first.lastLookupMillis());
      assertEquals(created, first.lastScanMillis());
      SegmentHeat second = engine.heat().getLast();
      assertEquals(0, second.lookups());
      assertEquals(created, second.lastReadMillis());
    }
  }

  @Test
  void scansCountForTheSegmentsThatTheyRead() {
    try (StorageEngine engine = create()) {
      clock.advance(Duration.ofMinutes(5));
      Tables.scan(engine, TABLE);
      Tables.scan(engine, TABLE);
      for (SegmentHeat heat : engine.heat()) {
        assertEquals(2, heat.scans());
        assertEquals(0, heat.lookups());
        assertEquals(clock.millis(), heat.lastReadMillis());
      }
    }
  }

  @Test
  void whatTheEngineReadsForItselfDoesNotCount() {
    try (StorageEngine engine = create()) {
      long created = clock.millis();
      clock.advance(Duration.ofMinutes(5));
      engine.checkpoint();
      engine.applyTierPolicies();
      assertTrue(engine.check().problems().isEmpty());
      for (SegmentHeat heat : engine.heat()) {
        assertEquals(created, heat.lastReadMillis());
      }
    }
  }

  @Test
  void aReadCountsHalfAfterADay() {
    try (StorageEngine engine = create()) {
      lookUp(engine, 1, 12);
      assertEquals(12, engine.heat().getFirst().lookups());
      clock.advance(Duration.ofDays(1));
      assertEquals(6, engine.heat().getFirst().lookups());
      clock.advance(Duration.ofDays(2));
      assertEquals(1, engine.heat().getFirst().lookups());
    }
  }

  @Test
  void rowsKeepTheirHeatWhereverTheyMove() {
    try (StorageEngine engine = create()) {
      lookUp(engine, 1, 9);
      lookUp(engine, 2000, 5);
      engine.heat();
      clock.advance(Duration.ofHours(3));
      long moved = engine.moveToTier(TABLE, all(), Tier.COLD, rows -> {});
      assertEquals(ROWS, moved);
      assertEquals("ALTER TABLE ... SET TIER", engine.tierMoves().getFirst().reason());
      List<SegmentHeat> heats = engine.heat();
      assertEquals(14, heats.stream().mapToLong(SegmentHeat::lookups).sum());
      for (SegmentHeat heat : heats) {
        assertEquals(Tier.COLD, heat.tier());
        assertEquals(clock.millis() - Duration.ofHours(3).toMillis(), heat.lastReadMillis());
      }
    }
  }

  private static RowIdSet all() {
    RowIdSet all = new RowIdSet();
    for (long id = 1; id <= ROWS; id++) {
      all.add(id);
    }
    return all;
  }

  @Test
  void heatSurvivesReopening() {
    List<SegmentHeat> before;
    try (StorageEngine engine = create()) {
      lookUp(engine, 1, 9);
      Tables.scan(engine, TABLE);
      before = engine.heat();
    }
    clock.advance(Duration.ofMinutes(30));
    try (StorageEngine engine = open()) {
      assertEquals(before, engine.heat());
    }
  }

  @Test
  void aDamagedFileIsPassedOver() throws IOException {
    create().close();
    Path file = folder.resolve(HeatFile.NAME);
    byte[] bytes = Files.readAllBytes(file);
    for (int damage : new int[] {0, 5, bytes.length / 2, bytes.length - 1}) {
      byte[] other = bytes.clone();
      other[damage] ^= 1;
      Files.write(file, other);
      clock.advance(Duration.ofHours(1));
      try (StorageEngine engine = open()) {
        assertEquals(clock.millis(), engine.heat().getFirst().lastReadMillis());
        lookUp(engine, 1, 1);
      }
    }
    Files.write(file, new byte[3]);
    open().close();
    Files.delete(file);
    open().close();
    assertTrue(Files.exists(file));
  }

  @Test
  void aReaderAloneWritesNothing() throws IOException {
    create().close();
    Files.delete(folder.resolve(HeatFile.NAME));
    StorageOptions options = StorageOptions.at(folder).forReading();
    try (StorageEngine engine = DatabaseFiles.open(options, new NoDerivedIndexes())) {
      lookUp(engine, 1, 1);
      assertEquals(1, engine.heat().getFirst().lookups());
    }
    assertFalse(Files.exists(folder.resolve(HeatFile.NAME)));
  }

  @Test
  void classesAreByReadsOfARow() {
    assertEquals(HeatClass.BUSY, HeatClass.of(64));
    assertEquals(HeatClass.REGULAR, HeatClass.of(63));
    assertEquals(HeatClass.OCCASIONAL, HeatClass.of(2));
    assertEquals(HeatClass.IDLE, HeatClass.of(1.9));
  }
}

package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.HotMemory.Overflow;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates beside large texts and vectors, compared with a sorted map. */
@Tag("long")
class SharedValuesTest {
  private static final int DIMENSION = 512;
  private static final int KEYS = 12;
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("hits", DataType.BIGINT)
          .with("body", DataType.VARCHAR)
          .with("embedding", DataType.vector(DIMENSION, VectorElement.FLOAT32))
          .key(0)
          .define();

  /** A row; the numbers stand for its large values, and 0 for NULL. */
  private record Row(long id, long hits, int body, int embedding) {
    Row hit() {
      return new Row(id, hits + 1, body, embedding);
    }

    Object[] values() {
      float[] vector = new float[DIMENSION];
      Arrays.fill(vector, embedding + 0.1f);
      return Tables.row(id, hits, text(), embedding == 0 ? null : vector);
    }

    List<Object> read() {
      return Arrays.asList(
          id,
          hits,
          text(),
          embedding == 0 ? null : Collections.nCopies(DIMENSION, embedding + 0.1f));
    }

    private String text() {
      return body == 0 ? null : (body + " ").repeat(body % 7 == 0 ? 1 : 2_000);
    }
  }

  @TempDir private Path folder;
  private final TreeMap<Long, Row> model = new TreeMap<>();
  private int crashes;
  private StorageEngine engine;

  private void open(Path path, long budgetBytes) {
    engine =
        DatabaseFiles.open(
            new StorageOptions(
                    path, true, Durability.OFF, 10, 65_536, null, false, Clock.systemUTC())
                .with(new HotMemory(budgetBytes, Overflow.FREEZE)),
            new NoDerivedIndexes());
  }

  private void create(Path path, int rows, long budgetBytes) {
    open(path, budgetBytes);
    Tables.create(engine, TABLE);
    for (int id = 0; id < rows; id++) {
      Row row = new Row(id, 0, 7 * id + 1, id + 1);
      Tables.insert(engine, TABLE, row.values());
      model.put(row.id(), row);
    }
  }

  private void create(int rows) {
    create(directory(), rows, 1L << 30);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private Path directory() {
    return folder.resolve("db" + crashes);
  }

  /** Continues with what a crash of the process would leave. */
  private void crash() throws IOException {
    Path from = directory();
    crashes++;
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(each -> !each.startsWith(from.resolve("tmp"))).toList()) {
        Files.copy(file, directory().resolve(from.relativize(file).toString()));
      }
    }
    engine.close();
    open(directory(), 1L << 30);
  }

  /** Compacts segments without a checkpoint. */
  private void compact() {
    ((ShardedEngine) engine).shard(0).maintenance().maintainRows();
  }

  private void hit(long... ids) {
    try (Transaction transaction = Tables.begin(engine)) {
      hit(transaction, model, ids);
      transaction.commit();
    }
  }

  private static void hit(Transaction transaction, TreeMap<Long, Row> rows, long... ids) {
    long[] rowIds =
        Arrays.stream(ids).map(id -> transaction.read(TABLE).lookupLong(0, id)).toArray();
    Object[][] values =
        Arrays.stream(ids)
            .mapToObj(id -> rows.compute(id, (_, row) -> row.hit()).values())
            .toArray(Object[][]::new);
    int position = transaction.position();
    transaction.update(TABLE, rowIds, Tables.rows(TABLE, values));
    transaction.completeStatement(position);
  }

  private void verify() {
    try (Transaction transaction = Tables.begin(engine)) {
      verify(transaction, model);
    }
    assertEquals(List.of(), engine.check().problems());
  }

  private static void verify(Transaction transaction, TreeMap<Long, Row> rows) {
    List<List<Object>> found = Tables.scan(transaction, TABLE);
    found.sort(Comparator.comparingLong(row -> (Long) row.getFirst()));
    assertTrue(rows.values().stream().map(Row::read).toList().equals(found), rows::toString);
    for (Row row : rows.values()) {
      assertTrue(row.read().equals(Tables.get(transaction, TABLE, row.id())), row::toString);
    }
  }

  private long logBytes() throws IOException {
    long written = 0;
    try (Stream<Path> files = Files.list(directory().resolve("wal"))) {
      for (Path file : files.toList()) {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
          end--;
        }
        written += end;
      }
    }
    return written;
  }

  @Test
  void neitherTheLogNorTheDeltaCopiesAValueThatStays() throws IOException {
    create(1);
    engine.checkpoint();
    long logged = logBytes();
    for (int i = 0; i < 1_000; i++) {
      hit(0);
    }
    assertTrue(logBytes() - logged < 200 * 1_000, logBytes() - logged + " bytes");
    long held = engine.tierUsage(TABLE.id()).getFirst().bytes();
    assertTrue(held < 200 * 1_000, held + " bytes");
    crash();
    verify();
  }

  @Test
  void compactionKeepsTheOriginsThatRecoveryNeeds() throws IOException {
    create(KEYS);
    engine.checkpoint();
    hit(0, 1, 2, 3);
    try (Transaction transaction = Tables.begin(engine)) {
      for (long id = 4; id < KEYS - 1; id++) {
        Tables.delete(transaction, TABLE, id);
        model.remove(id);
      }
      transaction.commit();
    }
    long before = engine.segments().getFirst().segmentId();
    compact();
    assertTrue(engine.segments().getFirst().segmentId() != before, "the segment was not rewritten");
    verify();
    crash();
    verify();
  }

  @Test
  void aTransactionOutlivesTheCheckpointThatDropsTheFirstVersion() throws IOException {
    create(2);
    hit(0, 1);
    try (Transaction transaction = Tables.begin(engine)) {
      hit(transaction, model, 0);
      engine.checkpoint();
      hit(transaction, model, 0, 1);
      verify(transaction, model);
      transaction.commit();
    }
    compact();
    crash();
    verify();
  }

  @Test
  void aTransactionThatSpillsSharesItsValues() throws IOException {
    create(directory(), 3_000, 1 << 20);
    engine.checkpoint();
    try (Transaction transaction = Tables.begin(engine)) {
      for (int round = 0; round < 4; round++) {
        for (long from = 0; from < 3_000; from += 100) {
          hit(transaction, model, LongStream.range(from, from + 100).toArray());
        }
      }
      verify(transaction, model);
      transaction.commit();
    }
    verify();
    crash();
    verify();
  }

  @Test
  void updatesAndReadersRunBesideCheckpoints() throws IOException {
    create(2);
    CompletableFuture<?> updates =
        CompletableFuture.runAsync(() -> LongStream.range(0, 3_000).forEach(i -> hit(i % 2)));
    while (!updates.isDone()) {
      try (Transaction transaction = Tables.begin(engine)) {
        List<List<Object>> before = Tables.scan(transaction, TABLE, 2, 3);
        engine.checkpoint();
        compact();
        assertTrue(before.containsAll(Tables.scan(transaction, TABLE, 2, 3)));
        assertTrue(before.stream().flatMap(List::stream).allMatch(value -> value != null));
      }
    }
    updates.join();
    crash();
    verify();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void randomStepsBehaveLikeASortedMap(boolean inMemory) throws IOException {
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    create(inMemory ? null : directory(), KEYS, 1L << 30);
    for (int round = 0; round < 25 * Integer.getInteger("phenix.test.scale", 1); round++) {
      TreeMap<Long, Row> seen = new TreeMap<>(model);
      try (Transaction old = random.nextInt(3) == 0 ? Tables.begin(engine) : null) {
        for (int step = 0; step < 8; step++) {
          step(random);
        }
        if (old != null) {
          verify(old, seen);
        }
      }
      if (!inMemory && random.nextBoolean()) {
        crash();
      }
      verify();
    }
  }

  private void step(Random random) {
    switch (random.nextInt(12)) {
      case 0 -> engine.checkpoint();
      case 1, 2 -> compact();
      case 3 -> move(random);
      default -> change(random);
    }
  }

  private void move(Random random) {
    RowIdSet rows = new RowIdSet();
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.scan(transaction, TABLE, ScanRequest.ROW_ID).stream()
          .filter(_ -> random.nextInt(3) == 0)
          .forEach(row -> rows.add((Long) row.getFirst()));
    }
    engine.moveToTier(TABLE, rows, Tier.values()[random.nextInt(3)], _ -> {});
  }

  private void change(Random random) {
    TreeMap<Long, Row> pending = new TreeMap<>(model);
    try (Transaction transaction = Tables.begin(engine)) {
      for (int i = random.nextInt(4); i >= 0; i--) {
        TreeMap<Long, Row> before = new TreeMap<>(pending);
        int savepoint = transaction.position();
        statement(random, transaction, pending);
        if (random.nextInt(6) == 0) {
          transaction.rollbackTo(savepoint);
          pending = before;
        } else if (random.nextInt(12) == 0) {
          engine.checkpoint();
        }
      }
      verify(transaction, pending);
      transaction.commit();
    }
    model.clear();
    model.putAll(pending);
  }

  private static void statement(Random random, Transaction transaction, TreeMap<Long, Row> rows) {
    long id = random.nextInt(KEYS);
    Row old = rows.get(id);
    int value = random.nextInt(30);
    if (old == null) {
      rows.put(id, new Row(id, 0, value, value));
      Tables.insert(transaction, TABLE, rows.get(id).values());
      return;
    }
    switch (random.nextInt(8)) {
      case 0 -> Tables.delete(transaction, TABLE, rows.remove(id).id());
      case 1, 2 -> {
        rows.put(
            id,
            random.nextBoolean()
                ? new Row(id, old.hits(), value, old.embedding())
                : new Row(id, old.hits(), old.body(), value));
        Tables.update(transaction, TABLE, id, rows.get(id).values());
      }
      default ->
          hit(
              transaction,
              rows,
              new ArrayList<>(rows.tailMap(id).keySet())
                  .stream().limit(1 + random.nextInt(4)).mapToLong(Long::longValue).toArray());
    }
  }
}

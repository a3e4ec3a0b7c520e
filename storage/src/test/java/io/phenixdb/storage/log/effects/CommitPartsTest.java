package io.phenixdb.storage.log.effects;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit of several records: 50,000 rows with a column of each layout, and many ended ones. */
class CommitPartsTest {
  private static final int ROWS = 4_096;
  private static final LogPosition FIRST = new LogPosition(1, 1);
  private static final List<DataType> TYPES =
      List.of(
          DataType.BIGINT,
          DataType.DOUBLE,
          DataType.VARCHAR,
          DataType.vector(3, VectorElement.FLOAT32),
          DataType.array(DataType.BIGINT));

  @TempDir private Path folder;
  @AutoClose private final OpenMappings mappings = new OpenMappings();

  private final Random random = new Random(5);
  private final List<InsertedRows> inserted = new ArrayList<>();
  private final RowIdSet ended = new RowIdSet();
  private List<LogRecord> records = List.of();

  private ColumnVector column(DataType type) {
    ColumnBuilder column = new ColumnBuilder(type, ROWS);
    for (int row = 0; row < ROWS; row++) {
      if (random.nextInt(50) == 0) {
        column.appendNull();
        continue;
      }
      switch (type.layout()) {
        case LONG -> column.appendLong(random.nextInt());
        case DOUBLE -> column.appendDouble(random.nextGaussian());
        case BYTES -> column.appendString("é".repeat(random.nextInt(300)));
        case VECTOR -> column.appendVector(new float[] {row, random.nextFloat(), 0}, 0);
        case ARRAY -> throw new IllegalArgumentException("made below");
      }
    }
    return column.build();
  }

  private ColumnVector arrays() {
    int[] offsets = new int[ROWS + 1];
    for (int row = 0; row < ROWS; row++) {
      offsets[row + 1] = Math.min(ROWS, offsets[row] + random.nextInt(3));
    }
    return new ArrayColumn(TYPES.getLast(), column(DataType.BIGINT), offsets, null, ROWS);
  }

  private static TableDefinition table() {
    List<ColumnDefinition> columns = new ArrayList<>();
    for (int i = 0; i < TYPES.size(); i++) {
      columns.add(
          new ColumnDefinition(
              i + 1, "c" + i, TYPES.get(i), true, null, IdentityKind.NONE, 0, null));
    }
    return new TableDefinition(
        7,
        new QualifiedName("main", "t"),
        columns,
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  @BeforeEach
  void encode() {
    for (int i = 0; i < 12; i++) {
      ColumnVector[] columns = new ColumnVector[TYPES.size()];
      int[] ids = new int[columns.length];
      for (int j = 0; j < columns.length; j++) {
        ids[j] = j + 1;
        columns[j] = j == columns.length - 1 ? arrays() : column(TYPES.get(j));
      }
      long[] rowIds = new long[ROWS];
      for (int row = 0; row < ROWS; row++) {
        rowIds[row] = 1_000_000L * (i + 1) + (i % 3 == 0 ? 2L * row : row);
      }
      inserted.add(new InsertedRows(rowIds, ids, Batch.of(ROWS, columns)));
    }
    for (int i = 0; i < 300_000; i++) {
      ended.add(1 + random.nextInt(900_000));
    }
    records =
        EffectsCodec.encode(
            new CommitEffects(
                5,
                6,
                7,
                List.of(new CatalogChange.CreateTable(table())),
                List.of(),
                List.of(new TableEffects(7, EndedRows.of(ended), inserted))));
  }

  private static byte[] bytes(InsertedRows rows) {
    ByteWriter out = new ByteWriter(1 << 16);
    for (ColumnVector column : rows.columns()) {
      ColumnCodec.write(column, out);
    }
    return out.toByteArray();
  }

  private static long[] ids(EndedRows rows) {
    List<long[]> pieces = new ArrayList<>();
    rows.forEach(pieces::add);
    return pieces.stream().flatMapToLong(Arrays::stream).toArray();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itIsTheSameFromMemoryAndFromFiles(boolean inFiles) {
    CommitParts parts = new CommitParts(inFiles ? new ScratchFiles(folder, mappings) : null, 0);
    records.forEach(part -> parts.add(FIRST, part));
    assertTrue(parts.changeCatalog());
    CommitEffects read = parts.effects(CatalogVersion.empty(), EarlyRows.keptIn(null));
    assertEquals(1, read.catalogChanges().size());
    TableEffects of = read.tables().getFirst();
    assertArrayEquals(ended.toArray(), ids(of.ended()));
    assertEquals(inserted.size(), of.inserted().size());
    assertEquals(inFiles, of.inserted().getFirst().isStored());
    for (int i = 0; i < inserted.size(); i++) {
      assertArrayEquals(inserted.get(i).rowIds(), of.inserted().get(i).rowIds());
      assertArrayEquals(bytes(inserted.get(i)), bytes(of.inserted().get(i)));
    }
  }

  @Test
  void rowsThatArePackedInFilesReachASharedLogUnpacked() {
    assertTrue(records.size() > 2, () -> records.size() + " records");
    CommitParts parts = new CommitParts(new ScratchFiles(folder, mappings), 0);
    List<LogRecord> packed = new ArrayList<>();
    EffectsCodec.encodeOneByOne(EffectsCodec.decode(records, CatalogVersion.empty()), null, false)
        .forEachRemaining(packed::add);
    assertTrue(packed.getLast().payload().length < records.getLast().payload().length);
    packed.forEach(part -> parts.add(FIRST, part));
    List<LogRecord> again = new ArrayList<>();
    EffectsCodec.encodeOneByOne(
            parts.effects(CatalogVersion.empty(), EarlyRows.keptIn(null)), null, true)
        .forEachRemaining(again::add);
    assertEquals(records.size(), again.size());
    for (int i = 0; i < again.size(); i++) {
      assertArrayEquals(records.get(i).payload(), again.get(i).payload());
    }
  }

  /** It decides on the key that a record is sealed with. */
  @Test
  void eachRecordKeepsItsSchemaInFiles() {
    CommitParts parts = new CommitParts(new ScratchFiles(folder, mappings), 0);
    List<String> schemas = new ArrayList<>();
    for (LogRecord part : records) {
      schemas.add("schema" + schemas.size());
      parts.add(FIRST, part.of(schemas.getLast()));
    }
    List<String> again = new ArrayList<>();
    parts.records().forEachRemaining(part -> again.add(part.schema()));
    assertEquals(schemas, again);
  }

  @Test
  void theRecordsOfAnotherTransactionDoNotBelongToIt() {
    CommitParts parts = new CommitParts(null);
    parts.add(FIRST, records.getFirst());
    LogPosition next = new LogPosition(1, 2);
    assertTrue(parts.belongs(next, records.getLast()));
    assertFalse(parts.belongs(next, new LogRecord(records.getLast().type(), 6, 6, 7, new byte[0])));
    assertFalse(parts.belongs(new LogPosition(2, 2), records.getLast()));
    parts.clear();
    assertTrue(parts.isEmpty());
    assertFalse(parts.belongs(next, records.getLast()));
  }
}

package io.phenixdb.storage.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.ColumnPatch;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.CommitParts;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.PendingColumn;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decoders behind the checksums: damage that a checksum lets through must not break them. */
class DecoderFuzzTest {
  private static final int INPUTS = 10_000;
  private static final int MANY_INPUTS = 100_000 * Integer.getInteger("phenix.test.scale", 1);

  private static final List<DataType> TYPES =
      List.of(
          DataType.BIGINT,
          DataType.DOUBLE,
          DataType.VARCHAR,
          DataType.vector(3, VectorElement.FLOAT32),
          DataType.array(DataType.VARCHAR));

  private static ColumnVector column(DataType type, int rows, Random random) {
    ColumnBuilder builder = new ColumnBuilder(type);
    for (int i = 0; i < rows; i++) {
      if (random.nextInt(5) == 0) {
        builder.appendNull();
        continue;
      }
      switch (type.layout()) {
        case LONG -> builder.appendLong(random.nextInt(1000));
        case DOUBLE -> builder.appendDouble(random.nextGaussian());
        case BYTES -> builder.appendString("text" + random.nextInt(10));
        case VECTOR -> builder.appendVector(new float[] {1, i, random.nextFloat()}, 0);
        case ARRAY -> {
          for (int j = random.nextInt(3); j > 0; j--) {
            builder.elements().appendString("e" + j);
          }
          builder.endArray();
        }
      }
    }
    return builder.build();
  }

  private static TableDefinition table() {
    List<ColumnDefinition> columns = new ArrayList<>();
    for (int i = 0; i < TYPES.size(); i++) {
      columns.add(
          new ColumnDefinition(
              i + 1, "c" + i, TYPES.get(i), true, null, IdentityKind.NONE, 0, null));
    }
    return new TableDefinition(
        4,
        new QualifiedName("main", "t"),
        columns,
        new KeyDefinition("pk", List.of(0)),
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  private static void blocks(int inputs) {
    Random random = new Random(1);
    for (DataType type : TYPES) {

      for (boolean heavy : new boolean[] {false, true}) {
        byte[] small = BlockCodec.encode(column(type, 5, random), heavy);
        byte[] large = BlockCodec.encode(column(type, 200, random), heavy);
        new Mutations(2, small, large).feed(inputs / 10, bytes -> decode(bytes, type));
      }
    }
  }

  /** A long run of equal elements may be valid, so an array can also be too large for the heap. */
  private static void decode(byte[] block, DataType type) {
    try {
      var _ = BlockCodec.decode(ByteBuffer.wrap(block), type, block.length % 2 == 0 ? 5 : 200, "x");
    } catch (DatabaseException e) {
      if (e.state() != SqlState.OUT_OF_MEMORY || type.layout() != Layout.ARRAY) {
        throw e;
      }
    }
  }

  @Test
  void damagedColumnsWithoutTheirNullVectorsGiveAnErrorOrOtherValues() {
    DataType type = DataType.vector(3, VectorElement.FLOAT32);
    ByteWriter out = new ByteWriter(16);
    ColumnCodec.writePacked(column(type, 70, new Random(4)), out);
    new Mutations(5, out.toByteArray())
        .feed(
            INPUTS / 2,
            bytes -> {
              assertEquals(70, ColumnCodec.read(type, 70, new ByteReader(bytes, "x")).size());
              ColumnCodec.skip(70, new ByteReader(bytes, "x"));
            });
  }

  @Test
  void anArrayLengthBeyondTheHeapIsAnError() {
    assumeTrue(Runtime.getRuntime().maxMemory() < 30e9);
    ByteWriter out = new ByteWriter(32);
    out.putByte(0); // Not compressed.
    for (long constant : new long[] {2_000_000_000, 7}) { // The length, then the elements.
      out.putByte(0);
      out.putByte(1);
      out.putLong(constant);
    }
    ByteBuffer block = ByteBuffer.wrap(out.toByteArray());
    DatabaseException error =
        assertThrows(
            DatabaseException.class,
            () -> BlockCodec.decode(block, DataType.array(DataType.BIGINT), 1, "x"));
    assertTrue(error.getMessage().contains("2000000000 values"), error.getMessage());
  }

  @Test
  void damagedPatchesGiveAnErrorOrOtherValues() {
    long[] rowIds = {1, 2, 3, 70, 71, 9000};
    for (DataType type : TYPES) {
      ColumnPatch patch =
          ColumnPatch.of(
              table(),
              new PendingColumn(9, type),
              rowIds,
              column(type, rowIds.length, new Random(6)));
      LogRecord whole =
          EffectsCodec.encode(
                  new CommitEffects(5, 6, 7, List.of(), List.of(), List.of(), List.of(patch)))
              .getFirst();
      new Mutations(7, whole.payload())
          .feed(
              INPUTS / 2,
              bytes ->
                  EffectsCodec.decode(
                          List.of(new LogRecord(whole.type(), 5, 6, 7, bytes)),
                          CatalogVersion.empty())
                      .patches()
                      .forEach(each -> {
                        assertEquals(
                            each.rowIds().length,
                            each.values(each.column().definition().type()).size());
                      }));
    }
  }

  private static void effects(int inputs) {
    Random random = new Random(3);
    ColumnVector[] columns = new ColumnVector[TYPES.size()];
    int[] ids = new int[columns.length];
    long[] rowIds = new long[20];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = column(TYPES.get(i), rowIds.length, random);
      ids[i] = i + 1;
    }
    for (int i = 0; i < rowIds.length; i++) {
      rowIds[i] = 100 + i * (i > 10 ? 5 : 1);
    }
    CatalogVersion catalog =
        CatalogVersion.empty().apply(new CatalogChange.CreateTable(table()), 1);
    CommitEffects effects =
        new CommitEffects(
            5,
            6,
            7,
            List.of(new CatalogChange.CreateSchema("s")),
            List.of(new SequenceAdvance(3, 9, false)),
            List.of(
                new TableEffects(
                    4,
                    EndedRows.of(1, 2, 90),
                    List.of(new InsertedRows(rowIds, ids, Batch.of(rowIds.length, columns))))));
    LogRecord whole = EffectsCodec.encode(effects).getFirst();
    new Mutations(4, whole.payload())
        .feed(
            inputs,
            bytes ->
                EffectsCodec.decode(
                    List.of(
                        new LogRecord(
                            whole.type(),
                            whole.transactionId(),
                            whole.commitTimestamp(),
                            whole.schemaVersion(),
                            bytes)),
                    catalog));
    earlyRows(effects.tables().getFirst().inserted(), catalog, inputs);
  }

  /** Damages the record with the rows, and then the commit that refers to it. */
  private static void earlyRows(List<InsertedRows> rows, CatalogVersion catalog, int inputs) {
    LogRecord first = EarlyRows.encode(5, 0, rows.getFirst(), new ByteWriter(0));
    TableEffects table =
        new TableEffects(4, EndedRows.NONE, rows, "", new EarlyRows.Reference(0, 1));
    LogRecord last =
        EffectsCodec.encode(new CommitEffects(5, 6, 7, List.of(), List.of(), List.of(table)))
            .getFirst();
    assertEquals(
        table.insertedCount(), decode(first, last, catalog).tables().getFirst().insertedCount());
    new Mutations(8, first.payload())
        .feed(inputs / 2, bytes -> decode(first.with(bytes, false), last, catalog));
    new Mutations(9, last.payload())
        .feed(inputs / 2, bytes -> decode(first, last.with(bytes, false), catalog));
  }

  private static CommitEffects decode(LogRecord rows, LogRecord commit, CatalogVersion catalog) {
    EarlyRows early = EarlyRows.keptIn(null);
    early.accept(new LogPosition(1, 1), rows);
    CommitParts parts = new CommitParts(null);
    parts.add(new LogPosition(1, 2), commit);
    return parts.effects(catalog, early);
  }

  private static void manifests(int inputs) {
    CatalogVersion catalog =
        CatalogVersion.empty().apply(new CatalogChange.CreateTable(table()), 1);
    Manifest manifest =
        new Manifest(
            1,
            LogPosition.START,
            2,
            3,
            catalog.contents(),
            List.of(new SequenceAdvance(3, 9, false)),
            List.of(
                new Manifest.TableFiles(
                    4,
                    5,
                    List.of(new Manifest.SegmentFiles(6, Tier.COLD, "f", 7, 8, "e", 9)),
                    null)),
            null,
            List.of(new Manifest.IndexFile(10, "g", 11, 12)),
            false);
    byte[] text = JsonText.write(RecordJson.toJson(manifest)).getBytes(StandardCharsets.UTF_8);
    new Mutations(5, text)
        .feed(
            inputs,
            bytes ->
                RecordJson.fromJson(
                    JsonText.read(new String(bytes, StandardCharsets.UTF_8), "x"),
                    Manifest.class,
                    "x"));
  }

  @Test
  void damagedBlocksGiveAnErrorOrOtherValues() {
    blocks(INPUTS);
  }

  @Test
  void damagedEffectsGiveAnErrorOrOtherEffects() {
    effects(INPUTS);
  }

  @Test
  void damagedManifestsGiveAnErrorOrAnotherManifest() {
    manifests(INPUTS);
  }

  @Test
  @Tag("long")
  void manyMoreDamagedInputsGiveAnErrorOrSomethingElse() {
    blocks(MANY_INPUTS);
    effects(MANY_INPUTS);
    manifests(MANY_INPUTS / 10);
  }

  @Test
  void damagedPackedColumnsGiveAnErrorOrOtherValues() {
    long[] values = new Random(9).longs(100, 0, 50).toArray();
    ByteWriter out = new ByteWriter(16);
    ColumnCodec.writePacked(new LongColumn(DataType.BIGINT, values, null, values.length), out);
    new Mutations(10, out.toByteArray())
        .feed(
            INPUTS,
            bytes ->
                ColumnCodec.read(DataType.BIGINT, values.length, new ByteReader(bytes, "test")));
  }
}

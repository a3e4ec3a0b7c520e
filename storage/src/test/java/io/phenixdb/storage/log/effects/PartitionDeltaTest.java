package io.phenixdb.storage.log.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.log.LogRecord;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartitionDeltaTest {
  private static TableDefinition table(IntStream bounds) {
    List<Partition> partitions =
        bounds.mapToObj(i -> new Partition(10 + i, List.of("" + i), List.of())).toList();
    return new TableDefinition(
        1,
        new QualifiedName("main", "t"),
        List.of(
            new ColumnDefinition(2, "n", DataType.INTEGER, true, null, IdentityKind.NONE, 0, null)),
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        new Partitioning(List.of(2), true, null, partitions, false, List.of()),
        null,
        null,
        false);
  }

  @Test
  void theLogHoldsOnlyThePartitionsThatChange() {
    CatalogVersion before =
        CatalogVersion.empty()
            .apply(new CatalogChange.CreateTable(table(IntStream.range(0, 5_000))), 1);
    List<CatalogChange> changes =
        Stream.of(
                IntStream.range(0, 5_001),
                IntStream.range(1, 5_000),
                IntStream.range(0, 5_000).filter(i -> i != 77))
            .<CatalogChange>map(bounds -> new CatalogChange.AlterTable(table(bounds)))
            .toList();
    List<LogRecord> records =
        EffectsCodec.encode(
            new CommitEffects(1, 1, 2, changes, List.of(), List.of()), new ByteWriter(0), before);
    assertTrue(records.stream().mapToInt(each -> each.payload().length).sum() < 5_000);
    assertEquals(changes, EffectsCodec.decode(records, before).catalogChanges());
  }
}

package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.codec.InitialValue;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A column that is added with a value for the rows that are there. */
class AddedColumnTest {
  private static final TableDefinition BEFORE =
      Tables.table(1, "t").with("id!", DataType.BIGINT).key(0).define();

  @TempDir Path folder;

  private static StorageEngine open(Path path) {
    return DatabaseFiles.open(
        new StorageOptions(path, true, Durability.ON, 10, 4_096, null, false, Clock.systemUTC()),
        new NoDerivedIndexes());
  }

  private static TableDefinition after() {
    ColumnBuilder value = new ColumnBuilder(DataType.VARCHAR);
    value.appendString("old");
    List<ColumnDefinition> columns = new ArrayList<>(BEFORE.columns());
    columns.add(
        Tables.column(2, "word", DataType.VARCHAR)
            .withInitial(InitialValue.text(value.build(), DataType.VARCHAR)));
    return new TableDefinition(
        BEFORE.id(),
        BEFORE.name(),
        columns,
        BEFORE.primaryKey(),
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }

  /** The chunk of the old rows has room left, which new rows must not take after the crash. */
  @Test
  void rowsFromBeforeACrashKeepTheValueBesideNewOnes() throws IOException {
    Path crashed = folder.resolve("crashed");
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, BEFORE);
      Tables.insert(engine, BEFORE, row(1), row(2));
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.AlterTable(after()));
        transaction.commit();
      }
      copy(folder.resolve("db"), crashed);
    }
    for (Path path : List.of(folder.resolve("db"), crashed)) {
      try (StorageEngine engine = open(path)) {
        TableDefinition table = Tables.current(engine, BEFORE);
        Tables.insert(engine, table, row(3, "new"), row(4, null));
        List<List<Object>> expected =
            List.of(row(1L, "old"), row(2L, "old"), row(3L, "new"), row(4L, null)).stream()
                .map(java.util.Arrays::asList)
                .toList();
        assertEquals(expected, Tables.scan(engine, table));
        engine.checkpoint();
        assertEquals(expected, Tables.scan(engine, table));
        assertEquals(List.of(), engine.check().problems());
      }
    }
  }
}

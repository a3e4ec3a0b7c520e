package io.phenixdb.executor.system;

import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.postgres.TableIndex;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.sql.DatabaseMetaData;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Rows about indexes: those behind keys, secondary ones, vector and full-text indexes. */
final class IndexRows {
  private final StorageEngine engine;

  IndexRows(StorageEngine engine) {
    this.engine = engine;
  }

  void indexes(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      String schema = table.name().schema();
      String name = table.name().name();
      for (IndexDefinition index : reading.catalog().indexesOf(table.id())) {
        sink.add(schema, index.name().name(), name, "SECONDARY", index.unique(), index.id());
      }
      for (KeyDefinition key : keysWithoutIndex(reading, table)) {
        sink.add(schema, key.name(), name, "KEY", true, null);
      }
      for (VectorIndexDefinition index : reading.catalog().vectorIndexesOf(table.id())) {
        sink.add(schema, index.name().name(), name, "VECTOR", false, index.id());
      }
      for (TextIndexDefinition index : reading.catalog().textIndexesOf(table.id())) {
        sink.add(schema, index.name().name(), name, "FULLTEXT", false, index.id());
      }
    }
  }

  void indexColumns(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      for (TableIndex index : reading.shown().get().indexesOf(table.id())) {
        addColumns(reading, sink, index);
      }
    }
  }

  private static void addColumns(Reading reading, RowSink sink, TableIndex index) {
    TableDefinition table = index.table();
    boolean search = index.vector() != null || index.text() != null;
    @Nullable Long cardinality =
        index.unique()
                && reading.catalog().table(table.id()) != null
                && new StatisticsAccess(reading.execution()).mayCount(table)
            ? reading.execution().transaction().read(table).estimatedRows()
            : null;
    for (int i = 0; i < index.keys().size(); i++) {
      ColumnDefinition key = index.keys().get(i);
      int ordinal = table.ordinalOf(key.id());
      sink.add(
          table.name().schema(),
          table.name().name(),
          index.name().name(),
          !index.unique(),
          (int) DatabaseMetaData.tableIndexOther,
          i + 1,
          search && ordinal >= 0 ? PartialIndexKeys.title(table, ordinal) : key.title(),
          search || index.inverted() ? null : index.options().key(i).descending() ? "D" : "A",
          cardinality,
          search ? null : index.condition());
    }
  }

  /** A unique index is a key of the same name: it is listed once, as an index. */
  private static List<KeyDefinition> keysWithoutIndex(Reading reading, TableDefinition table) {
    Set<String> names = new HashSet<>();
    for (IndexDefinition index : reading.catalog().indexesOf(table.id())) {
      names.add(index.name().name());
    }
    return table.declaredKeys().stream().filter(key -> !names.contains(key.name())).toList();
  }

  void vectorIndexes(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      for (VectorIndexDefinition index : reading.catalog().vectorIndexesOf(table.id())) {
        DerivedIndexInfo info = engine.derivedIndex(index.id());
        boolean counted = new StatisticsAccess(reading.execution()).mayCount(table);
        VectorIndexStatus status = Objects.requireNonNull(info.vectors());
        sink.add(
            table.name().schema(),
            index.name().name(),
            table.name().name(),
            table.columns().get(index.column()).title(),
            index.method().name(),
            index.distance().name(),
            table.columns().get(index.column()).type().precision(),
            index.targetAccuracyPercent(),
            InformationSchemaRows.names(table, index.includedColumns()),
            options(index),
            counted ? info.entries() : null,
            counted ? info.memoryBytes() : null,
            info.state(),
            info.entries() == 0 ? 100.0 : 100.0 * status.inStructure() / info.entries(),
            Double.isNaN(status.measuredRecall()) ? null : 100 * status.measuredRecall(),
            status.effort(),
            info.gpu());
      }
    }
  }

  private static String options(VectorIndexDefinition index) {
    StringBuilder out = new StringBuilder();
    new TreeMap<>(index.options())
        .forEach((name, value) ->
            out.append(out.isEmpty() ? "" : ",").append(name).append('=').append(value));
    return out.toString();
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.health.VectorHealth;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.type.TypeKind;

/** The rows of {@code sys.vector_health}. */
final class HealthRows {
  private HealthRows() {}

  static void vectors(SystemRows.Reading reading, RowSink sink) {
    for (TableDefinition table : reading.catalog().tables().values()) {
      for (int column = 0; column < table.columns().size() && !table.isForeign(); column++) {
        if (table.columns().get(column).type().kind() == TypeKind.VECTOR) {
          reading.execution().checkCancelled();
          vector(table, column, reading, sink);
        }
      }
    }
  }

  private static void vector(
      TableDefinition table, int column, SystemRows.Reading reading, RowSink sink) {
    VectorIndexDefinition index =
        reading.catalog().vectorIndexesOf(table.id()).stream()
            .filter(each -> each.column() == column)
            .findFirst()
            .orElse(null);
    VectorHealth health = VectorHealth.of(reading.execution().transaction(), table, column, index);
    if (health != null) {
      sink.add(
          table.name().schema(),
          table.name().name(),
          table.columns().get(column).title(),
          index == null ? null : index.name().name(),
          health.drift(),
          health.drifted(),
          health.recall(),
          health.nearDuplicates(),
          health.warning());
    }
  }
}

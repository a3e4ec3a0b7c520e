package io.phenixdb.executor.system;

import io.phenixdb.executor.monitor.health.TableHealth;
import io.phenixdb.executor.monitor.health.VectorColumns;
import io.phenixdb.executor.monitor.health.VectorHealth;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ColumnProfile;
import java.util.List;

/** The rows about the health of committed data. */
record HealthRows(StorageEngine engine) {
  private static final double BITS_PER_BYTE = 8;

  void segments(SystemRows.Reading reading, RowSink sink) {
    for (TableDefinition table : engine.catalog().tables().values()) {
      for (TableStorage storage : engine.storageOf(table.id())) {
        for (ColumnProfile column : storage.profile(reading.execution()::checkCancelled)) {
          sink.add(
              table.name().schema(),
              table.name().name(),
              column.segmentId(),
              column.place().name(),
              column.column().title(),
              column.codec(),
              column.values(),
              column.bytes(),
              BITS_PER_BYTE * column.bytes() / column.values(),
              column.entropyBits(),
              TableHealth.compressionRatio(List.of(column)));
        }
      }
    }
  }

  void tables(SystemRows.Reading reading, RowSink sink) {
    long now = reading.execution().statementStart().toEpochMilli();
    for (TableDefinition table : engine.catalog().tables().values()) {
      TableHealth health = TableHealth.of(engine, table, now, reading.execution()::checkCancelled);
      ClusteringAdvice clustering = health.clustering();
      if (!health.columns().isEmpty()) {
        sink.add(
            table.name().schema(),
            table.name().name(),
            health.bytes(),
            TableHealth.compressionRatio(health.columns()),
            health.unread().rows(),
            health.unread().bytes(),
            clustering == null ? null : clustering.column().title(),
            clustering == null ? null : clustering.scans(),
            clustering == null ? null : clustering.saving(),
            health.advice());
      }
    }
  }

  void tenantDrift(SystemRows.Reading reading, RowSink sink) {
    new VectorColumns(engine)
        .examineTenants(
            reading.execution()::checkCancelled,
            (found, tenant) ->
                sink.add(
                    found.table().name().schema(),
                    found.table().name().name(),
                    found.table().columns().get(found.column()).title(),
                    tenant.tenant(),
                    tenant.rows(),
                    tenant.drift().score(),
                    tenant.drift().drifted(),
                    tenant.drift().mixture() != null,
                    tenant.drift().warning()));
  }

  void vectors(SystemRows.Reading reading, RowSink sink) {
    for (VectorHealth health :
        new VectorColumns(engine).examineAll(reading.execution()::checkCancelled)) {
      sink.add(
          health.table().name().schema(),
          health.table().name().name(),
          health.table().columns().get(health.column()).title(),
          health.index() instanceof VectorIndexDefinition index ? index.name().name() : null,
          health.drift().score(),
          health.drift().drifted(),
          health.recall(),
          health.nearDuplicates(),
          health.warning(),
          health.sinceTraining() ? "index" : "older rows",
          health.drift().mixture() != null,
          health.searches().searches() == 0 ? null : health.searches().mean(),
          health.searches().searches());
    }
  }
}

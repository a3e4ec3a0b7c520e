package io.phenixdb.executor.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SystemTableProviderTest {

  @Test
  void everyDefinedTableHasAProducerAndNoOtherHas() {
    try (StorageEngine engine = DatabaseFiles.open(StorageOptions.inMemory())) {
      SystemTableProvider provider =
          new SystemTableProvider(
              engine,
              new SessionRegistry(() -> {}),
              new StatementStatistics(Clock.systemUTC(), 1),
              _ -> 0,
              new TuningRows(null, new DecisionLog(), null, new Verification().coverage()),
              null,
              new SimpleMeterRegistry(),
              new SystemSettings(engine.settings()),
              new TierMirrors(engine, Clock.systemUTC(), false),
              new BackgroundRefresh(engine, Clock.systemUTC()),
              List::of,
              new RegisteredFunctions(),
              (view, catalog, run) -> List.of(),
              (query, run) -> 0);
      Set<QualifiedName> defined =
          SystemTableDefinitions.all().stream()
              .filter(table -> !table.schema().equals(SystemTableDefinitions.PG_CATALOG))
              .map(table -> new QualifiedName(table.schema(), table.name()))
              .collect(Collectors.toSet());
      assertEquals(defined, provider.tables());
    }
  }

  @Test
  void columnNamesAreUniqueWithinATable() {
    for (SystemTable table : SystemTableDefinitions.all()) {
      Set<String> names = new HashSet<>();
      table.columns().forEach(column -> names.add(column.name()));
      assertEquals(table.columns().size(), names.size(), table.name());
    }
  }
}

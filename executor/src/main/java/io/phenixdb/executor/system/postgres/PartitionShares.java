package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.system.directory.RowEstimates;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Partitioning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Estimates which share of a table's rows each partition has. An estimate takes a planning, so it
 * is kept until the table is analyzed or its size changes by a tenth. Thread-safe.
 */
final class PartitionShares {
  private final TableStatistics statistics;
  private final RowEstimates estimates;
  private final Map<Long, Known> byId = new ConcurrentHashMap<>();

  private record Known(long statisticsVersion, double tableRows, double share) {}

  PartitionShares(TableStatistics statistics, RowEstimates estimates) {
    this.statistics = statistics;
    this.estimates = estimates;
  }

  double of(PartitionTable partition, ExecutionContext context) {
    double rows = statistics.rows(partition.whole().id());
    Catalog catalog = context.transaction().catalog();
    Known known = byId.get(partition.id());
    if (known == null
        || known.statisticsVersion() != statistics.version()
        || Math.abs(known.tableRows() - rows) > rows / 10) {
      known = new Known(statistics.version(), rows, estimate(partition, rows, context));
      if (byId.size() > 2 * catalog.views().size()) {
        byId.keySet().removeIf(id -> catalog.view(id) == null);
      }
      byId.put(partition.id(), known);
    }
    return known.share();
  }

  /** Hashes spread evenly, which the planner does not know. */
  private double estimate(PartitionTable partition, double rows, ExecutionContext context) {
    double share = 1;
    List<String> conditions = new ArrayList<>(List.of("TRUE"));
    Partitioning level = partition.whole().partitioning();
    for (Partitioning.Partition each : partition.path()) {
      if (Objects.requireNonNull(level).byHash()) {
        share /= Integer.parseInt(each.values().getFirst());
      } else {
        conditions.add("(" + new PartitionConditions(partition.whole(), level).of(each) + ")");
      }
      level = each.partitioning();
    }
    String query =
        "SELECT 1 FROM "
            + ObjectText.name(partition.whole().name())
            + " WHERE "
            + String.join(" AND ", conditions);
    return share * Math.min(1, estimates.of(query, context) / Math.max(1, rows));
  }
}

package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The rows of pg_stat_statements and pg_stat_statements_info, and their reset function. */
final class StatementRows {
  private static final String HIDDEN = "<insufficient privilege>";
  private static final double NANOS_PER_MILLI = 1e6;

  /** PostgreSQL's columns for what is not counted here. */
  private static final String ALWAYS_ZERO =
      """
      plans total_plan_time min_plan_time max_plan_time mean_plan_time stddev_plan_time
      shared_blks_dirtied shared_blks_written local_blks_hit local_blks_read local_blks_dirtied
      local_blks_written temp_blks_read temp_blks_written blk_read_time blk_write_time
      temp_blk_read_time temp_blk_write_time wal_records wal_fpi wal_bytes jit_functions
      jit_generation_time jit_inlining_count jit_inlining_time jit_optimization_count
      jit_optimization_time jit_emission_count jit_emission_time\
      """;

  private final CatalogObjects objects;
  private final StatementStatistics statistics;
  private final ExecutionContext context;

  StatementRows(CatalogObjects objects, StatementStatistics statistics, ExecutionContext context) {
    this.objects = objects;
    this.statistics = statistics;
    this.context = context;
  }

  void statements(CatalogRows rows) {
    List<String> zeros = List.of(ALWAYS_ZERO.replace('\n', ' ').split(" "));
    statistics
        .snapshot()
        .forEach((statement, totals) -> {
          List<@Nullable Object> row = new ArrayList<>();
          BiConsumer<String, @Nullable Object> column =
              (name, value) -> {
                row.add(name);
                row.add(value);
              };
          identity(statement, column);
          times(statement, totals, (name, nanos) -> column.accept(name, nanos / NANOS_PER_MILLI));
          counts(totals, column);
          zeros.forEach(name -> column.accept(name, 0L));
          rows.add(row.toArray());
        });
  }

  private void identity(TrackedStatement statement, BiConsumer<String, @Nullable Object> column) {
    boolean shown =
        !context.sessions().isNarrowed()
            && (statement.role().equals(context.user())
                || objects
                    .catalog()
                    .access()
                    .actsAs(
                        context.sessions().rightsOf(context.user()),
                        PredefinedRole.READ_ALL_STATS));
    column.accept("userid", roleOid(statement));
    column.accept("role_name", roleName(statement));
    column.accept("dbid", ServerRows.databaseOid(context.catalogName(), context));
    column.accept("toplevel", true);
    column.accept("queryid", shown ? Long.valueOf(statement.queryId()) : null);
    column.accept("query", shown ? statement.text() : HIDDEN);
  }

  private static void times(
      TrackedStatement statement, Counters totals, BiConsumer<String, Double> column) {
    column.accept("total_exec_time", (double) totals.nanos());
    column.accept("min_exec_time", (double) totals.minNanos());
    column.accept("max_exec_time", (double) totals.maxNanos());
    column.accept("mean_exec_time", totals.meanNanos());
    column.accept("stddev_exec_time", totals.deviationNanos());
    column.accept("cpu_time", (double) totals.cpuNanos());
    for (int percent : new int[] {50, 95, 99}) {
      double nanos = statement.percentileNanos(percent / 100.0);
      column.accept(
          "p" + percent + "_exec_time",
          Math.min(Math.max(nanos, (double) totals.minNanos()), (double) totals.maxNanos()));
    }
  }

  private static void counts(Counters totals, BiConsumer<String, @Nullable Object> column) {
    column.accept("calls", totals.calls());
    column.accept("rows", totals.rows());
    column.accept("shared_blks_hit", totals.hotBlocks());
    column.accept("shared_blks_read", totals.otherBlocks());
    column.accept("hot_rows_read", totals.rowsRead(Tier.HOT));
    column.accept("warm_rows_read", totals.rowsRead(Tier.WARM));
    column.accept("cold_rows_read", totals.rowsRead(Tier.COLD));
    column.accept("object_store_requests", totals.requests());
  }

  void info(CatalogRows rows) {
    rows.add("dealloc", statistics.evictions(), "stats_reset", statistics.resetMillis() * 1000);
  }

  /** Discards the statements of a role, a database and a query id; 0 stands for any. */
  String reset(@Nullable Object[] arguments) {
    context.sessions().requireSideEffects("reset the statement statistics");
    if (!isSuperuser()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: only a superuser may reset the statement statistics");
    }
    long role = argument(arguments, 0);
    long database = argument(arguments, 1);
    long query = argument(arguments, 2);
    if (role == 0 && database == 0 && query == 0) {
      statistics.reset();
    } else if (database == 0
        || database == ServerRows.databaseOid(context.catalogName(), context)) {
      statistics.remove(statement ->
          (role == 0 || Objects.equals(role, roleOid(statement)))
              && (query == 0 || query == statement.queryId()));
    }
    return "";
  }

  private static long argument(@Nullable Object[] arguments, int index) {
    return index < arguments.length && arguments[index] instanceof Long number ? number : 0;
  }

  private boolean isSuperuser() {
    return objects.catalog().access().isSuperuser(context.sessions().rightsOf(context.user()))
        && !context.sessions().isNarrowed();
  }

  private @Nullable Long roleOid(TrackedStatement statement) {
    return objects.principals().oid(roleName(statement));
  }

  private String roleName(TrackedStatement statement) {
    return statement.role().equals(AccessControl.NO_USER) ? objects.founder() : statement.role();
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.command.time.AggregateRefresh;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.Staleness;

/** Rows about continuous aggregates. */
final class AggregateRows {
  private final BackgroundRefresh background;

  AggregateRows(BackgroundRefresh background) {
    this.background = background;
  }

  /** Those that the user may read. */
  void continuousAggregates(Reading reading, RowSink sink) {
    for (TableDefinition view : reading.catalog().tables().values()) {
      ContinuousAggregate continuous = view.continuous();
      SecuredObject object = SecuredObject.of(SecuredObject.Kind.TABLE, view.id());
      if (continuous != null
          && reading.catalog().access().has(reading.user(), Privilege.SELECT, object)) {
        add(view, continuous, reading, sink);
      }
    }
  }

  private void add(
      TableDefinition view, ContinuousAggregate continuous, Reading reading, RowSink sink) {
    ExecutionContext execution = reading.execution();
    TableDefinition stale = AggregateRefresh.staleTable(view, reading.catalog());
    Staleness staleness = Staleness.of(execution.transaction().read(stale));
    TableDefinition source = reading.catalog().table(continuous.timed().tableId());
    String error = staleness.spans() == 0 ? null : background.error(view.id());
    Long since = staleness.sinceMicros();
    Long refreshed = staleness.state()[StaleTable.REFRESHED_AT];
    Long micros = staleness.state()[StaleTable.REFRESH_MICROS];
    Long finalBefore = staleness.state()[StaleTable.FINAL_BEFORE];
    TypeKind time = stale.columns().get(StaleTable.FINAL_BEFORE).type().kind();
    sink.add(
        view.name().schema(),
        view.name().name(),
        source == null ? null : source.name().name(),
        continuous.addsNewRows(),
        error != null ? "failing" : staleness.spans() > 0 ? "behind" : "current",
        staleness.spans(),
        since == null
            ? 0
            : Math.max(0, DateTimes.micros(execution.statementStart()) - since) / 1_000,
        refreshed == null ? null : shown(refreshed, TypeKind.TIMESTAMP_TZ, execution),
        new StatisticsAccess(execution).mayCount(view)
            ? staleness.state()[StaleTable.REFRESH_ROWS]
            : null,
        micros == null ? null : Double.valueOf(micros / 1_000.0),
        finalBefore == null ? null : shown(finalBefore, time, execution),
        error,
        new StatisticsAccess(execution).mayCount(view) ? Long.valueOf(staleness.lateRows()) : null);
  }

  /** A time as the session's clocks show it. */
  private static Long shown(long time, TypeKind kind, ExecutionContext execution) {
    return switch (kind) {
      case DATE -> time * DateTimes.MICROS_PER_DAY;
      case TIMESTAMP_TZ -> DateTimes.toLocal(time, execution.zone());
      default -> time;
    };
  }
}

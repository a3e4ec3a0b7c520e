package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A lookup by key for the remote driver. Confined to the holder of the connection's lock. */
final class PointBatch {
  private final PointQuery query;
  private final MetaConnection connection;
  private List<ResultColumn> described = List.of();
  private boolean converts;

  PointBatch(PointQuery query, MetaConnection connection) {
    this.query = query;
    this.connection = connection;
  }

  /** The columns as of the last run. */
  List<ResultColumn> columns() {
    return described;
  }

  /**
   * Runs the lookup.
   *
   * @return one row or none, in the forms that the driver reads; or null when nothing was done and
   *     the statement has to run as any other
   */
  @SuppressWarnings("ReferenceEquality")
  @Nullable List<Batch> run(@Nullable Object[] values) {
    @Nullable ColumnVector[] found = new ColumnVector[query.columns().size()];
    int position = query.run(values, found);
    if (position == PointQuery.UNDECIDED) {
      return null;
    }
    if (query.columns() != described) {
      described = query.columns();
      converts = described.stream().anyMatch(column -> connection.forms().converts(column.type()));
    }
    if (position == PointQuery.ABSENT) {
      return List.of();
    }
    int[] positions = {position};
    ColumnVector[] columns = new ColumnVector[found.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Objects.requireNonNull(found[i]).gather(positions, 1);
    }
    Batch row = Batch.of(1, columns);
    return List.of(converts ? connection.forms().convert(row) : row);
  }
}

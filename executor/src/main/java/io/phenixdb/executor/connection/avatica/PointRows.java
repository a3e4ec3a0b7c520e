package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.SingleRowQuery;
import io.phenixdb.jdbc.value.ColumnSource;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.RowCursor;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A lookup by key for the embedded driver, which reuses one cursor for all results. Confined to the
 * connection's thread.
 */
final class PointRows implements SingleRowQuery {
  private final PointQuery query;
  private final Function<List<ResultColumn>, ResultColumns> describe;
  private final ValueForms forms;
  private final MetaConnection connection;
  private boolean converts;

  /** The zone that the columns were described for, or null if none of them depends on it. */
  private @Nullable ZoneId zone;

  private @Nullable List<ResultColumn> described;
  private @Nullable ColumnVector[] columns = {};
  private Row row = new Row(List.of());
  private Execution.Rows rows = new Execution.Rows(ResultColumns.NONE, row);

  PointRows(
      PointQuery query,
      Function<List<ResultColumn>, ResultColumns> describe,
      MetaConnection connection) {
    this.connection = connection;
    this.forms = connection.forms();
    this.query = query;
    this.describe = describe;
  }

  @Override
  public Execution.@Nullable Rows run(@Nullable Object[] values) throws SQLException {
    if (connection.isAborted() || TypedParameters.anyIn(Arrays.asList(values))) {
      return null; // A lookup by key knows neither aborted transactions nor typed texts.
    }
    try {
      if (described == null) {
        adapt(query.columns());
      }
      @Nullable ColumnVector[] filled = columns;
      int position = query.run(values, filled);
      if (query.columns() != described || (zone != null && !zone.equals(connection.zone()))) {
        adapt(query.columns());
        if (position == PointQuery.UNDECIDED) {
          filled = columns;
          position = query.run(values, filled);
        }
      }
      if (position == PointQuery.UNDECIDED) {
        return null;
      }
      if (converts && position >= 0) {
        row.set(converted(filled, position), 0);
      } else {
        row.set(filled, position);
      }
      return rows;
    } catch (RuntimeException e) {
      throw SqlFailures.sql(e);
    }
  }

  /** The statement has been replanned, or runs for the first time. */
  private void adapt(List<ResultColumn> wanted) {
    ResultColumns result = describe.apply(wanted);
    columns = new @Nullable ColumnVector[wanted.size()];
    row = new Row(result.types());
    rows = new Execution.Rows(result, row);
    described = wanted;
    zone = null;
    converts = false;
    for (int i = 0; i < wanted.size(); i++) {
      if (result.types().get(i).postgres().element().equals("timestamptz")) {
        zone = connection.zone();
      }
      converts |= forms.converts(wanted.get(i).type());
    }
  }

  /** One row of some columns, in the forms that the driver reads. */
  private @Nullable ColumnVector[] converted(@Nullable ColumnVector[] found, int position) {
    @Nullable ColumnVector[] single = new ColumnVector[found.length];
    for (int i = 0; i < single.length; i++) {
      ColumnVector value = Objects.requireNonNull(found[i]).gather(new int[] {position}, 1);
      single[i] = forms.converts(value.type()) ? forms.convert(value) : value;
    }
    return single;
  }

  /** A cursor over one row of columns that it does not own. */
  private static final class Row extends RowCursor {
    private final BatchColumn[] sources;

    Row(List<ColumnType> types) {
      super(types);
      sources = new BatchColumn[types.size()];
      for (int i = 0; i < sources.length; i++) {
        sources[i] = new BatchColumn(position());
      }
    }

    void set(@Nullable ColumnVector[] columns, int position) {
      if (position >= 0) {
        for (int i = 0; i < sources.length; i++) {
          sources[i].load(Objects.requireNonNull(columns[i]));
        }
      }
      restart(position >= 0 ? position : -1);
    }

    @Override
    protected ColumnSource source(int column) {
      return sources[column];
    }

    @Override
    protected int nextBlock() {
      return 0;
    }

    @Override
    public void close() {
      // The columns are the table's; nothing is held.
    }
  }
}

package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.foreign.ForeignQuery;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the rows of a remote result into batches. */
final class ResultReader {
  /** A batch ends early when its values are this large. */
  private static final long BATCH_BYTES = 8 << 20;

  private static final int SHOWN_CHARACTERS = 200;

  private final PhysicalPlan.ForeignScan plan;
  private final ForeignQuery query;
  private final ResultSet result;
  private final List<ValueReader> readers = new ArrayList<>();
  private final RowKeys.@Nullable OfTable keys;
  private boolean exhausted;

  ResultReader(PhysicalPlan.ForeignScan plan, ResultSet result, ExecutionContext context)
      throws SQLException {
    this.plan = plan;
    this.query = plan.query();
    this.result = result;
    this.keys =
        query.outputs().contains(ForeignQuery.ROW_ID) ? RowKeys.of(context).of(query) : null;
    ResultSetMetaData metadata = result.getMetaData();
    for (ForeignQuery.Field field : query.fields()) {
      readers.add(
          new ValueReader(query.login().dialect(), field.type(), metadata, readers.size() + 1));
    }
  }

  boolean isExhausted() {
    return exhausted;
  }

  /** The next rows; none at the end. */
  Batch next() throws SQLException {
    List<ColumnBuilder> columns =
        plan.columns().stream().map(column -> new ColumnBuilder(column.type())).toList();
    int rows = 0;
    for (long bytes = 0; rows < Batch.TARGET_ROWS && bytes < BATCH_BYTES; rows++) {
      if (!result.next()) {
        exhausted = true;
        break;
      }
      for (int i = 0; i < columns.size(); i++) {
        if (query.outputs().get(i) == ForeignQuery.UNREAD && !plan.columns().get(i).nullable()) {
          appendPlaceholder(columns.get(i), plan.columns().get(i).type());
          continue;
        }
        Object value = output(query.outputs().get(i));
        BoxedValues.append(columns.get(i), value);
        bytes += ValueReader.sizeBytes(value);
      }
    }
    return Batch.of(rows, columns.stream().map(ColumnBuilder::build).toList());
  }

  /** Any value, for a column that nothing reads but whose type promises that it is never NULL. */
  private static void appendPlaceholder(ColumnBuilder column, DataType type) {
    switch (type.layout()) {
      case LONG -> column.appendLong(0);
      case DOUBLE -> column.appendDouble(0);
      case BYTES -> column.appendString("");
      case VECTOR -> column.appendVector(new float[type.precision()], 0);
      case ARRAY -> column.endArray();
    }
  }

  private @Nullable Object output(int field) throws SQLException {
    if (field != ForeignQuery.ROW_ID) {
      return field == ForeignQuery.UNREAD ? null : value(field);
    }
    List<Expression.Constant> key = new ArrayList<>();
    for (int each : query.keyFields()) {
      key.add(new Expression.Constant(value(each), query.fields().get(each).type()));
    }
    return requireNonNull(keys).rowId(key);
  }

  private @Nullable Object value(int index) throws SQLException {
    ForeignQuery.Field field = query.fields().get(index);
    Object value;
    try {
      value = readers.get(index).read(result);
    } catch (DatabaseException e) {
      throw failure(
          field,
          e.state(),
          query.confidential()
              ? "a value does not fit its type " + field.type()
              : shortened(String.valueOf(e.getMessage())));
    }
    if (value == null && field.notNull()) {
      throw failure(
          field, SqlState.NOT_NULL_VIOLATION, "the source has NULL, which is not allowed in it");
    }
    return value;
  }

  private DatabaseException failure(ForeignQuery.Field field, SqlState state, String reason)
      throws SQLException {
    List<String> key = new ArrayList<>();
    for (int i = 0; i < query.key().size() && !query.confidential(); i++) {
      key.add(
          query.key().get(i).name()
              + " = "
              + shortened(String.valueOf(result.getString(query.keyFields().get(i) + 1))));
    }
    return new DatabaseException(
        state,
        "cannot read "
            + field.title()
            + (key.isEmpty() ? "" : " in the row with " + String.join(", ", key))
            + ": "
            + reason);
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "...";
  }
}

package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.transaction.Cursor;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The protocol's view of a {@link Cursor}: the client's text and the formats of the rows. Confined
 * to the session.
 */
final class Portal implements Cursor.Source, AutoCloseable {
  /** The statement has to be run in full. */
  static final int UNDECIDED = -1;

  private final PreparedText prepared;
  private final List<@Nullable Object> values;
  private final ResultFormats formats;
  private final Cursor cursor;
  private @Nullable RowWriter writer;

  /** A portal that has not run. */
  Portal(PreparedText prepared, List<@Nullable Object> values, ResultFormats formats) {
    this.prepared = prepared;
    this.values = values;
    this.formats = formats;
    this.cursor = new Cursor(this);
  }

  private Portal(Cursor declared) {
    PreparedStatement query = declared.source().statement();
    this.prepared = PreparedText.once(new StatementText(query.sql(), List.of(), 0), query);
    this.values = List.of();
    this.formats = ResultFormats.TEXT;
    this.cursor = declared;
  }

  /** The portal of a cursor, which Bind or DECLARE has created. */
  static Portal of(Cursor cursor) {
    return cursor.source() instanceof Portal bound ? bound : new Portal(cursor);
  }

  Cursor cursor() {
    return cursor;
  }

  @Override
  public List<@Nullable Object> values() {
    return values;
  }

  /** The columns of its rows. */
  List<ResultColumn> columns() {
    return cursor.columns();
  }

  PreparedText prepared() {
    return prepared;
  }

  ResultFormats formats() {
    return formats;
  }

  /** Whether an earlier fetch has left rows. */
  boolean isSuspended() {
    return cursor.hasRun() && !isDone();
  }

  /** Whether all of its rows were fetched. */
  boolean isDone() {
    return cursor.isAfterLast();
  }

  /**
   * Answers a lookup by a key without a result of its own.
   *
   * @return the number of rows, or {@link #UNDECIDED}
   */
  int lookUp(ServerOutput out, TextOutput datetimes) {
    PointQuery query = prepared.pointQuery();
    if (query == null) {
      return UNDECIDED;
    }
    prepared.requireColumns(statement().columns());
    @Nullable ColumnVector[] columns = new @Nullable ColumnVector[query.columns().size()];
    int found = query.run(values.toArray(), columns);
    if (found == PointQuery.UNDECIDED) {
      return UNDECIDED;
    }
    cursor.finish();
    if (found == PointQuery.ABSENT) {
      return 0;
    }
    new ResultWriter(out, query.columns(), formats, datetimes).row(present(columns), found);
    return 1;
  }

  private static ColumnVector[] present(@Nullable ColumnVector[] columns) {
    ColumnVector[] present = new ColumnVector[columns.length];
    for (int i = 0; i < columns.length; i++) {
      present[i] = Objects.requireNonNull(columns[i]);
    }
    return present;
  }

  @Override
  public PreparedStatement statement() {
    if (prepared.statement() instanceof PreparedStatement statement) {
      return statement;
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "the portal has an empty statement");
  }

  /** The writer of its rows. */
  RowWriter writer(ServerOutput out, SettingReports settings) {
    if (writer == null) {
      writer = RowWriter.of(statement(), out, columns(), formats, settings.datetimes());
    }
    return writer;
  }

  /** Raises 0A000 unless the running statement has the columns that the client was told. */
  void requireColumns() {
    try {
      prepared.requireColumns(columns());
    } catch (DatabaseException changed) {
      close();
      cursor.finish();
      throw changed;
    }
  }

  /**
   * Sends the next rows.
   *
   * @param most how many, 0 for all
   * @return how many there were; {@link #isDone} tells whether more are left
   */
  long fetch(RowWriter to, long most) {
    long sent = 0;
    while (cursor.step(most == 0 ? Long.MAX_VALUE : most - sent) instanceof Batch batch) {
      to.rows(batch, 0, batch.size());
      sent += batch.size();
    }
    if (isDone() && !columns().isEmpty()) {
      to.end();
    }
    return sent;
  }

  @Override
  public void close() {
    cursor.close();
  }
}

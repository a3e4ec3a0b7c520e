package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a request for one table. A reader adds values to columns, and then ends the row or
 * abandons it. Confined to one thread.
 */
public final class TableRows {
  private static final int COLUMN_BYTES = 256;

  private final Destination destination;
  private final MemoryBudget budget;
  private final String name;
  private final TableShape shape;
  private final @Nullable TableDefinition definition;
  private final List<String> key;
  private final boolean ownKey;
  private final Map<String, ColumnValues> columns = new LinkedHashMap<>();
  private @Nullable ColumnValues series;
  private @Nullable ColumnValues time;
  private @Nullable ColumnValues nanos;
  private int newColumns;

  /** For each row, the part of the request that it comes from. */
  private int[] parts = new int[0];

  /** For each row, an earlier row of the same point, or itself. */
  private int[] samePoints = new int[0];

  private int size;

  TableRows(Destination destination, MemoryBudget budget, String name, TableShape shape) {
    this.destination = destination;
    this.budget = budget;
    this.name = name;
    this.shape = shape;
    this.definition = destination.table(name);
    List<String> usual = shape.key().stream().map(TableShape.Column::name).toList();
    this.key = definition == null ? usual : PointKeys.of(definition, shape);
    this.ownKey = !key.equals(usual);
    if (shape.holdsPoints()) {
      series = has(TableShape.SERIES) ? column(TableShape.SERIES) : null;
      time = column(TableShape.TIME);
      nanos = key.contains(TableShape.NANOS.name()) ? column(TableShape.NANOS) : null;
    }
  }

  private boolean has(TableShape.Column column) {
    return definition == null || definition.columnOrdinal(column.name()) >= 0;
  }

  /**
   * A column by its name. The kind only decides the type of a column that does not exist.
   *
   * @throws DatabaseException if the column does not exist and cannot be created
   */
  public ColumnValues column(TableShape.Column wanted) {
    ColumnValues known = columns.get(wanted.name());
    if (known != null) {
      return known;
    }
    int ordinal = definition == null ? -1 : definition.columnOrdinal(wanted.name());
    ColumnDefinition found =
        definition == null || ordinal < 0 ? null : definition.columns().get(ordinal);
    if (found == null || found.isHidden()) {
      requireRoomFor(wanted.name());
      found = null;
      newColumns++;
    } else if (found.isGenerated()) {
      throw new DatabaseException(
          SqlState.GENERATED_ALWAYS, "column \"" + wanted.name() + "\" is generated");
    }
    budget.charge(COLUMN_BYTES);
    ColumnValues added = new ColumnValues(this, wanted, found);
    columns.put(wanted.name(), added);
    return added;
  }

  private void requireRoomFor(String column) {
    destination.requireCreatable(name, column);
    int existing = definition == null ? 0 : definition.columns().size();
    if (existing + newColumns >= ColumnPlanner.MAX_COLUMNS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "\"%s\" does not fit into \"%s\", because a table has at most %s columns"
              .formatted(column, name, ColumnPlanner.MAX_COLUMNS));
    }
  }

  /**
   * Gives the current row the key of a point.
   *
   * @param micros since the epoch
   * @param extraNanos from 0 to 999
   */
  public void addPointKey(byte[] identifier, long micros, int extraNanos) {
    if (series != null) {
      series.addSeries(identifier);
    }
    if (time != null) {
      time.addTime(micros);
    }
    if (nanos != null) {
      nanos.addNanos(extraNanos);
    } else if (extraNanos != 0) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          ("the timestamp has nanoseconds, and the key of \"%s\" lacks the column _nanos; add it,"
                  + " or send microseconds")
              .formatted(name));
    }
  }

  /** Ends the current row, which comes from a part of the request. */
  public void endRow(int part) {
    endRow(part, size);
  }

  /** Ends the current row, which has the series and the time of an earlier row. */
  public void endRow(int part, int samePoint) {
    if (size == parts.length) {
      int capacity = Math.max(4, 2 * size);
      budget.charge(2L * Integer.BYTES * (capacity - size));
      parts = Arrays.copyOf(parts, capacity);
      samePoints = Arrays.copyOf(samePoints, capacity);
    }
    parts[size] = part;
    samePoints[size++] = samePoint;
  }

  /** Removes the values of the current row, and the new columns that only it has asked for. */
  public void abandonRow() {
    for (var each = columns.values().iterator(); each.hasNext(); ) {
      ColumnValues column = each.next();
      if (column.values().lastRow() == size) {
        column.values().removeLast();
      }
      if (!column.exists() && column.values().size() == 0 && !isOfShape(column)) {
        each.remove();
        newColumns--;
      }
    }
  }

  private boolean isOfShape(ColumnValues column) {
    return shape.key().contains(column.column()) || shape.others().contains(column.column());
  }

  /** The number of ended rows, which is also the number of the current row. */
  public int size() {
    return size;
  }

  /**
   * The rows from {@code from} to {@code to}, exclusive, as a batch of {@link #filledColumns}.
   *
   * @param merged whether the rows of one point become one row
   */
  Batch batch(int from, int to, boolean merged) {
    int[] places = new int[to - from];
    int count = 0;
    for (int row = from; row < to; row++) {
      int same = merged && !ownKey ? samePoints[row] : row;
      places[row - from] = same >= from && same < row ? places[same - from] : count++;
    }
    SparseColumn.Page page = new SparseColumn.Page(from, places, count);
    return Batch.of(
        count, filledColumns().stream().map(column -> column.values().vector(page)).toList());
  }

  /** The columns in which a row has a value. */
  List<ColumnValues> filledColumns() {
    return columns.values().stream().filter(column -> column.values().size() > 0).toList();
  }

  int part(int row) {
    return parts[row];
  }

  String name() {
    return name;
  }

  TableShape shape() {
    return shape;
  }

  /** The table as it was when the rows were read, or null if it has to be created. */
  @Nullable TableDefinition definition() {
    return definition;
  }

  /** The columns by which a row that is sent again is recognized. */
  List<String> key() {
    return key;
  }

  MemoryBudget budget() {
    return budget;
  }

  ValueConversion conversion() {
    return destination.conversion();
  }
}

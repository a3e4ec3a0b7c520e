package io.phenixdb.server.telemetry.store;

import java.util.List;

/**
 * The columns that a new table has before any tag or field is added.
 *
 * @param key the columns of its primary key
 * @param others its further columns
 */
public record TableShape(List<Column> key, List<Column> others) {
  /** The hash of the tags or labels that identify a series. */
  public static final Column SERIES = new Column("_series", ValueKind.SERIES);

  /** The time of a point, rounded down to microseconds. */
  public static final Column TIME = new Column("time", ValueKind.TIME);

  /** The nanoseconds of a point's time beyond {@link #TIME}, from 0 to 999. */
  public static final Column NANOS = new Column("_nanos", ValueKind.NANOS);

  /** The key of a table of points. */
  public static final List<Column> POINT_KEY = List.of(SERIES, TIME, NANOS);

  /** A column by its name and by the values that it is created for. */
  public record Column(String name, ValueKind kind) {}

  public TableShape {
    key = List.copyOf(key);
    others = List.copyOf(others);
  }

  /** Whether its rows are points. Other rows describe points, and never change. */
  boolean holdsPoints() {
    return key.equals(POINT_KEY);
  }
}

package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.array;

/**
 * Functions with which the queries of continuous aggregates identify stale rows. Spans of time are
 * arrays: the {@link io.phenixdb.storage.engine.read.TimeSpans#bounds}. Scans skip blocks by both
 * conditions.
 */
public enum SpanFunction implements ScalarFunction {
  /**
   * Arguments: the kinds, first and last buckets of the rows of a {@link
   * io.phenixdb.storage.catalog.StaleTable}; the time before which buckets are final; the ordinal
   * of the kind that is asked for, where LATE includes ADDED and EVERYTHING stands for all; by how
   * much each span begins earlier, and ends later. Times that are CHANGED are not ADDED, and final
   * ones are only LATE.
   */
  STALE_SPANS(
      takes(ANY_ARRAY, ANY_ARRAY, ANY_ARRAY, ANY, INTEGER, BIGINT, BIGINT)
          .gives(array(BIGINT))
          .neverNull()
          .seesNulls()
          .hidden()),
  /** Arguments: a time, which may be NULL; spans. */
  WITHIN_SPANS(takes(ANY, ANY_ARRAY).gives(BOOLEAN).neverNull().seesNulls().hidden()),
  /** Arguments: a row id; the first one that is new. Rows that are not committed yet are, too. */
  IS_NEW_ROW(takes(BIGINT, BIGINT).gives(BOOLEAN).hidden()),
  /**
   * One column of some late rows, as an array. Arguments: their {@link
   * io.phenixdb.storage.column.codec.LateValues}; the id of the column; an array of its type.
   */
  LATE_COLUMN(takes(VARBINARY, BIGINT, ANY_ARRAY).gives(ResultType.typeOf(2)).hidden());

  private final Declaration declaration;

  SpanFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}

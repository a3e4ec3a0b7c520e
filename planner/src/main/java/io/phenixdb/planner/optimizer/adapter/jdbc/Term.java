package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * A value that a source computes.
 *
 * @param sql the expression over the columns of the remote FROM clause
 * @param type the local type of the value
 * @param column the source's column that it is a value of, or null
 * @param comparable whether the source can compare it as {@code type} is compared here
 * @param title what errors call it
 */
record Term(
    RexNode sql,
    Role role,
    DataType type,
    @Nullable SourceColumn column,
    boolean comparable,
    String title) {
  /** What a term is. */
  enum Role {
    COLUMN,
    AGGREGATE,
    /** A constant or a parameter. */
    VALUE,
    /** The result of arithmetic. */
    COMPUTED,
    /** The row id, which stands for the key. */
    ROW_ID,
    /** A pseudo-column that foreign tables do not have. It is NULL. */
    ABSENT,
    /** A column that the source does not have. */
    MISSING
  }

  Term with(RexNode other) {
    return new Term(other, role, type, column, comparable, title);
  }
}

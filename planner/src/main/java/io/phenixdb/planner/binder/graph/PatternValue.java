package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A value that expressions read of a match, such as a property or the length of a path.
 *
 * @param element the vertex or edge that it belongs to; null for a value of a path
 * @param meaning is equal for the same value of any element
 * @param sample one column that has its id, type and collation
 */
record PatternValue(
    @Nullable ElementVariable element,
    Object meaning,
    ElementSyntax syntax,
    Relation sample,
    Column column) {

  /** Computes it from the tables of a join, given the position of its element's table. */
  SqlNode in(int table) {
    return syntax.in(element == null ? "" : element.name, table);
  }

  RexInputRef reference() {
    return sample.column(0);
  }

  DataType type() {
    return TypeMapping.dataType(reference().getType());
  }
}

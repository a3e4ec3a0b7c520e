package io.phenixdb.sqltests.reference;

import java.util.HashMap;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexOver;

/**
 * What an expression can read. Immutable.
 *
 * @param row the input of its operator
 * @param outerRows the current rows of the enclosing queries
 * @param windows the values of the window functions for the row
 */
record Environment(Row row, Map<CorrelationId, Row> outerRows, Map<RexOver, Row> windows) {
  static final Environment EMPTY = new Environment(Row.EMPTY, Map.of(), Map.of());

  /** The environment for a row of an operator, under the names by which its subqueries read it. */
  Environment at(Row input, RelNode operator) {
    Map<CorrelationId, Row> visible = outerRows;
    if (!operator.getVariablesSet().isEmpty()) {
      visible = new HashMap<>(outerRows);
      for (CorrelationId name : operator.getVariablesSet()) {
        visible.put(name, input);
      }
    }
    return new Environment(input, visible, Map.of());
  }

  Environment with(Map<RexOver, Row> values) {
    return new Environment(row, outerRows, values);
  }
}

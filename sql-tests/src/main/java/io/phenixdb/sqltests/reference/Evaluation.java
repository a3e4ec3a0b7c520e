package io.phenixdb.sqltests.reference;

import java.util.Map;

/**
 * What the parts of the evaluator share while they evaluate a statement once.
 *
 * @param workingTables the rows of named queries, and of the last step of each recursion
 */
record Evaluation(
    Scalars scalars, Tables tables, Choices choices, Map<String, Rows> workingTables) {

  Rows workingTable(String name) {
    Rows rows = workingTables.get(name);
    if (rows == null) {
      throw new NotEvaluated("a subquery over the row that is being written");
    }
    return rows;
  }
}

package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.syntax.Calls;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlNode;

/**
 * Tells, before it is bound, whether a condition inside a path may read more than some elements. If
 * so, it is evaluated for each search, which is always right.
 *
 * @param variables those of the pattern
 */
record OuterNames(Set<String> variables, Scope outer) {

  static OuterNames of(GraphTable written, Scope outer) {
    Set<String> variables = new HashSet<>();
    written
        .pathPatterns()
        .forEach(path -> variables.addAll(PatternGroups.variables(path.elements)));
    return new OuterNames(variables, outer);
  }

  /** Whether a condition may read an outer query, or a variable that is not its own. */
  boolean areIn(SqlNode condition, Predicate<String> own) {
    return Calls.names(condition).stream()
        .filter(name -> !own.test(name.names.getFirst()))
        .anyMatch(name -> variables.contains(name.names.getFirst()) || outer.knows(name));
  }
}

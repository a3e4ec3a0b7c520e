package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.PathRows;
import io.phenixdb.planner.binder.graph.GraphPattern.Iteration;
import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;

/** Declares the variables of ONE ROW PER VERTEX and ONE ROW PER STEP. */
record Iterators(GraphPattern pattern, ElementTables tables) {

  /**
   * The pattern with the variables of a clause.
   *
   * @param written the whole paths of the pattern
   */
  GraphPattern declare(PathRows clause, List<PathVariable> written) {
    PathVariable path = path(clause, written);
    Map<String, ElementVariable> elements = new LinkedHashMap<>(pattern.elements());
    List<ElementVariable> variables = new ArrayList<>();
    for (SqlIdentifier name : clause.variables()) {
      Place place = List.of(Place.BEFORE, Place.EDGE, Place.AFTER).get(variables.size());
      ElementVariable variable = ElementVariable.iterator(name.getSimple(), place, path, tables);
      if (elements.put(variable.name, variable) != null
          || pattern.paths().containsKey(variable.name)) {
        throw StatementErrors.at(
            name,
            SqlState.DUPLICATE_ALIAS,
            "variable " + variable.name + " is already declared",
            "give the variables of " + clause.title() + " names of their own");
      }
      variables.add(variable);
    }
    return new GraphPattern(
        elements, pattern.links(), pattern.paths(), new Iteration(path, variables));
  }

  private PathVariable path(PathRows clause, List<PathVariable> written) {
    if (clause.paths().size() > 1) {
      throw StatementErrors.unsupported(
          clause, clause.title() + " in several paths is not supported", "use UNION ALL");
    }
    if (clause.paths().isEmpty()) {
      if (written.size() > 1) {
        throw StatementErrors.at(
            clause,
            SqlState.SYNTAX_ERROR,
            clause.title() + " must name one of the paths",
            "add IN (p) for a path p = (a)->(b)");
      }
      return written.getFirst();
    }
    SqlIdentifier name = clause.paths().getFirst();
    PathVariable path = pattern.paths().get(name.getSimple());
    if (path == null) {
      throw StatementErrors.at(
          name, SqlState.UNDEFINED_COLUMN, "path variable " + name + " does not exist");
    }
    return path.requireSingle(name);
  }
}

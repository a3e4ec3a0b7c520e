package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.graph.GraphPattern.Iteration;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/**
 * Turns each match into its rows. With ONE ROW PER VERTEX or PER STEP, each value of an iterator
 * variable is collected in an array, and the arrays are unnested side by side.
 */
final class MatchRows {
  private final PatternContext context;
  private final PatternScope match;

  /** The values of iterator variables with their arrays. */
  private final Map<PatternValue, RexNode> arrays = new LinkedHashMap<>();

  /** Makes the arrays, which reads further values of the matches. */
  MatchRows(PatternContext context, PatternScope match, SqlNode place) {
    this.context = context;
    this.match = match;
    if (context.pattern().iteration() instanceof Iteration iteration) {
      // This array decides the number of rows.
      var unused = match.values().table(iteration.variables().getFirst(), place);
      PathArrays path = new PathArrays(context, match, iteration.path(), place);
      for (PatternValue value : match.values().all()) {
        if (value.element() instanceof ElementVariable element && element.iterates != null) {
          arrays.put(
              value,
              iteration.isByStep() ? steps(path, value, element.iterates) : path.vertices(value));
        }
      }
    }
  }

  /** A path without edges has one row, with its only vertex in the first place. */
  private RexNode steps(PathArrays path, PatternValue value, Place at) {
    RexNode steps = path.steps(value, at);
    return at == Place.BEFORE
        ? context
            .binder()
            .make()
            .coalesce(List.of(steps, context.inType(path.first(value), steps.getType())))
        : steps;
  }

  /** The values that the joins must give. */
  List<PatternValue> ofMatches() {
    return match.values().all().stream().filter(value -> !arrays.containsKey(value)).toList();
  }

  /** The rows of some matches. */
  Relation of(Relation matches) {
    Algebra algebra = context.binder().algebra();
    Relation numbered =
        match.values().findCounter(PatternValues.Counter.MATCH) instanceof RexInputRef number
            ? algebra.extend(
                matches,
                Map.of(
                    Plans.rowNumber(context.binder().make().builder(), List.of(), List.of()),
                    number))
            : matches;
    if (arrays.isEmpty()) {
      return numbered;
    }
    Relation elements = algebra.relation(algebra.unnest(List.copyOf(arrays.values()), true));
    List<RexInputRef> columns =
        new ArrayList<>(arrays.keySet().stream().map(PatternValue::reference).toList());
    columns.add(match.values().counter(PatternValues.Counter.ROW));
    return algebra.join(
        numbered,
        context.asColumns(elements, columns),
        JoinRelType.INNER,
        context.binder().make().truth(true));
  }
}

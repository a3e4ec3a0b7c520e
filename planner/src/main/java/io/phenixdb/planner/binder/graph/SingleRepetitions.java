package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.graph.PathGroup;
import io.phenixdb.parser.graph.PathPattern;
import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.syntax.Calls;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Removes the quantifier {@code {1}} unless an aggregate or PREV reads a variable under it. Without
 * it the variables are single elements, which expressions can read and joins can find.
 */
final class SingleRepetitions extends SqlShuttle {
  private final Set<String> aggregated = new HashSet<>();

  private SingleRepetitions(GraphTable written) {
    for (SqlCall call : Calls.find(written, SqlCall.class, _ -> true)) {
      if (GroupAggregates.isAggregate(call) || PreviousEdges.isPrevious(call)) {
        Calls.names(call).forEach(name -> aggregated.add(name.names.getFirst()));
      }
    }
  }

  /** The paths of a GRAPH_TABLE without needless quantifiers. */
  static List<PathPattern> paths(GraphTable written) {
    SingleRepetitions shuttle = new SingleRepetitions(written);
    return written.pathPatterns().stream()
        .map(path -> (PathPattern) requireNonNull(path.accept(shuttle)))
        .toList();
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    return switch (call) {
      case EdgePattern edge when isNeedless(edge.quantifier, edge) ->
          new EdgePattern(
              edge.getParserPosition(),
              edge.direction,
              edge.variable,
              edge.label,
              edge.where,
              edge.cost,
              Quantifier.ONCE);
      case PathGroup group when isNeedless(group.quantifier, group) ->
          super.visit(
              new PathGroup(
                  group.getParserPosition(),
                  group.mode,
                  group.variable,
                  group.elements,
                  group.where,
                  Quantifier.ONCE));
      case PathPattern _, PathGroup _ -> super.visit(call);
      default -> call;
    };
  }

  private boolean isNeedless(Quantifier quantifier, SqlNode part) {
    return quantifier.equals(new Quantifier(1, 1))
        && Collections.disjoint(aggregated, PatternGroups.variables(List.of(part)));
  }
}

package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/** Binds a function or the value of a path, which may have single edges and quantified parts. */
record PathFunctions(PatternContext context, PatternScope variables, SqlNode call) {

  RexNode length(PathVariable path) {
    List<PatternLink> searched = path.links().stream().filter(link -> link.path() != null).toList();
    List<RexNode> terms =
        new ArrayList<>(searched.stream().map(variables.values()::length).toList());
    int single = path.edges().size() - searched.size();
    if (single > 0 || terms.isEmpty()) {
      terms.add(context.binder().value(Trees.number(single), context.outer()));
    }
    return sum(terms);
  }

  RexNode cost(PathVariable path) {
    List<RexNode> terms =
        path.links().stream()
            .filter(link ->
                link.path() instanceof PatternLink.PathSearching search && search.hasCosts())
            .map(link -> variables.values().ofPath(link, new PathOutput.TotalCost()))
            .toList();
    if (terms.isEmpty()) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          "TOTAL_COST needs a path whose edges have a COST",
          "write it inside the edge: -[e IS road COST e.km]->");
    }
    return sum(terms);
  }

  private RexNode sum(List<RexNode> terms) {
    return terms.stream()
        .reduce((left, right) ->
            context
                .binder()
                .make()
                .call(ArithmeticOperator.ADD, left.getType(), List.of(left, right)))
        .orElseThrow();
  }

  RexNode vertices(PathVariable path) {
    DataType type =
        new ElementKeys(context.tables())
            .commonType(ElementKind.VERTEX, path.vertexTables(context.tables()));
    if (isFixed(path)) {
      return keys(path.vertices(), type);
    }
    List<RexNode> parts = new ArrayList<>();
    for (PatternLink link : path.links()) {
      RexNode own =
          link.path() == null
              ? keys(List.of(link.left(), link.right()), type)
              : variables.values().ofPath(link, new PathOutput.Vertices(DataType.array(type)));
      // Each part but the last ends with the first vertex of the next.
      boolean isLast = parts.size() == path.links().size() - 1;
      parts.add(
          isLast
              ? own
              : context.binder().call("TRIM_ARRAY", call, own, context.binder().make().integer(1)));
    }
    return concatenated(parts);
  }

  RexNode edges(PathVariable path) {
    if (path.edges().isEmpty()) {
      throw StatementErrors.unsupported(
          call, "EDGES of a path without edges is not supported", null);
    }
    DataType type =
        new ElementKeys(context.tables()).commonType(ElementKind.EDGE, path.edgeTables());
    return isFixed(path)
        ? keys(path.edges(), type)
        : concatenated(
            path.links().stream()
                .map(link ->
                    link.path() == null
                        ? keys(List.of(link.edge()), type)
                        : variables
                            .values()
                            .ofPath(link, new PathOutput.Edges(DataType.array(type))))
                .toList());
  }

  /** A JSONB object with the arrays {@code vertices} and {@code edges}. */
  RexNode json(PathVariable path) {
    PathArrays arrays = new PathArrays(context, variables, path, call);
    ExpressionBinder binder = context.binder();
    RexNode edges = binder.call("TO_JSONB", call, arrays.steps(json(path, Place.EDGE), Place.EDGE));
    return binder.call(
        "JSONB_BUILD_OBJECT",
        call,
        binder.make().text("vertices"),
        arrays.vertices(json(path, Place.BEFORE)),
        binder.make().text("edges"),
        binder.make().coalesce(List.of(edges, binder.call("JSONB_BUILD_ARRAY", call))));
  }

  private PatternValue json(PathVariable path, Place place) {
    return new PatternValues(context)
        .json(ElementVariable.iterator("$each", place, path, context.tables()), call);
  }

  private static boolean isFixed(PathVariable path) {
    return path.links().stream().allMatch(link -> link.path() == null);
  }

  private RexNode keys(List<ElementVariable> elements, DataType type) {
    List<RexNode> keys =
        new CommonTypes(context.binder().coercion())
            .unify(
                elements.stream()
                    .map(element ->
                        variables.values().key(variables.readable(element, call), type, call))
                    .toList(),
                "ARRAY",
                call);
    return context.binder().make().array(keys.getFirst().getType(), keys);
  }

  private RexNode concatenated(List<RexNode> arrays) {
    return arrays.stream()
        .reduce((left, right) -> context.binder().call("ARRAY_CAT", call, left, right))
        .orElseThrow();
  }
}

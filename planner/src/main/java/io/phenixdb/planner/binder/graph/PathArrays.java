package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/**
 * Collects a value of each vertex or edge of a path in an array, in the order of the path. The
 * value is that of a variable which can be of all their tables.
 *
 * @param match the scope of whole matches, which the arrays read
 * @param place where errors point to
 */
record PathArrays(PatternContext context, PatternScope match, PathVariable path, SqlNode place) {

  /** The value of all vertices. */
  RexNode vertices(PatternValue value) {
    return concatenated(value, Stream.concat(Stream.of(first(value)), parts(value, Place.AFTER)));
  }

  /** The value of the first vertex alone. */
  RexNode first(PatternValue value) {
    return single(value, path.vertices().getFirst());
  }

  /** The value at one place of each step. The array is NULL if there are no steps. */
  RexNode steps(PatternValue value, Place at) {
    return concatenated(value, parts(value, at));
  }

  private Stream<RexNode> parts(PatternValue value, Place at) {
    return IntStream.range(0, path.edges().size())
        .mapToObj(i ->
            !path.links().isEmpty() && path.links().get(i).path() != null
                ? searched(value, path.links().get(i), at)
                : single(value, element(i, at)));
  }

  private ElementVariable element(int step, Place at) {
    return switch (at) {
      case BEFORE -> path.vertices().get(step);
      case EDGE -> path.edges().get(step);
      case AFTER -> path.vertices().get(step + 1);
    };
  }

  private RexNode single(PatternValue value, ElementVariable element) {
    RexNode own = match.values().like(value, match.readable(element, place), place);
    RelDataType type = context.binder().make().type(value.reference().getType(), true);
    return context.binder().make().array(type, List.of(context.inType(own, type)));
  }

  private RexNode searched(PatternValue value, PatternLink link, Place at) {
    PathShape shape = requireNonNull(link.path()).shape();
    Set<Integer> hops =
        shape == null
            ? Set.of(0)
            : shape.hops().stream().map(PathShape.Hop::number).collect(Collectors.toSet());
    return match
        .values()
        .ofPath(
            link,
            new PathOutput.Aggregate(
                AggregateFunction.ARRAY_AGG,
                false,
                at,
                hops,
                ElementExpression.inTables(context, value),
                null,
                arrayType(value)));
  }

  private RexNode concatenated(PatternValue value, Stream<RexNode> arrays) {
    DataType type = arrayType(value);
    return arrays
        .reduce((left, right) -> context.binder().call("ARRAY_CAT", place, left, right))
        .orElseGet(() -> context.binder().make().nullOf(type));
  }

  private DataType arrayType(PatternValue value) {
    if (value.type().component() != null) {
      throw StatementErrors.unsupported(
          place,
          "a property that is an array cannot be read for each element of a path",
          "read it from the element's JSON value");
    }
    return DataType.array(value.type());
  }
}

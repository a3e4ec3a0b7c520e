package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The vertices and edges on which a graph algorithm runs: element tables with conditions. Each
 * condition includes the row policies of its table, which are evaluated first.
 *
 * <p>An expression reads the values of outer rows first, then the columns of its step.
 *
 * @param permitted the vertex tables with only their policies; applied first
 * @param edges applied second; the cost of a step is the weight of its edges
 * @param vertices applied last, so that no error of a condition reveals a hidden edge
 * @param outerValues their number; they are the algorithm's arguments named by {@link #outerValue}
 */
public record Subgraph(
    List<Step> permitted, List<Step> edges, List<Step> vertices, int outerValues) {
  public Subgraph {
    permitted = List.copyOf(permitted);
    vertices = List.copyOf(vertices);
    edges = List.copyOf(edges);
  }

  /** All elements of a graph, without weights. */
  public static Subgraph whole(PropertyGraphDefinition graph) {
    List<Step> vertices = all(graph.vertexTables().size());
    return new Subgraph(vertices, all(graph.edgeTables().size()), vertices, 0);
  }

  private static List<Step> all(int tables) {
    return IntStream.range(0, tables).mapToObj(table -> new Step(table, List.of(), null)).toList();
  }

  /** The name of the argument that carries a value of an outer row. */
  public static String outerValue(int position) {
    return "$" + position;
  }

  /** All conditions and weights. */
  public Stream<Expression> expressions() {
    return Stream.of(permitted, edges, vertices)
        .flatMap(List::stream)
        .flatMap(step ->
            Stream.concat(Stream.ofNullable(step.condition()), Stream.ofNullable(step.cost())));
  }
}

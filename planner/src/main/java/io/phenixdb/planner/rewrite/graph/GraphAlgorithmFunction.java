package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.plan.physical.Subgraph;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;

/**
 * A graph algorithm over one graph as a table: the key columns of its vertices, then the
 * algorithm's results. Its operands are the arguments that the statement gives. Immutable.
 */
public final class GraphAlgorithmFunction extends TableOperator {
  private final PropertyGraphDefinition graph;
  private final String function;
  private final Subgraph subgraph;
  private final List<String> arguments;
  private final List<Column> columns;
  private final int resultCount;

  /** A column of the result. */
  public record Column(String name, DataType type, boolean nullable) {}

  /**
   * An algorithm.
   *
   * @param function its name in upper case
   * @param arguments upper-case names of the operands in order
   * @param columns those of the vertices' keys, then the results
   * @param resultCount how many of the columns are results
   */
  public GraphAlgorithmFunction(
      PropertyGraphDefinition graph,
      String function,
      Subgraph subgraph,
      List<String> arguments,
      List<Column> columns,
      int resultCount) {
    super(function + "(" + nameOf(graph) + ", " + subgraph + ", " + arguments + ")");
    this.graph = graph;
    this.function = function;
    this.subgraph = subgraph;
    this.arguments = List.copyOf(arguments);
    this.columns = List.copyOf(columns);
    this.resultCount = resultCount;
  }

  /** The graph. */
  public PropertyGraphDefinition graph() {
    return graph;
  }

  /** The algorithm's name in upper case. */
  public String function() {
    return function;
  }

  /** The vertices and edges that take part. */
  public Subgraph subgraph() {
    return subgraph;
  }

  /** Whether it reads only the neighbourhood of the vertices that its arguments name. */
  public boolean isLocal() {
    return Stream.of("SEEDS", "MAX_HOPS", "MAX_DISTANCE").anyMatch(arguments::contains);
  }

  /** The upper-case names of the operands in order. */
  public List<String> arguments() {
    return arguments;
  }

  /** How many of the last columns are the algorithm's results. */
  public int resultCount() {
    return resultCount;
  }

  @Override
  public RelDataType rowType(PhenixTypeFactory types) {
    RelDataTypeFactory.Builder builder = types.builder();
    for (Column column : columns) {
      builder.add(column.name(), types.of(column.type(), column.nullable()));
    }
    return builder.build();
  }
}

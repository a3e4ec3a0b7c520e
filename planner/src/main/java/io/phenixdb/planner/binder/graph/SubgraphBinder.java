package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.LabelExpression;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.planner.plan.physical.Subgraph;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Binds the arguments that select and weigh the elements of an algorithm: labels, conditions on the
 * vertex {@code v} and the edge {@code e}, and WEIGHT. Used for one call.
 */
final class SubgraphBinder {
  static final String VERTEX = "v";
  static final String EDGE = "e";

  private final Function<GraphPattern, PatternContext> contexts;
  private final ElementTables tables;
  private final Map<String, SqlNode> arguments;
  private final List<RexInputRef> outerValues = new ArrayList<>();

  SubgraphBinder(
      Function<GraphPattern, PatternContext> contexts,
      ElementTables tables,
      Map<String, SqlNode> arguments) {
    this.contexts = contexts;
    this.tables = tables;
    this.arguments = arguments;
  }

  Subgraph bind() {
    ElementVariable vertex = variable(VERTEX, ElementKind.VERTEX);
    ElementVariable edge = variable(EDGE, ElementKind.EDGE);
    edge.tables =
        edge.tables.stream()
            .filter(table ->
                vertex.tables.contains(tables.edge(table).sourceVertexTable())
                    && vertex.tables.contains(tables.edge(table).destinationVertexTable()))
            .toList();
    ElementExpression vertexCondition = condition(vertex, arguments.get("VERTEX_WHERE"));
    ElementExpression edgeCondition = condition(edge, arguments.get("EDGE_WHERE"));
    ElementExpression weight =
        arguments.get("WEIGHT") instanceof SqlNode node ? weight(edge, node) : null;
    return new Subgraph(
        steps(vertex, null, null),
        steps(edge, edgeCondition, weight),
        vertexCondition == null
            ? vertex.tables.stream().map(table -> new Step(table, List.of(), null)).toList()
            : steps(vertex, vertexCondition, null),
        outerValues.size());
  }

  /** The columns of outer queries that the bound expressions read. */
  List<RexInputRef> outerValues() {
    return outerValues;
  }

  /** The elements that have one of the labels of the argument VERTEX or EDGE. */
  private ElementVariable variable(String name, ElementKind kind) {
    ElementVariable variable = new ElementVariable(name, kind, false, tables.all(kind));
    if (arguments.get(kind.name()) instanceof SqlNode labels) {
      List<SqlNode> each =
          labels.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
              ? ((SqlCall) labels).getOperandList()
              : List.of(labels);
      variable.tables =
          each.stream()
              .map(label ->
                  new LabelExpression.Name(
                      AlgorithmOperands.text(kind.name(), label), label.getParserPosition()))
              .flatMap(label -> tables.matching(kind, label).stream())
              .distinct()
              .sorted()
              .toList();
    }
    return variable;
  }

  private PatternContext context(ElementVariable element) {
    return contexts.apply(
        new GraphPattern(Map.of(element.name, element), List.of(), Map.of(), null));
  }

  private @Nullable ElementExpression condition(
      ElementVariable element, @Nullable SqlNode written) {
    return written == null ? null : expression(element, written, true);
  }

  private ElementExpression weight(ElementVariable edge, SqlNode written) {
    SqlNode value =
        written instanceof SqlCharStringLiteral
            ? new Names(written.getParserPosition())
                .name(edge.name, AlgorithmOperands.text("WEIGHT", written))
            : written;
    DataType type = expression(edge, value, false).expression().type();
    if (!type.isNumeric()) {
      throw StatementErrors.at(
          written,
          SqlState.INVALID_ARGUMENT,
          "WEIGHT is of type " + type + "; it must be a number",
          "write the name of a numeric property in quotes, or an expression such as 1.0 / e.km");
    }
    return expression(edge, Trees.cast(value, DataType.DOUBLE), false);
  }

  private ElementExpression expression(
      ElementVariable element, SqlNode written, boolean isCondition) {
    ElementExpression bound =
        ElementExpression.bound(context(element), List.of(element), written, isCondition);
    bound.given().stream()
        .filter(column -> !outerValues.contains(column))
        .forEach(outerValues::add);
    return bound;
  }

  private List<Step> steps(
      ElementVariable element,
      @Nullable ElementExpression condition,
      @Nullable ElementExpression weight) {
    List<Step> steps = new ArrayList<>();
    for (int table : element.tables) {
      // The outer values come first, under ordinals that no table has.
      List<Integer> columns =
          new ArrayList<>(Collections.nCopies(outerValues.size(), Integer.MIN_VALUE));
      Expression accepted =
          new StepBinder(context(element))
              .withPolicies(
                  inTable(condition, table, columns), tables.table(element.kind, table), columns);
      Expression cost = inTable(weight, table, columns);
      steps.add(
          new Step(table, columns.subList(outerValues.size(), columns.size()), accepted, cost));
    }
    return steps;
  }

  private @Nullable Expression inTable(
      @Nullable ElementExpression bound, int table, List<Integer> columns) {
    if (bound == null) {
      return null;
    }
    int values = bound.values().size();
    return ColumnPositions.replaced(
        bound.expression(),
        column ->
            column.index() < values
                ? ElementExpression.inTable(
                    bound.context(), bound.values().get(column.index()), table, columns)
                : new Expression.Column(
                    outerValues.indexOf(bound.given().get(column.index() - values)),
                    column.type()));
  }
}

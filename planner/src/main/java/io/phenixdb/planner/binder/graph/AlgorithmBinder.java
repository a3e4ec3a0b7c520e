package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.time.PastTable;
import io.phenixdb.parser.time.PastTables;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.physical.Subgraph;
import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction.Column;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Binds a graph algorithm in FROM, such as {@code TABLE(PAGERANK(GRAPH => 'g'))}. */
public final class AlgorithmBinder {
  private static final String GRAPH = "GRAPH";

  private AlgorithmBinder() {}

  /** Whether a function has the name of an algorithm. */
  public static boolean isAlgorithm(SqlCall call) {
    return GraphAlgorithm.named(call.getOperator().getName()) != null;
  }

  /**
   * Whether it also has the argument GRAPH. Otherwise a user's function of that name comes first.
   */
  public static boolean namesGraph(SqlCall call) {
    return isAlgorithm(call)
        && call.getOperandList().stream()
            .anyMatch(operand ->
                operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT && name(operand).equals(GRAPH));
  }

  /** The variable for a vertex or an edge that an argument of an algorithm has, or null. */
  public static @Nullable String variable(SqlNode argument) {
    if (argument.getKind() != SqlKind.ARGUMENT_ASSIGNMENT) {
      return null;
    }
    return switch (name(argument)) {
      case "VERTEX_WHERE" -> SubgraphBinder.VERTEX;
      case "EDGE_WHERE", "WEIGHT" -> SubgraphBinder.EDGE;
      default -> null;
    };
  }

  /**
   * The rows of an algorithm.
   *
   * @param outer has the items of FROM before it
   * @throws io.phenixdb.storage.error.DatabaseException 42883 for a missing or unknown argument,
   *     22023 for a wrong value, 42704 for an unknown graph or label
   */
  public static BoundQuery bind(
      SqlCall call, Scope outer, ExpressionBinder binder, SelectLists selects) {
    GraphAlgorithm algorithm = requireNonNull(GraphAlgorithm.named(call.getOperator().getName()));
    Map<String, SqlNode> written = arguments(call, algorithm);
    PlanningContext planning = binder.relations().context();
    PropertyGraphDefinition graph = graph(call, written.remove(GRAPH), algorithm, planning);
    new AccessCheck(planning).requireGraph(graph);
    requireArgument(call, algorithm, written.keySet());
    PastTable past =
        written.remove(PastTables.AS_OF) instanceof SqlNode moment
            ? new PastTable(
                moment.getParserPosition(),
                Trees.name(graph.name()),
                PastTable.Range.AS_OF,
                moment,
                null)
            : null;
    ElementTables tables =
        new GraphSource(graph, past, call, binder.relations())
            .forSearch(UsedProperties.ofArguments(call));
    SubgraphBinder elements =
        new SubgraphBinder(
            pattern -> new PatternContext(binder, selects, outer, pattern, tables, false),
            tables,
            written);
    Subgraph subgraph = elements.bind();
    Map<String, RexNode> operands =
        new AlgorithmOperands(binder, outer, tables).bind(algorithm, written);
    for (int i = 0; i < subgraph.outerValues(); i++) {
      operands.put(Subgraph.outerValue(i), elements.outerValues().get(i));
    }
    GraphAlgorithmFunction function =
        new GraphAlgorithmFunction(
            tables.graph(),
            algorithm.name(),
            subgraph,
            List.copyOf(operands.keySet()),
            columns(algorithm, tables, AlgorithmOperands.dimension(written.get("DIMENSIONS"))),
            algorithm.resultCount());
    return rows(function, List.copyOf(operands.values()), binder);
  }

  /** A subquery that reads outer rows needs a projection, so such operands are joined laterally. */
  private static BoundQuery rows(
      GraphAlgorithmFunction function, List<RexNode> operands, ExpressionBinder binder) {
    Algebra algebra = binder.algebra();
    Map<RexNode, RexInputRef> computed = new LinkedHashMap<>();
    List<RexNode> values = new ArrayList<>();
    for (RexNode operand : operands) {
      boolean correlated =
          RexUtil.SubQueryFinder.find(operand) != null && !algebra.referencesIn(operand).isEmpty();
      values.add(
          correlated
              ? computed.computeIfAbsent(operand, value -> algebra.newColumn(value.getType()))
              : operand);
    }
    RelDataType rowType = function.rowType(binder.make().types());
    Relation before = algebra.extend(algebra.oneRow(), computed);
    RelNode rows = algebra.tableFunction(function, values, rowType);
    if (!computed.isEmpty()) {
      Relation results = algebra.relation(rows);
      rows =
          algebra.project(
              algebra.join(before, results, JoinRelType.INNER, binder.make().truth(true)),
              results.columns(),
              rowType.getFieldNames());
    }
    return new BoundQuery(
        rows, rowType.getFieldNames().stream().map(BoundQuery.Output::new).toList());
  }

  private static String name(SqlNode assignment) {
    return CatalogNames.last(((SqlCall) assignment).<SqlIdentifier>operand(1))
        .toUpperCase(Locale.ROOT);
  }

  private static Map<String, SqlNode> arguments(SqlCall call, GraphAlgorithm algorithm) {
    Map<String, SqlNode> arguments = new TreeMap<>();
    for (SqlNode operand : call.getOperandList()) {
      if (operand.getKind() != SqlKind.ARGUMENT_ASSIGNMENT) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            algorithm + " takes its arguments by name",
            "write " + algorithm + "(GRAPH => 'name', ...)");
      }
      String name = name(operand);
      if (!name.equals(GRAPH)
          && !name.equals(PastTables.AS_OF)
          && !algorithm.arguments().containsKey(name)) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            algorithm + " has no argument " + name,
            "the arguments are GRAPH, AS_OF and "
                + String.join(", ", algorithm.arguments().keySet()));
      }
      if (arguments.put(name, ((SqlCall) operand).operand(0)) != null) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            "argument " + name + " is specified more than once");
      }
    }
    return arguments;
  }

  private static void requireArgument(SqlCall call, GraphAlgorithm algorithm, Set<String> given) {
    if (algorithm.required() instanceof String example) {
      String name = example.substring(0, example.indexOf(' '));
      if (!given.contains(name)) {
        throw StatementErrors.at(
            call, SqlState.UNDEFINED_FUNCTION, algorithm + " needs " + name, "write " + example);
      }
    }
  }

  private static PropertyGraphDefinition graph(
      SqlCall call,
      @Nullable SqlNode argument,
      GraphAlgorithm algorithm,
      PlanningContext planning) {
    if (argument == null) {
      throw StatementErrors.at(
          call, SqlState.UNDEFINED_FUNCTION, algorithm + " needs a graph", "write GRAPH => 'name'");
    }
    return graph(argument, planning);
  }

  /** The graph that a string literal names. */
  public static PropertyGraphDefinition graph(SqlNode argument, PlanningContext planning) {
    List<String> name = Identifiers.parts(AlgorithmOperands.text(GRAPH, argument));
    return new CatalogNames(planning).graph(new SqlIdentifier(name, argument.getParserPosition()));
  }

  /** Key columns by name, the table's alias where there are several, then the results. */
  private static List<Column> columns(
      GraphAlgorithm algorithm, ElementTables tables, @Nullable Integer dimension) {
    List<Integer> all = tables.all(ElementKind.VERTEX);
    Map<String, DataType> types = new LinkedHashMap<>();
    Map<String, Integer> uses = new HashMap<>();
    for (int table : all) {
      for (int ordinal : tables.key(ElementKind.VERTEX, table)) {
        ColumnDefinition column = tables.table(ElementKind.VERTEX, table).columns().get(ordinal);
        types.merge(
            column.name(),
            column.type(),
            (one, other) -> one.equals(other) ? one : DataType.VARCHAR);
        uses.merge(column.name(), 1, Integer::sum);
      }
    }
    List<Column> columns = new ArrayList<>();
    types.forEach((name, type) ->
        columns.add(new Column(name, type, uses.getOrDefault(name, 0) < all.size())));
    if (all.size() > 1) {
      columns.add(new Column("vertex_table", DataType.VARCHAR, false));
    }
    columns.addAll(
        algorithm.results(new ElementKeys(tables).commonType(ElementKind.VERTEX, all), dimension));
    return columns;
  }
}

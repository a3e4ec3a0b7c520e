package io.phenixdb.planner.rewrite.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Functions whose argument is a variable: VERTEX_ID, EDGE_ID, EDGE_PROBABILITY, PATH_LENGTH,
 * TOTAL_COST, VERTICES, EDGES, and aggregates of group variables.
 */
final class VariableFunctions {
  static final String EDGE_PROBABILITY = "EDGE_PROBABILITY";
  private static final String VERTEX_ID = "VERTEX_ID";
  private static final String EDGE_ID = "EDGE_ID";
  private static final Set<String> ELEMENT_FUNCTIONS = Set.of(VERTEX_ID, EDGE_ID, EDGE_PROBABILITY);

  private final GraphPattern pattern;
  private final ElementTables tables;
  private final ElementKeys keys;
  private final GroupAggregates aggregates;
  private final @Nullable Binding binding;

  VariableFunctions(
      GraphPattern pattern, ElementTables tables, @Nullable Binding binding, StepPlanner steps) {
    this.pattern = pattern;
    this.tables = tables;
    this.keys = new ElementKeys(tables);
    this.aggregates = new GroupAggregates(pattern, steps);
    this.binding = binding;
  }

  /** Whether a call is a function of one element: VERTEX_ID, EDGE_ID or EDGE_PROBABILITY. */
  static boolean isOfElement(SqlCall call) {
    return ELEMENT_FUNCTIONS.contains(call.getOperator().getName().toUpperCase(Locale.ROOT))
        && call.operandCount() == 1
        && call.operand(0) instanceof SqlIdentifier argument
        && argument.isSimple();
  }

  /** The expression that a call stands for, or null when it is no function of a variable. */
  @Nullable SqlNode rewrite(SqlCall call) {
    GroupAggregates.Found aggregate = aggregates.find(call);
    if (aggregate != null) {
      if (aggregate.isLength()) {
        return length(new Names(call.getParserPosition()), aggregate.link());
      }
      return output(call, aggregate.link(), aggregate.output());
    }
    String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    if (call.operandCount() == 0 || !(call.operand(0) instanceof SqlIdentifier argument)) {
      return null;
    }
    return switch (function) {
      case VERTEX_ID -> elementId(call, element(call, argument, ElementKind.VERTEX));
      case EDGE_ID -> elementId(call, element(call, argument, ElementKind.EDGE));
      case EDGE_PROBABILITY -> probability(call, element(call, argument, ElementKind.EDGE));
      case "PATH_LENGTH" -> pathLength(call, path(call, argument));
      case "TOTAL_COST" -> totalCost(call, path(call, argument));
      case "VERTICES" -> vertices(call, path(call, argument));
      case "EDGES" -> edges(call, path(call, argument));
      default -> null;
    };
  }

  /** A column of the paths of a link. */
  private SqlNode output(SqlCall call, PatternLink link, PathOutput output) {
    Names names = new Names(call.getParserPosition());
    String column = requireNonNull(link.path()).demands().column(output);
    return binding == null ? Trees.nullOf(output.type()) : names.name(link.pathAlias(), column);
  }

  /** What {@link #isOfElement} tells of an element in one of its tables. */
  static SqlNode ofElement(
      SqlCall call, ElementTables tables, ElementVariable element, int position) {
    Names names = new Names(call.getParserPosition());
    String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    ElementKind kind = function.equals(VERTEX_ID) ? ElementKind.VERTEX : ElementKind.EDGE;
    if (element.kind != kind) {
      throw undefined(call, call.operand(0), kind.word() + " variable");
    }
    if (function.equals(EDGE_PROBABILITY)) {
      return names.probability(tables.graph(), position, element.name);
    }
    ElementKeys keys = new ElementKeys(tables);
    return keys.value(names, element, position, keys.commonType(kind, element.tables));
  }

  private SqlNode totalCost(SqlCall call, PathVariable path) {
    SqlNode sum = null;
    for (PatternLink link : path.links()) {
      if (link.path() != null && link.path().hasCosts()) {
        SqlNode cost = output(call, link, new PathOutput.TotalCost());
        sum = sum == null ? cost : plus(new Names(call.getParserPosition()), sum, cost);
      }
    }
    if (sum == null) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          "TOTAL_COST needs a path whose edges have a COST",
          "write it inside the edge: -[e IS road COST e.km]->");
    }
    return sum;
  }

  private ElementVariable element(SqlCall call, SqlIdentifier argument, ElementKind kind) {
    requireOneVariable(call, argument);
    ElementVariable element = pattern.element(argument.getSimple());
    if (element == null || element.kind != kind) {
      throw undefined(call, argument, kind.word() + " variable");
    }
    if (element.group) {
      throw StatementErrors.at(
          call,
          SqlState.GROUPING_ERROR,
          "variable " + element.name + " refers to all edges of a quantified pattern",
          "name the path and use EDGES(p)");
    }
    return element;
  }

  private PathVariable path(SqlCall call, SqlIdentifier argument) {
    requireOneVariable(call, argument);
    PathVariable path = pattern.paths().get(argument.getSimple());
    if (path == null) {
      throw undefined(call, argument, "path variable");
    }
    if (path.vertices().getFirst().group) {
      throw StatementErrors.at(
          call,
          SqlState.GROUPING_ERROR,
          "variable " + argument.getSimple() + " refers to all repetitions of a part",
          "aggregate its elements, as in COUNT(e), or name the whole path");
    }
    return path;
  }

  private static void requireOneVariable(SqlCall call, SqlIdentifier argument) {
    if (call.operandCount() != 1 || !argument.isSimple()) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          call.getOperator().getName().toUpperCase(Locale.ROOT) + " takes one variable");
    }
  }

  private static RuntimeException undefined(SqlCall call, SqlIdentifier argument, String what) {
    return StatementErrors.at(
        argument,
        SqlState.UNDEFINED_COLUMN,
        "%s needs a %s; %s is none"
            .formatted(
                call.getOperator().getName().toUpperCase(Locale.ROOT), what, argument.getSimple()));
  }

  private SqlNode elementId(SqlCall call, ElementVariable element) {
    PatternExpressions.demand(element, pattern, call);
    return id(call, element, keys.commonType(element.kind, element.tables));
  }

  private SqlNode probability(SqlCall call, ElementVariable edge) {
    PatternExpressions.demand(edge, pattern, call);
    Names names = new Names(call.getParserPosition());
    return binding == null
        ? Trees.nullOf(DataType.DOUBLE)
        : names.probability(tables.graph(), binding.table(edge), edge.name);
  }

  private SqlNode id(SqlCall call, ElementVariable element, DataType type) {
    Names names = new Names(call.getParserPosition());
    return binding == null
        ? Trees.nullOf(type)
        : keys.value(names, element, binding.table(element), type);
  }

  private SqlNode pathLength(SqlCall call, PathVariable path) {
    Names names = new Names(call.getParserPosition());
    int edges = path.links().isEmpty() ? path.edges().size() : 0;
    SqlNode sum = null;
    for (PatternLink link : path.links()) {
      if (link.path() == null) {
        edges++;
      } else {
        SqlNode length = length(names, link);
        sum = sum == null ? length : plus(names, sum, length);
      }
    }
    if (sum == null) {
      return names.integer(edges);
    }
    return edges == 0 ? sum : plus(names, sum, names.integer(edges));
  }

  private SqlNode length(Names names, PatternLink link) {
    return binding == null
        ? Trees.nullOf(DataType.INTEGER)
        : names.name(link.pathAlias(), PathExpandFunction.LENGTH);
  }

  private static SqlNode plus(Names names, SqlNode left, SqlNode right) {
    return SqlStdOperatorTable.PLUS.createCall(names.position(), left, right);
  }

  private SqlNode vertices(SqlCall call, PathVariable path) {
    PatternLink only = onlyPath(call, path);
    if (only != null) {
      DataType key = keys.commonType(ElementKind.VERTEX, keys.verticesOf(only));
      return output(call, only, new PathOutput.Vertices(DataType.array(key)));
    }
    Set<Integer> positions = new TreeSet<>();
    path.vertices().forEach(vertex -> positions.addAll(vertex.tables));
    return array(call, path.vertices(), keys.commonType(ElementKind.VERTEX, positions));
  }

  private SqlNode edges(SqlCall call, PathVariable path) {
    PatternLink only = onlyPath(call, path);
    if (only != null) {
      DataType key = keys.commonType(ElementKind.EDGE, only.edge().tables);
      return output(call, only, new PathOutput.Edges(DataType.array(key)));
    }
    List<ElementVariable> edges = path.edges();
    Set<Integer> positions = new TreeSet<>();
    edges.forEach(edge -> positions.addAll(edge.tables));
    if (edges.isEmpty()) {
      throw StatementErrors.unsupported(call, "EDGES of a path without edges", null);
    }
    return array(call, edges, keys.commonType(ElementKind.EDGE, positions));
  }

  /** The only link of a path when it is quantified, null when no link is; 0A000 for a mixture. */
  private static @Nullable PatternLink onlyPath(SqlCall call, PathVariable path) {
    if (path.links().stream().allMatch(link -> link.path() == null)) {
      return null;
    }
    if (path.links().size() > 1) {
      throw StatementErrors.unsupported(
          call,
          "VERTICES and EDGES of a path with a quantified edge among others are not supported",
          "name the quantified part alone: p = (a)-[e]->{1,3}(b), (b)-[f]->(c)");
    }
    return path.links().getFirst();
  }

  private SqlNode array(SqlCall call, List<ElementVariable> elements, DataType component) {
    Names names = new Names(call.getParserPosition());
    elements.forEach(element -> PatternExpressions.demand(element, pattern, call));
    if (binding == null) {
      return Trees.nullOf(DataType.array(component));
    }
    List<SqlNode> values = new ArrayList<>();
    elements.forEach(element -> values.add(id(call, element, component)));
    return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(call.getParserPosition(), values);
  }
}

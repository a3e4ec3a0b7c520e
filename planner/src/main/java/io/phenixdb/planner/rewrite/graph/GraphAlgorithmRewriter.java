package io.phenixdb.planner.rewrite.graph;

import static io.phenixdb.planner.syntax.Trees.cast;
import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.graph.LabelExpression;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithm.Argument;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/** Resolves {@code TABLE(PAGERANK(GRAPH => 'g', ...))} and its kin. */
public final class GraphAlgorithmRewriter {
  private static final Set<String> DIRECTIONS = Set.of("OUT", "IN", "ANY");

  private GraphAlgorithmRewriter() {}

  /** The statement with its algorithms resolved; the same object if it has none. */
  public static SqlNode rewrite(SqlNode root, PlanningContext context) {
    if (!Calls.anyIn(root, call -> call.getKind() == SqlKind.COLLECTION_TABLE)) {
      return root;
    }
    CatalogNames names = new CatalogNames(context);
    SqlShuttle algorithms =
        new SqlShuttle() {
          @Override
          public @Nullable SqlNode visit(SqlCall call) {
            return call.getKind() == SqlKind.COLLECTION_TABLE
                    && resolved(call, names, context) instanceof SqlNode algorithm
                ? algorithm
                : super.visit(call);
          }
        };
    return requireNonNull(root.accept(algorithms));
  }

  /** The resolved function in FROM, or null when the call is no graph algorithm. */
  private static @Nullable SqlNode resolved(
      SqlCall table, CatalogNames names, PlanningContext context) {
    if (!(table.operand(0) instanceof SqlCall call)) {
      return null;
    }
    String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    GraphAlgorithm algorithm = GraphAlgorithm.named(function);
    if (algorithm == null || call.getOperator() instanceof TableOperator) {
      return null;
    }
    Map<String, SqlNode> arguments = arguments(call, algorithm);
    PropertyGraphDefinition graph = graph(call, arguments.remove("GRAPH"), function, names);
    new AccessCheck(context).requireGraph(graph);
    ElementTables tables = new ElementTables(graph, context.catalog());
    requireOpen(call, tables, context);
    List<String> argumentNames = new ArrayList<>();
    List<SqlNode> values = new ArrayList<>();
    arguments.forEach((name, value) -> {
      argumentNames.add(name);
      values.add(value(name, requireNonNull(algorithm.arguments().get(name)), value, tables));
    });
    String required = algorithm.required();
    if (required != null && !argumentNames.contains(required.split(" ", 2)[0])) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          function + " needs " + required.split(" ", 2)[0],
          "write " + required);
    }
    return new GraphAlgorithmFunction(
            tables.graph(),
            function,
            argumentNames,
            columns(algorithm, tables, dimension(arguments.get("DIMENSIONS"))),
            algorithm.resultCount())
        .table(call.getParserPosition(), values);
  }

  /** An algorithm looks at the whole graph, so nothing of it may be hidden. */
  private static void requireOpen(SqlCall call, ElementTables tables, PlanningContext context) {
    for (ElementKind kind : ElementKind.values()) {
      for (int i = 0; i < tables.count(kind); i++) {
        if (RowConditions.of(context, tables.table(kind, i)) != null) {
          throw StatementErrors.unsupported(
              call,
              "a graph algorithm over table "
                  + tables.table(kind, i).name()
                  + " under row level security is not supported",
              "GRAPH_TABLE patterns respect row level security");
        }
      }
    }
  }

  private static Map<String, SqlNode> arguments(SqlCall call, GraphAlgorithm algorithm) {
    String function = algorithm.name();
    Map<String, SqlNode> arguments = new TreeMap<>();
    for (SqlNode operand : call.getOperandList()) {
      if (operand.getKind() != SqlKind.ARGUMENT_ASSIGNMENT) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            function + " takes its arguments by name",
            "write " + function + "(GRAPH => 'name', ...)");
      }
      SqlCall assignment = (SqlCall) operand;
      String name =
          CatalogNames.last((SqlIdentifier) assignment.operand(1)).toUpperCase(Locale.ROOT);
      if (!name.equals("GRAPH") && !algorithm.arguments().containsKey(name)) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            function + " has no argument " + name,
            "the arguments are GRAPH and " + String.join(", ", algorithm.arguments().keySet()));
      }
      if (arguments.put(name, assignment.operand(0)) != null) {
        throw StatementErrors.at(
            operand,
            SqlState.UNDEFINED_FUNCTION,
            "argument " + name + " is specified more than once");
      }
    }
    return arguments;
  }

  private static PropertyGraphDefinition graph(
      SqlCall call, @Nullable SqlNode argument, String function, CatalogNames names) {
    if (argument == null) {
      throw StatementErrors.at(
          call, SqlState.UNDEFINED_FUNCTION, function + " needs a graph", "write GRAPH => 'name'");
    }
    if (!(argument instanceof SqlCharStringLiteral literal)) {
      throw StatementErrors.at(
          argument, SqlState.INVALID_ARGUMENT, "GRAPH must be a string literal");
    }
    String text = requireNonNull(literal.getValueAs(String.class));
    return names.graph(new SqlIdentifier(Identifiers.parts(text), argument.getParserPosition()));
  }

  private static SqlNode value(String name, Argument kind, SqlNode value, ElementTables tables) {
    return switch (kind) {
      case KEY -> key(value, tables);
      case KEYS -> keys(value, tables);
      case AMOUNTS -> amounts(name, value);
      case VERTEX_LABELS -> labels(ElementKind.VERTEX, name, value, tables);
      case EDGE_LABELS -> labels(ElementKind.EDGE, name, value, tables);
      case DIRECTION -> direction(value);
      case PROPERTY -> weight(name, value, tables);
      case FRACTION, AMOUNT, COUNT -> number(name, kind, value);
      case DIMENSION -> cast(value, DataType.INTEGER);
    };
  }

  /** The number of DIMENSIONS, which the type of the result needs; null when it is not given. */
  private static @Nullable Integer dimension(@Nullable SqlNode value) {
    if (value == null) {
      return null;
    }
    BigDecimal number =
        value instanceof SqlNumericLiteral literal ? literal.bigDecimalValue() : null;
    if (number == null
        || number.stripTrailingZeros().scale() > 0
        || number.signum() <= 0
        || number.compareTo(BigDecimal.valueOf(DataType.MAX_VECTOR_DIMENSION)) > 0) {
      throw StatementErrors.at(
          value,
          SqlState.INVALID_ARGUMENT,
          "DIMENSIONS must be a whole number from 1 to "
              + DataType.MAX_VECTOR_DIMENSION
              + ", written out");
    }
    return number.intValueExact();
  }

  /** A property that at least one edge table has as a numeric column. */
  private static SqlNode weight(String name, SqlNode value, ElementTables tables) {
    String property = text(value, name);
    boolean numeric = false;
    for (int i = 0; i < tables.count(ElementKind.EDGE); i++) {
      var found = tables.property(ElementKind.EDGE, i, property);
      if (found != null) {
        boolean fits =
            found.column() >= 0
                && tables
                    .table(ElementKind.EDGE, i)
                    .columns()
                    .get(found.column())
                    .type()
                    .isNumeric();
        if (!fits) {
          throw StatementErrors.at(
              value,
              SqlState.INVALID_ARGUMENT,
              name + " is '" + property + "', which is no numeric column of its edge table");
        }
        numeric = true;
      }
    }
    if (!numeric) {
      throw StatementErrors.at(
          value,
          SqlState.UNDEFINED_COLUMN,
          "no edge table of " + tables.graph().name() + " has a property \"" + property + "\"");
    }
    return cast(value, DataType.VARCHAR);
  }

  private static SqlNode direction(SqlNode value) {
    if (value instanceof SqlDynamicParam) {
      return cast(value, DataType.VARCHAR);
    }
    String text = text(value, "DIRECTION");
    if (!DIRECTIONS.contains(text.toUpperCase(Locale.ROOT))) {
      throw StatementErrors.at(
          value,
          SqlState.INVALID_ARGUMENT,
          "DIRECTION is '" + text + "'; it must be OUT, IN or ANY");
    }
    return cast(value, DataType.VARCHAR);
  }

  private static SqlNode labels(
      ElementKind kind, String name, SqlNode value, ElementTables tables) {
    if (value.getKind() != SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      return label(kind, name, value, tables);
    }
    SqlCall array = (SqlCall) value;
    return array
        .getOperator()
        .createCall(
            value.getParserPosition(),
            array.getOperandList().stream()
                .map(label -> label(kind, name, label, tables))
                .toList());
  }

  private static SqlNode label(ElementKind kind, String name, SqlNode value, ElementTables tables) {
    tables.matching(kind, new LabelExpression.Name(text(value, name), value.getParserPosition()));
    return cast(value, DataType.VARCHAR);
  }

  private static String text(SqlNode value, String name) {
    if (value instanceof SqlCharStringLiteral literal) {
      return requireNonNull(literal.getValueAs(String.class));
    }
    throw StatementErrors.at(value, SqlState.INVALID_ARGUMENT, name + " must be a string literal");
  }

  private static SqlNode number(String name, Argument kind, SqlNode value) {
    if (value instanceof SqlDynamicParam) {
      return cast(value, kind == Argument.COUNT ? DataType.INTEGER : DataType.DOUBLE);
    }
    BigDecimal number =
        value instanceof SqlNumericLiteral literal ? literal.bigDecimalValue() : null;
    if (number == null) {
      throw StatementErrors.at(
          value, SqlState.INVALID_ARGUMENT, name + " must be a number or a parameter");
    }
    boolean fits =
        switch (kind) {
          case FRACTION -> number.signum() >= 0 && number.compareTo(BigDecimal.ONE) <= 0;
          case AMOUNT -> number.signum() >= 0;
          case COUNT ->
              number.signum() >= 0
                  && number.stripTrailingZeros().scale() <= 0
                  && number.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) <= 0;
          case DIMENSION, KEY, KEYS, AMOUNTS, VERTEX_LABELS, EDGE_LABELS, DIRECTION, PROPERTY ->
              throw new IllegalStateException(name);
        };
    if (!fits) {
      throw StatementErrors.at(
          value,
          SqlState.INVALID_ARGUMENT,
          "%s is %s; it must be %s"
              .formatted(
                  name,
                  number,
                  kind == Argument.FRACTION
                      ? "between 0 and 1"
                      : kind == Argument.COUNT ? "a whole number of at least 0" : "at least 0"));
    }
    return cast(value, kind == Argument.COUNT ? DataType.INTEGER : DataType.DOUBLE);
  }

  private static SqlNode key(SqlNode value, ElementTables tables) {
    DataType type = seedType(value, tables);
    if (!(value instanceof SqlDynamicParam)) {
      requireKey(value, type);
    }
    return cast(value, type);
  }

  /** Seeds take the type of the vertex key when all vertices have one table. */
  private static SqlNode keys(SqlNode value, ElementTables tables) {
    DataType type = seedType(value, tables);
    if (value.getKind() != SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      return array(value, type, "SEEDS must be an array of vertex keys");
    }
    SqlCall array = (SqlCall) value;
    for (SqlNode element : array.getOperandList()) {
      requireKey(element, type);
    }
    return elementsAs(type, array);
  }

  private static SqlNode elementsAs(DataType type, SqlCall array) {
    return array
        .getOperator()
        .createCall(
            array.getParserPosition(),
            array.getOperandList().stream().map(element -> cast(element, type)).toList());
  }

  private static SqlNode amounts(String name, SqlNode value) {
    return value.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        ? elementsAs(DataType.DOUBLE, (SqlCall) value)
        : array(value, DataType.DOUBLE, name + " must be an array of numbers");
  }

  /** An array that is known when the statement runs: a parameter or the rows of a query. */
  private static SqlNode array(SqlNode value, DataType element, String otherwise) {
    boolean fits =
        value instanceof SqlDynamicParam
            || value.getKind() == SqlKind.ARRAY_QUERY_CONSTRUCTOR
            || value.isA(SqlKind.QUERY);
    if (!fits) {
      throw StatementErrors.at(value, SqlState.INVALID_ARGUMENT, otherwise);
    }
    return cast(value, DataType.array(element));
  }

  private static DataType seedType(SqlNode value, ElementTables tables) {
    List<Integer> all = IntStream.range(0, tables.count(ElementKind.VERTEX)).boxed().toList();
    if (all.stream().noneMatch(i -> tables.key(ElementKind.VERTEX, i).size() == 1)) {
      throw StatementErrors.unsupported(
          value, "an argument that names vertices with several key columns is not supported", null);
    }
    return all.stream()
        .map(i ->
            tables.key(ElementKind.VERTEX, i).size() == 1
                ? tables
                    .table(ElementKind.VERTEX, i)
                    .columns()
                    .get(tables.key(ElementKind.VERTEX, i).getFirst())
                    .type()
                : DataType.VARCHAR)
        .reduce((one, other) -> one.equals(other) ? one : DataType.VARCHAR)
        .orElseThrow();
  }

  private static void requireKey(SqlNode element, DataType type) {
    boolean fits =
        element instanceof SqlNumericLiteral
            ? type.isNumeric()
            : !(element instanceof SqlCharStringLiteral) || !type.isNumeric();
    if (!fits) {
      throw StatementErrors.at(
          element, SqlState.INVALID_ARGUMENT, element + " is no vertex key: keys are " + type);
    }
  }

  /** Key columns by name, the table's alias where there are several, then the results. */
  private static List<GraphAlgorithmFunction.Column> columns(
      GraphAlgorithm algorithm, ElementTables tables, @Nullable Integer dimension) {
    int count = tables.count(ElementKind.VERTEX);
    Map<String, DataType> types = new LinkedHashMap<>();
    Map<String, Integer> uses = new HashMap<>();
    for (int i = 0; i < count; i++) {
      TableDefinition table = tables.table(ElementKind.VERTEX, i);
      for (int ordinal : tables.key(ElementKind.VERTEX, i)) {
        ColumnDefinition column = table.columns().get(ordinal);
        types.merge(
            column.name(),
            column.type(),
            (one, other) -> one.equals(other) ? one : DataType.VARCHAR);
        uses.merge(column.name(), 1, Integer::sum);
      }
    }
    List<GraphAlgorithmFunction.Column> columns = new ArrayList<>();
    types.forEach((name, type) ->
        columns.add(
            new GraphAlgorithmFunction.Column(name, type, uses.getOrDefault(name, 0) < count)));
    if (count > 1) {
      columns.add(new GraphAlgorithmFunction.Column("vertex_table", DataType.VARCHAR, false));
    }
    List<Integer> all = IntStream.range(0, count).boxed().toList();
    columns.addAll(
        algorithm.results(new ElementKeys(tables).commonType(ElementKind.VERTEX, all), dimension));
    return columns;
  }
}

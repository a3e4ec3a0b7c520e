package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.graph.GraphAlgorithm.Argument;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.jspecify.annotations.Nullable;

/**
 * Binds the arguments of an algorithm that have one value for each run. Literals are checked here,
 * and other values when the algorithm runs.
 */
record AlgorithmOperands(ExpressionBinder binder, Scope outer, ElementTables tables) {
  private static final List<String> DIRECTIONS = List.of("OUT", "IN", "ANY");
  private static final List<String> METRICS = List.of("JACCARD", "OVERLAP", "COSINE");

  /** The values by name, without the arguments that describe the subgraph. */
  Map<String, RexNode> bind(GraphAlgorithm algorithm, Map<String, SqlNode> written) {
    Map<String, RexNode> values = new LinkedHashMap<>();
    written.forEach((name, node) -> {
      if (value(name, requireNonNull(algorithm.arguments().get(name)), node)
          instanceof RexNode value) {
        values.put(name, value);
      }
    });
    return values;
  }

  private @Nullable RexNode value(String name, Argument kind, SqlNode node) {
    return switch (kind) {
      case KEY -> key(node);
      case KEYS -> array(node, this::key, this::keyType, name + " must be an array of vertex keys");
      case AMOUNTS ->
          array(
              node,
              each -> cast(each, DataType.DOUBLE),
              _ -> DataType.DOUBLE,
              name + " must be an array of numbers");
      case DIRECTION -> choice(name, node, DIRECTIONS);
      case METRIC -> choice(name, node, METRICS);
      case FRACTION -> number(name, node, DataType.DOUBLE, BigDecimal.ONE);
      case AMOUNT -> number(name, node, DataType.DOUBLE, null);
      case COUNT -> number(name, node, DataType.INTEGER, BigDecimal.valueOf(Integer.MAX_VALUE));
      case DIMENSION -> cast(node, DataType.INTEGER);
      case VERTEX_LABELS, EDGE_LABELS, CONDITION, WEIGHT -> null;
    };
  }

  /** The text of an argument that must be a string literal. */
  static String text(String name, SqlNode node) {
    if (node instanceof SqlCharStringLiteral literal) {
      return requireNonNull(literal.getValueAs(String.class));
    }
    throw invalid(node, name + " must be a string literal");
  }

  /** The number of DIMENSIONS, which the type of the result needs; null when it is not given. */
  static @Nullable Integer dimension(@Nullable SqlNode node) {
    if (node == null) {
      return null;
    }
    BigDecimal number =
        node instanceof SqlNumericLiteral literal ? literal.bigDecimalValue() : null;
    if (number == null
        || number.stripTrailingZeros().scale() > 0
        || number.signum() <= 0
        || number.compareTo(BigDecimal.valueOf(DataType.MAX_VECTOR_DIMENSION)) > 0) {
      throw invalid(
          node, "DIMENSIONS must be an integer literal from 1 to " + DataType.MAX_VECTOR_DIMENSION);
    }
    return number.intValueExact();
  }

  private RexNode choice(String name, SqlNode node, List<String> choices) {
    if (node instanceof SqlLiteral
        && !choices.contains(text(name, node).toUpperCase(Locale.ROOT))) {
      throw invalid(
          node, "%s is %s; it must be one of %s".formatted(name, node, String.join(", ", choices)));
    }
    return cast(node, DataType.VARCHAR);
  }

  private RexNode number(String name, SqlNode node, DataType type, @Nullable BigDecimal max) {
    RexNode value = binder.bind(node, outer);
    if (!(node instanceof SqlDynamicParam) && !Expressions.typeOf(value).isNumeric()) {
      throw invalid(node, name + " must be a number");
    }
    boolean whole = type.equals(DataType.INTEGER);
    if (node instanceof SqlNumericLiteral literal
        && literal.bigDecimalValue() instanceof BigDecimal number
        && (number.signum() < 0
            || (max != null && number.compareTo(max) > 0)
            || (whole && number.stripTrailingZeros().scale() > 0))) {
      throw invalid(
          node,
          "%s is %s; it must be %s %s"
              .formatted(
                  name,
                  number,
                  whole ? "an integer" : "a number",
                  max == null ? "of at least 0" : "from 0 to " + max));
    }
    return cast(value, type, node);
  }

  private RexNode key(SqlNode node) {
    boolean isText = node instanceof SqlCharStringLiteral;
    RexNode value = binder.bind(node, outer);
    DataType type = keyType(isText ? DataType.VARCHAR : Expressions.typeOf(value));
    if (isText ? type.isNumeric() : node instanceof SqlNumericLiteral && !hasNumericKey()) {
      throw invalid(node, node + " is no vertex key: keys are " + type);
    }
    return type.row() == null ? cast(value, type, node) : value;
  }

  private boolean hasNumericKey() {
    return tables.all(ElementKind.VERTEX).stream()
        .map(this::plainKeyType)
        .anyMatch(DataType::isNumeric);
  }

  /**
   * The type in which a value names a vertex. A row is a composite key, and a text can be an
   * identifier with a table.
   */
  private DataType keyType(DataType given) {
    if (given.row() != null) {
      return given;
    }
    if (tables.count(ElementKind.VERTEX) > 1 && given.isCharacter()) {
      return DataType.VARCHAR;
    }
    DataType key =
        tables.all(ElementKind.VERTEX).stream()
            .map(this::plainKeyType)
            .reduce((one, other) -> one.equals(other) ? one : DataType.VARCHAR)
            .orElse(DataType.VARCHAR);
    return wouldRound(given, key) ? DataType.NUMERIC : key;
  }

  private static boolean wouldRound(DataType given, DataType key) {
    return key.isNumeric()
        && !isFloating(key)
        && (given.equals(DataType.NUMERIC)
            || isFloating(given)
            || (given.isNumeric() && given.scale() > key.scale()));
  }

  private static boolean isFloating(DataType type) {
    return type.kind() == TypeKind.REAL || type.kind() == TypeKind.DOUBLE;
  }

  /** A text has no length here, because a cast would cut it to the key of another vertex. */
  private DataType plainKeyType(int table) {
    List<Integer> key = tables.key(ElementKind.VERTEX, table);
    DataType first = tables.table(ElementKind.VERTEX, table).columns().get(key.getFirst()).type();
    return key.size() > 1 || first.isCharacter() ? DataType.VARCHAR : first;
  }

  /**
   * An array. The elements of a constructor are bound one by one, so they need no common type.
   *
   * @param elementType the wanted type for the given one
   */
  private RexNode array(
      SqlNode node,
      Function<SqlNode, RexNode> element,
      UnaryOperator<DataType> elementType,
      String otherwise) {
    if (node.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      List<RexNode> elements = ((SqlCall) node).getOperandList().stream().map(element).toList();
      Set<DataType> types = elements.stream().map(Expressions::typeOf).collect(Collectors.toSet());
      if (types.stream().allMatch(type -> type.row() == null)) {
        DataType type =
            types.size() == 1
                ? types.iterator().next()
                : elementType.apply(
                    types.contains(DataType.NUMERIC) ? DataType.NUMERIC : DataType.VARCHAR);
        return binder
            .make()
            .array(
                binder.make().type(type, true),
                elements.stream().map(each -> cast(each, type, node)).toList());
      }
    }
    RexNode value = binder.bind(node, outer);
    DataType given = Expressions.typeOf(value).component();
    if (given == null && (node instanceof SqlDynamicParam || node.isA(SqlKind.QUERY))) {
      given = DataType.NULL;
    }
    if (given == null) {
      throw invalid(node, otherwise);
    }
    DataType wanted = elementType.apply(given);
    return wanted.row() == null ? cast(value, DataType.array(wanted), node) : value;
  }

  private RexNode cast(SqlNode node, DataType type) {
    return cast(binder.bind(node, outer), type, node);
  }

  private RexNode cast(RexNode value, DataType type, SqlNode place) {
    return binder.coercion().cast(value, binder.make().type(type, true), false, place);
  }

  private static DatabaseException invalid(SqlNode place, String message) {
    return StatementErrors.at(place, SqlState.INVALID_ARGUMENT, message);
  }
}

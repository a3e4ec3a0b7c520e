package io.phenixdb.planner.logical.collation;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.EnumSqlType;
import io.phenixdb.planner.logical.type.ExtendedSqlType;
import io.phenixdb.planner.logical.type.JsonSqlType;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Rewrites the expressions of one relational operator. */
final class CollatedExpressions extends RexShuttle {
  private final CollationRewriter queries;
  private final Keys keys;
  private final List<Derivation> inputs;
  private final Map<RexSubQuery, CollationRewriter.Result> subqueries = new IdentityHashMap<>();

  /** For expressions over fields with these collations. */
  CollatedExpressions(CollationRewriter queries, Keys keys, List<Derivation> inputs) {
    this.queries = queries;
    this.keys = keys;
    this.inputs = inputs;
  }

  /** Whether values of a type have a collation: texts, arrays of texts, and rows. */
  static boolean isCollatable(RelDataType type) {
    if (rowType(type) != null) {
      return true;
    }
    RelDataType element = Objects.requireNonNullElse(type.getComponentType(), type);
    return !(element instanceof JsonSqlType)
        && !(element instanceof EnumSqlType)
        && (element.getSqlTypeName() == SqlTypeName.VARCHAR
            || element.getSqlTypeName() == SqlTypeName.CHAR
            || (element instanceof ExtendedSqlType opaque && opaque.dataType().isText()));
  }

  private static @Nullable DataType rowType(RelDataType type) {
    return type instanceof ExtendedSqlType extended && extended.dataType().row() != null
        ? extended.dataType()
        : null;
  }

  /** The collation of a function's result. A composite type has the collations that it declares. */
  static Derivation ofResult(RelDataType type, List<Derivation> operands) {
    if (!(rowType(type) instanceof DataType row)) {
      return ofTexts(operands);
    }
    List<DataType> fields = requireNonNull(row.row()).types();
    Derivation given =
        operands.stream()
            .filter(each -> row.definedId() == 0 && each.fields().size() == fields.size())
            .reduce(Derivation.of(row), Derivation::combine);
    return Derivation.of(given.applyTo(row));
  }

  private static Derivation ofTexts(List<Derivation> operands) {
    return operands.stream()
        .filter(each -> each.fields().isEmpty())
        .reduce(Derivation.DEFAULT, Derivation::combine);
  }

  /** The collation of an expression that has not been rewritten. */
  Derivation derivation(RexNode node) {
    if (!isCollatable(node.getType())) {
      return Derivation.DEFAULT;
    }
    return switch (node) {
      case RexInputRef field -> inputs.get(field.getIndex());
      case RexFieldAccess field when field.getReferenceExpr() instanceof RexCorrelVariable outer ->
          queries.outerFields(outer.id).get(field.getField().getIndex());
      case RexSubQuery subquery -> rewritten(subquery).fields().getFirst().ofResult();
      case RexCall call when call.getOperator() instanceof CollationMark mark -> mark.derivation();
      case RexCall call
          when BuiltinOperator.functionOf(call) == RowValueFunction.ROW
              && requireNonNull(rowType(call.getType())).definedId() == 0 ->
          Derivation.ofRow(derivations(call.getOperands()));
      case RexCall call when BuiltinOperator.functionOf(call) == RowValueFunction.FIELD ->
          derivation(call.getOperands().getFirst())
              .field(RexLiteral.intValue(call.getOperands().get(1)));
      case RexCall call -> ofResult(call.getType(), derivations(call.getOperands()));
      default -> ofResult(node.getType(), List.of());
    };
  }

  private List<Derivation> derivations(List<RexNode> operands) {
    return operands.stream().map(this::derivation).toList();
  }

  private Derivation derivation(List<RexNode> operands) {
    return operands.stream().map(this::derivation).reduce(Derivation.DEFAULT, Derivation::combine);
  }

  private CollationRewriter.Result rewritten(RexSubQuery subquery) {
    return subqueries.computeIfAbsent(subquery, _ -> queries.visit(subquery.rel));
  }

  private RexNode key(RexNode value, Derivation collation) {
    return keys.of(value.accept(this), collation);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    List<RexNode> operands = call.getOperands();
    if (call.getOperator() instanceof CollationMark) {
      return operands.getFirst().accept(this);
    }
    if ((call.isA(SqlKind.LIKE) || BuiltinOperator.functionOf(call) == PatternFunction.LIKE)
        && derivation(operands).collation() instanceof Collation collation
        && !collation.deterministic()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "nondeterministic collations are not supported for LIKE; write COLLATE \"C\" after the text");
    }
    return switch (call.getKind()) {
      case LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL ->
          overKeys(call, operands, Derivation::forOrder);
      case EQUALS, NOT_EQUALS, IS_DISTINCT_FROM, IS_NOT_DISTINCT_FROM ->
          overKeys(call, operands, Derivation::forEquality);
      default ->
          switch (BuiltinOperator.functionOf(call)) {
            case ValueFunction.GREATEST, ValueFunction.LEAST ->
                overKeys(call, operands, Derivation::forOrder);
            case LogicOperator.NULLIF,
                ArrayFunction.ARRAY_CONTAINS,
                ArrayFunction.CONTAINS_ALL,
                ArrayFunction.ARRAYS_OVERLAP,
                ArrayFunction.ARRAY_REMOVE,
                ArrayFunction.ARRAY_REPLACE ->
                overKeys(call, operands, Derivation::forEquality);
            case ArrayFunction.ARRAY_COMPARISON ->
                overKeys(call, operands.subList(0, 2), Derivation::forOrder);
            case ArrayFunction.ARRAY_POSITION, ArrayFunction.ARRAY_POSITIONS ->
                overKeys(call, operands.subList(0, 2), Derivation::forEquality);
            case LibraryFunction function when function.sortsFirstArgument() ->
                overKeys(call, operands.subList(0, 1), Derivation::forOrder);
            case InterpretedFunction function ->
                keys.call(
                    function.under(ofTexts(derivations(operands)).collation()),
                    call.getType(),
                    visitList(operands));
            case null, default -> super.visitCall(call);
          };
    };
  }

  /** A call with keys in the place of its first operands. A text that it returns is restored. */
  private RexNode overKeys(RexCall call, List<RexNode> compared, UnaryOperator<Derivation> use) {
    Derivation collation =
        compared.stream().allMatch(each -> isCollatable(each.getType()))
            ? use.apply(derivation(compared))
            : Derivation.DEFAULT;
    if (collation.isDefault()) {
      return super.visitCall(call);
    }
    List<RexNode> operands =
        IntStream.range(0, call.getOperands().size())
            .mapToObj(i ->
                key(
                    call.getOperands().get(i),
                    i < compared.size() ? collation : Derivation.DEFAULT))
            .toList();
    if (!isCollatable(call.getType())) {
      return call.clone(call.getType(), operands);
    }
    RelDataType type = keys.typeOfResult(operands.getFirst(), call.getType());
    return keys.restored(
        keys.call(requireNonNull(BuiltinOperator.functionOf(call)), type, operands),
        call.getType());
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    CollationRewriter.Result rows = rewritten(subquery);
    List<RexNode> operands = new ArrayList<>();
    Map<Integer, Derivation> collations = new HashMap<>();
    for (int i = 0; i < subquery.getOperands().size(); i++) {
      RexNode operand = subquery.getOperands().get(i);
      Derivation both = derivation(operand).combine(rows.fields().get(i).ofResult());
      Derivation collation = subquery.isA(SqlKind.IN) ? both.forEquality() : both.forOrder();
      collations.put(i, collation);
      operands.add(key(operand, collation));
    }
    return subquery
        .clone(subquery.getType(), operands)
        .clone(keys.of(rows.rel(), i -> collations.getOrDefault(i, Derivation.DEFAULT)));
  }

  @Override
  public RexNode visitOver(RexOver over) {
    List<RexNode> operands = new ArrayList<>(visitList(over.getOperands()));
    SqlAggFunction operator = over.getAggOperator();
    RelDataType type = over.getType();
    if (operator instanceof AggregateOperator
        || over.isA(Set.of(SqlKind.MIN, SqlKind.MAX, SqlKind.COUNT))) {
      AggregateKeys compared =
          new AggregateKeys(
              AggregateOperator.functionOf(operator, operands.size()), over.isDistinct());
      List<RexNode> values = List.copyOf(operands);
      for (int i = 0; i < operands.size(); i++) {
        operands.set(
            i, keys.of(values.get(i), compared.of(i, derivation(over.getOperands().get(i)))));
      }
      if (compared.returned(operands, List.of()) instanceof RexNode result
          && !values.contains(result)) {
        type = keys.typeOfResult(result, type);
        operator = AggregateOperator.of(compared.function(), type);
      }
    }
    RexWindow window = over.getWindow();
    RexNode rewritten =
        keys.builder()
            .makeOver(
                type,
                operator,
                operands,
                window.partitionKeys.stream()
                    .map(each -> key(each, derivation(each).forEquality()))
                    .toList(),
                window.orderKeys.stream()
                    .map(each ->
                        new RexFieldCollation(
                            key(each.left, derivation(each.left).forOrder()), each.right))
                    .collect(ImmutableList.toImmutableList()),
                window.getLowerBound(),
                window.getUpperBound(),
                window.getExclude(),
                window.isRows(),
                true,
                false,
                over.isDistinct(),
                over.ignoreNulls());
    return keys.restored(rewritten, over.getType());
  }
}

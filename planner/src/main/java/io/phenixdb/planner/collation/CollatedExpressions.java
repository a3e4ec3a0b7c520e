package io.phenixdb.planner.collation;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.builtin.ArrayFunction;
import io.phenixdb.planner.builtin.LogicOperator;
import io.phenixdb.planner.builtin.ValueFunction;
import io.phenixdb.planner.function.AggregateOperator;
import io.phenixdb.planner.function.BuiltinOperator;
import io.phenixdb.planner.type.EnumSqlType;
import io.phenixdb.planner.type.JsonSqlType;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexWindow;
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

  /** Whether values of a type have a collation: texts and arrays of texts. */
  static boolean isCollatable(RelDataType type) {
    RelDataType element = Objects.requireNonNullElse(type.getComponentType(), type);
    return !(element instanceof JsonSqlType)
        && !(element instanceof EnumSqlType)
        && (element.getSqlTypeName() == SqlTypeName.VARCHAR
            || element.getSqlTypeName() == SqlTypeName.CHAR);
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
      case RexCall call when call.getOperator() instanceof ExplicitCollation explicit ->
          new Derivation(Derivation.Strength.EXPLICIT, explicit.collation());
      case RexCall call -> derivation(call.getOperands());
      default -> Derivation.DEFAULT;
    };
  }

  private Derivation derivation(List<RexNode> operands) {
    return operands.stream().map(this::derivation).reduce(Derivation.DEFAULT, Derivation::combine);
  }

  private CollationRewriter.Result rewritten(RexSubQuery subquery) {
    return subqueries.computeIfAbsent(subquery, _ -> queries.visit(subquery.rel));
  }

  private RexNode key(RexNode value, @Nullable Collation collation) {
    return keys.of(value.accept(this), collation);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    List<RexNode> operands = call.getOperands();
    if (call.getOperator() instanceof ExplicitCollation) {
      return operands.getFirst().accept(this);
    }
    if (call.isA(SqlKind.LIKE)
        && derivation(operands).collation() instanceof Collation collation
        && !collation.deterministic()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "nondeterministic collations are not supported for LIKE; write COLLATE \"C\" behind the text");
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
            case LogicOperator.NULLIF, ArrayFunction.ARRAY_CONTAINS ->
                overKeys(call, operands, Derivation::forEquality);
            case ArrayFunction.ARRAY_COMPARISON ->
                overKeys(call, operands.subList(0, 2), Derivation::forOrder);
            case null, default -> super.visitCall(call);
          };
    };
  }

  /** A call with keys in the place of its first operands. A text that it returns is restored. */
  private RexNode overKeys(
      RexCall call, List<RexNode> compared, Function<Derivation, @Nullable Collation> use) {
    Collation collation =
        compared.stream().allMatch(each -> isCollatable(each.getType()))
            ? use.apply(derivation(compared))
            : null;
    if (collation == null) {
      return super.visitCall(call);
    }
    List<RexNode> operands =
        IntStream.range(0, call.getOperands().size())
            .mapToObj(i -> key(call.getOperands().get(i), i < compared.size() ? collation : null))
            .toList();
    if (!isCollatable(call.getType())) {
      return call.clone(call.getType(), operands);
    }
    RelDataType type =
        isArray(call) ? operands.getFirst().getType() : keys.typeOfKeys(call.getType());
    BuiltinOperator operator =
        new BuiltinOperator(requireNonNull(BuiltinOperator.functionOf(call)), type);
    return keys.restored(keys.builder().makeCall(type, operator, operands), call.getType());
  }

  private static boolean isArray(RexNode node) {
    return node.getType().getComponentType() != null;
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    CollationRewriter.Result rows = rewritten(subquery);
    List<RexNode> operands = new ArrayList<>();
    Map<Integer, Collation> collations = new HashMap<>();
    for (int i = 0; i < subquery.getOperands().size(); i++) {
      RexNode operand = subquery.getOperands().get(i);
      Derivation both = derivation(operand).combine(rows.fields().get(i).ofResult());
      Collation collation = subquery.isA(SqlKind.IN) ? both.forEquality() : both.forOrder();
      if (collation != null) {
        collations.put(i, collation);
      }
      operands.add(key(operand, collation));
    }
    return subquery.clone(subquery.getType(), operands).clone(keys.of(rows.rel(), collations::get));
  }

  @Override
  public RexNode visitOver(RexOver over) {
    boolean extreme = over.isA(Set.of(SqlKind.MIN, SqlKind.MAX)) && !isArray(over);
    Collation collation = extreme ? derivation(over).forOrder() : null;
    RelDataType type = collation == null ? over.getType() : keys.typeOfKeys(over.getType());
    RexWindow window = over.getWindow();
    RexNode rewritten =
        keys.builder()
            .makeOver(
                type,
                collation == null
                    ? over.getAggOperator()
                    : AggregateOperator.of(
                        AggregateOperator.functionOf(over.getAggOperator(), 1), type),
                over.getOperands().stream().map(operand -> key(operand, collation)).toList(),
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

package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Expressions of VALUES, each in the type of its column. Parameters and plain literals need no
 * binding; the others are bound together, once a statement.
 */
final class ScalarList {
  /** Expressions that are planned together: the cost of each grows with their number. */
  private static final int PLANNED_TOGETHER = 64;

  private final StatementScope scope;
  private final List<@Nullable Expression> known = new ArrayList<>();
  private final List<SqlNode> open = new ArrayList<>();
  private final List<Integer> openSlots = new ArrayList<>();

  ScalarList(StatementScope scope) {
    this.scope = scope;
  }

  /** Adds an expression; returns its slot. */
  int add(Expression expression) {
    known.add(expression);
    return known.size() - 1;
  }

  /** Adds a syntax node that is assigned to a column of a type; returns its slot. */
  int add(SqlNode node, DataType type) {
    Expression simple = simple(node, type);
    known.add(simple);
    if (simple == null) {
      openSlots.add(known.size() - 1);
      open.add(Assigned.to(type, node));
    }
    return known.size() - 1;
  }

  /** All expressions by slot; null when one of them needs a query of its own. */
  @Nullable List<Expression> expressions() {
    if (!open.isEmpty()) {
      List<Expression> planned = new ArrayList<>();
      try {
        for (int from = 0; from < open.size(); from += PLANNED_TOGETHER) {
          int to = Math.min(open.size(), from + PLANNED_TOGETHER);
          planned.addAll(scope.scalars(open.subList(from, to), null).expressions());
        }
      } catch (DatabaseException e) {
        if (e.state() == SqlState.FEATURE_NOT_SUPPORTED) {
          return null;
        }
        throw e;
      }
      for (int i = 0; i < planned.size(); i++) {
        known.set(openSlots.get(i), planned.get(i));
      }
    }
    List<Expression> all = new ArrayList<>();
    for (Expression expression : known) {
      all.add(java.util.Objects.requireNonNull(expression));
    }
    return all;
  }

  private @Nullable Expression simple(SqlNode node, DataType type) {
    if (node instanceof SqlDynamicParam parameter) {
      scope.parameter(parameter.getIndex(), type);
      return new Expression.Parameter(parameter.getIndex(), type);
    }
    if (SqlUtil.isNullLiteral(node, false)) {
      return new Expression.Constant(null, type);
    }
    boolean negative =
        node.getKind() == SqlKind.MINUS_PREFIX
            && ((SqlCall) node).operand(0) instanceof SqlNumericLiteral;
    SqlNode plain = negative ? ((SqlCall) node).operand(0) : node;
    if (!(plain instanceof SqlLiteral literal)) {
      return null;
    }
    if (literal.getTypeName() == SqlTypeName.CHAR) {
      String text = literal.getValueAs(String.class);
      return cast(
          new Expression.Constant(text.getBytes(StandardCharsets.UTF_8), DataType.VARCHAR), type);
    }
    if (literal.getTypeName() == SqlTypeName.DECIMAL && type.isNumeric()) {
      BigDecimal value = literal.getValueAs(BigDecimal.class);
      return number(negative ? value.negate() : value, type);
    }
    if (literal.getTypeName() == SqlTypeName.BOOLEAN && type.equals(DataType.BOOLEAN)) {
      return new Expression.Constant(literal.booleanValue() ? 1L : 0L, type);
    }
    return null;
  }

  /** A number that a long holds, perhaps scaled; null for a longer one. */
  private static @Nullable Expression number(BigDecimal value, DataType type) {
    int scale =
        Math.max(0, (type.extension() == null ? value.stripTrailingZeros() : value).scale());
    BigDecimal exact = value.setScale(scale);
    int digits = Math.max(exact.precision(), scale + 1);
    if (digits > DataType.MAX_LONG_DECIMAL_PRECISION) {
      return null;
    }
    DataType own = scale == 0 ? DataType.BIGINT : DataType.decimal(digits, scale);
    return cast(new Expression.Constant(exact.unscaledValue().longValueExact(), own), type);
  }

  static Expression cast(Expression expression, DataType type) {
    if (expression.type().equals(type.uncollated())) {
      return expression;
    }
    boolean alike =
        type.kind() == TypeKind.VARCHAR
            && type.precision() == DataType.UNBOUNDED
            && expression.type().kind() == TypeKind.VARCHAR;
    return alike ? expression : new Expression.Cast(expression, type, false);
  }
}

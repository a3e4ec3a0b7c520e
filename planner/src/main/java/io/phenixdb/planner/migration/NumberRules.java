package io.phenixdb.planner.migration;

import io.phenixdb.planner.binder.expression.AggregateSyntax;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.PhenixTypeSystem;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Restores the types, and thereby the digits, of computed numbers. Stateless. */
final class NumberRules {
  /** With so many more digits, a quotient of DECIMAL values rounds as the exact one does. */
  private static final int GUARD_DIGITS = 40;

  private static final RelDataTypeFactory TYPES = new SqlTypeFactoryImpl(PhenixTypeSystem.INSTANCE);

  private NumberRules() {}

  static void rewrite(Site site) {
    if (site.has(Semantics.STANDARD)) {
      ofStandard(site);
    }
    if (site.has(Semantics.COMMON_FORMS) && !site.hasEdits()) {
      ofCommonForms(site);
    }
  }

  private static boolean isExact(DataType type) {
    return Casts.isInteger(type) || type.kind() == TypeKind.DECIMAL;
  }

  private static void ofStandard(Site site) {
    if (site.node instanceof SqlNumericLiteral number && !number.isExact()) {
      site.cast(number, DataType.DOUBLE);
    }
    DataType first = site.type(0);
    boolean becameNumeric = site.type().equals(DataType.NUMERIC);
    switch (site.name) {
      case "/", "*" -> arithmetic(site);
      case "%", "MOD" -> {
        if (Casts.isInteger(first) && Casts.isInteger(site.type(1))) {
          site.restore(site.type(1));
        }
      }
      case "ROUND", "TRUNC", "TRUNCATE", "CEIL", "CEILING", "FLOOR" -> {
        if (Casts.isInteger(first) && site.operands.size() == 1) {
          site.edit(site.node, each -> Trees.cast(Site.children(each).getFirst(), first));
        } else if (Casts.isInteger(first)) {
          site.restore(first);
        } else if (first.kind() == TypeKind.DECIMAL && becameNumeric) {
          site.rename(site.name.equals("ROUND") ? "standard_round" : "standard_trunc");
        }
      }
      case "POWER", "POW", "EXP", "LN", "LOG", "LOG10", "SQRT" -> {
        if (becameNumeric
            && site.operands.stream().noneMatch(each -> site.type(each).equals(DataType.NUMERIC))) {
          site.operands.forEach(each -> site.cast(each, DataType.DOUBLE));
        }
      }
      case "SUM" -> {
        if (first.kind() == TypeKind.REAL) {
          site.cast(site.operands.getFirst(), DataType.DOUBLE);
        }
      }
      case "AVG" -> {
        if (Casts.isInteger(first)) {
          averageOfIntegers(site);
        } else if (first.kind() == TypeKind.DECIMAL && becameNumeric) {
          divide(site, average(first));
        }
      }
      default -> {}
    }
  }

  private static void ofCommonForms(Site site) {
    DataType first = site.type(0);
    switch (site.name) {
      case "SIGN" -> {
        if (isExact(first)) {
          site.restore(first);
        }
      }
      case "ROUND", "TRUNC", "TRUNCATE", "DIV" -> {
        if (Casts.isInteger(first)
            && site.type().kind() == TypeKind.DECIMAL
            && Casts.isInteger(site.type(1))) {
          site.restore(
              site.name.equals("DIV")
                  ? Objects.requireNonNull(WiderTypes.of(first, site.type(1)))
                  : first);
        }
      }
      case "NULLIF" -> {
        if (first.isNumeric()) {
          site.restore(first);
        }
      }
      case "VARIANCE", "VAR_POP", "VAR_SAMP", "STDDEV", "STDDEV_POP", "STDDEV_SAMP" -> {
        if (isExact(first)) {
          site.cast(site.operands.getFirst(), DataType.DOUBLE);
          if (first.kind() == TypeKind.DECIMAL) {
            site.cast(site.node, average(first));
          }
        }
      }
      default -> {}
    }
  }

  /**
   * The average was the exact sum as a DOUBLE, divided by the count. A volatile argument must not
   * be read twice, so its values are summed as DOUBLE values.
   */
  private static void averageOfIntegers(Site site) {
    SqlNode argument = site.operands.getFirst();
    if (RexUtil.isDeterministic(Objects.requireNonNull(site.trace.value(argument)))) {
      site.edit(
          site.node,
          each ->
              Trees.divided(
                  Trees.cast(aggregate("sum", each), DataType.DOUBLE), aggregate("count", each)));
    } else {
      site.cast(argument, DataType.DOUBLE);
    }
  }

  /** Another aggregate function with the arguments and clauses of a call. */
  private static SqlNode aggregate(String function, SqlNode node) {
    SqlCall call = (SqlCall) node;
    if (!AggregateSyntax.isClause(call)) {
      return UserFunctionNames.renamed(call, List.of(function));
    }
    List<SqlNode> operands = new ArrayList<>(call.getOperandList());
    operands.set(0, aggregate(function, operands.getFirst()));
    return call.getOperator().createCall(call.getParserPosition(), operands);
  }

  /** A product or quotient of exact numbers was a DECIMAL, rounded to the scale of its type. */
  private static void arithmetic(Site site) {
    DataType left = site.type(0);
    DataType right = site.type(1);
    if (!site.type().equals(DataType.NUMERIC) || !isExact(left) || !isExact(right)) {
      return;
    }
    RelDataType first = decimal(left);
    RelDataType second = decimal(right);
    if (site.name.equals("*")) {
      site.restore(stored(TYPES.getTypeSystem().deriveDecimalMultiplyType(TYPES, first, second)));
    } else {
      divide(site, stored(TYPES.getTypeSystem().deriveDecimalDivideType(TYPES, first, second)));
    }
  }

  /** A quotient has at least the scale of its dividend, which is the first operand. */
  private static void divide(Site site, DataType result) {
    site.cast(site.operands.getFirst(), DataType.NUMERIC);
    site.wrap(site.operands.getFirst(), "round", Trees.number(result.scale() + GUARD_DIGITS));
    site.cast(site.node, result);
  }

  private static DataType average(DataType argument) {
    return stored(TYPES.getTypeSystem().deriveAvgAggType(TYPES, decimal(argument)));
  }

  private static RelDataType decimal(DataType exact) {
    DataType type = WiderTypes.asDecimal(exact);
    return TYPES.createSqlType(SqlTypeName.DECIMAL, type.precision(), type.scale());
  }

  private static DataType stored(@Nullable RelDataType type) {
    return TypeMapping.dataType(Objects.requireNonNull(type));
  }
}

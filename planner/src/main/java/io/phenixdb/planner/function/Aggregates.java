package io.phenixdb.planner.function;

import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.planner.type.VectorSqlType;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperandCountRange;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.fun.SqlBasicAggFunction;
import org.apache.calcite.sql.fun.SqlCountAggFunction;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.Optionality;

/** Aggregate functions that Calcite has not, or not for all of our types. */
public final class Aggregates {
  /** The sum of numbers, intervals or vectors. */
  private static final SqlAggFunction SUM =
      new Aggregate(
          "SUM",
          SqlKind.SUM,
          ofVectors(ReturnTypes.AGG_SUM),
          new VectorOr(
              OperandTypes.or(
                  OperandTypes.NUMERIC, OperandTypes.family(SqlTypeFamily.DATETIME_INTERVAL))));

  /** The mean of numbers, intervals or vectors. */
  private static final SqlAggFunction AVG =
      new Aggregate(
          "AVG",
          SqlKind.AVG,
          ofVectors(ReturnTypes.AVG_AGG_FUNCTION),
          new VectorOr(
              OperandTypes.or(
                  OperandTypes.NUMERIC, OperandTypes.family(SqlTypeFamily.DATETIME_INTERVAL))));

  /** A percentile between two values; of whole numbers it is a fraction. */
  public static final SqlAggFunction PERCENTILE_CONT =
      SqlBasicAggFunction.create(
              "PERCENTILE_CONT",
              SqlKind.PERCENTILE_CONT,
              Aggregates::interpolated,
              OperandTypes.UNIT_INTERVAL_NUMERIC_LITERAL)
          .withFunctionType(SqlFunctionCategory.SYSTEM)
          .withGroupOrder(Optionality.MANDATORY)
          .withPercentile(true)
          .withAllowsFraming(false);

  /** All values as an array. */
  public static final SqlAggFunction ARRAY_AGG =
      new EmptyIsNull((SqlAggFunction) SqlLibraryOperators.ARRAY_AGG);

  /** A value that is there. */
  public static final SqlAggFunction PERCENTILE_DISC =
      new EmptyIsNull(SqlStdOperatorTable.PERCENTILE_DISC);

  private Aggregates() {}

  static List<SqlOperator> all() {
    return List.of(
        SUM,
        AVG,
        ARRAY_AGG,
        new EmptyIsNull((SqlAggFunction) SqlLibraryOperators.STRING_AGG),
        new EmptyIsNull(SqlStdOperatorTable.LISTAGG),
        PERCENTILE_DISC,
        new EmptyIsNull(
            new Aggregate(
                "MEDIAN",
                SqlKind.OTHER_FUNCTION,
                ReturnTypes.DOUBLE_NULLABLE,
                OperandTypes.NUMERIC)),
        PERCENTILE_CONT,
        valueBy("MIN_BY"),
        valueBy("MAX_BY"),
        valueBy("ARG_MIN"),
        valueBy("ARG_MAX"),
        valueBy("FIRST"),
        valueBy("LAST"),
        regression("CORR"),
        regression("REGR_SLOPE"),
        regression("REGR_INTERCEPT"),
        regression("REGR_R2"),
        regression("REGR_AVGX"),
        regression("REGR_AVGY"),
        regression("REGR_SXX"),
        regression("REGR_SYY"),
        regression("REGR_SXY"),
        new PairCount());
  }

  private static RelDataType interpolated(SqlOperatorBinding binding) {
    RelDataType type = binding.getCollationType();
    return SqlTypeFamily.NUMERIC.getTypeNames().contains(type.getSqlTypeName())
        ? binding
            .getTypeFactory()
            .createTypeWithNullability(
                binding.getTypeFactory().createSqlType(SqlTypeName.DOUBLE), true)
        : binding.getTypeFactory().createTypeWithNullability(type, true);
  }

  /** A value of the row in which another value is the smallest or largest. */
  private static SqlAggFunction valueBy(String name) {
    return new Aggregate(
        name, SqlKind.OTHER_FUNCTION, ReturnTypes.ARG0_FORCE_NULLABLE, OperandTypes.ANY_ANY);
  }

  private static SqlAggFunction regression(String name) {
    return new Aggregate(
        name,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.DOUBLE_NULLABLE.andThen(
            (binding, type) -> binding.getTypeFactory().createTypeWithNullability(type, true)),
        OperandTypes.NUMERIC_NUMERIC);
  }

  private static SqlReturnTypeInference ofVectors(SqlReturnTypeInference others) {
    return binding -> {
      RelDataType type = binding.getOperandType(0);
      return type instanceof VectorSqlType vector
          ? binding
              .getTypeFactory()
              .createTypeWithNullability(
                  ((PhenixTypeFactory) binding.getTypeFactory()).computed(vector, vector), true)
          : others.inferReturnType(binding);
    };
  }

  /** By its class Calcite knows that it is 0 for no rows, also in a correlated subquery. */
  private static final class PairCount extends SqlCountAggFunction {
    PairCount() {
      super("REGR_COUNT", OperandTypes.NUMERIC_NUMERIC);
    }

    @Override
    public SqlKind getKind() {
      return SqlKind.OTHER_FUNCTION;
    }

    @Override
    public SqlSyntax getSyntax() {
      return SqlSyntax.FUNCTION;
    }
  }

  /** One of them. */
  static final class Aggregate extends SqlAggFunction {
    Aggregate(
        String name, SqlKind kind, SqlReturnTypeInference returns, SqlOperandTypeChecker operands) {
      super(
          name,
          null,
          kind,
          returns,
          null,
          operands,
          SqlFunctionCategory.NUMERIC,
          false,
          false,
          Optionality.FORBIDDEN);
    }
  }

  /** A vector, or what others allow. */
  private record VectorOr(SqlOperandTypeChecker others) implements SqlOperandTypeChecker {
    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
      return TypeMapping.isVector(binding.getOperandType(0))
          || others.checkOperandTypes(binding, throwOnFailure);
    }

    @Override
    public SqlOperandCountRange getOperandCountRange() {
      return org.apache.calcite.sql.type.SqlOperandCountRanges.of(1);
    }

    @Override
    public String getAllowedSignatures(SqlOperator operator, String name) {
      return others.getAllowedSignatures(operator, name);
    }
  }
}

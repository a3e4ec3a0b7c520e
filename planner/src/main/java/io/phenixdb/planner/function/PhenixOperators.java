package io.phenixdb.planner.function;

import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.planner.builtin.ArrayFunction;
import io.phenixdb.planner.builtin.LogicOperator;
import io.phenixdb.planner.builtin.NumberFunction;
import io.phenixdb.planner.builtin.SearchFunction;
import io.phenixdb.storage.vector.Distance;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicFunction;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.fun.SqlAbstractTimeFunction;
import org.apache.calcite.sql.fun.SqlLibrary;
import org.apache.calcite.sql.fun.SqlLibraryOperatorTableFactory;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.ListSqlOperatorTable;
import org.apache.calcite.sql.util.SqlOperatorTables;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.apache.calcite.sql.validate.SqlNameMatchers;
import org.jspecify.annotations.Nullable;

/**
 * The functions and operators that SQL text may call: the standard's, PostgreSQL's, and our own.
 */
public final class PhenixOperators {
  /** A number from 0 to below 1, another one for each row. */
  public static final SqlFunction RANDOM =
      SqlBasicFunction.create(
              "RANDOM",
              ReturnTypes.DOUBLE,
              OperandTypes.NILADIC,
              SqlFunctionCategory.USER_DEFINED_FUNCTION)
          .withDeterministic(false);

  /** A number from 0 to below 1 that follows from a number and a seed. */
  public static final SqlFunction SEEDED_RANDOM =
      new NativeFunction("$SEEDED_RANDOM", NumberFunction.SEEDED_RANDOM);

  /** What a subquery gave, if that was one row; see {@link LogicOperator#ONLY_ROW}. */
  public static final SqlFunction ONLY_ROW =
      new NativeFunction("$ONLY_ROW", LogicOperator.ONLY_ROW);

  /** The array that a subquery gave, or an empty one; see {@link ArrayFunction#ARRAY_OR_EMPTY}. */
  public static final SqlFunction ARRAY_OR_EMPTY =
      new NativeFunction("$ARRAY_OR_EMPTY", ArrayFunction.ARRAY_OR_EMPTY);

  /** How well texts match; see {@link SearchFunction#MATCH_SCORE}. */
  public static final SqlFunction MATCH_SCORE =
      new NativeFunction("$MATCH_SCORE", SearchFunction.MATCH_SCORE);

  private static final List<SqlOperator> OWN =
      List.of(
          named("COSINE_DISTANCE", Distance.COSINE),
          named("L2_DISTANCE", Distance.EUCLIDEAN),
          named("L1_DISTANCE", Distance.MANHATTAN),
          named("HAMMING_DISTANCE", Distance.HAMMING),
          named("JACCARD_DISTANCE", Distance.JACCARD),
          DistanceCall.innerProduct(),
          VectorMap.measure("L2_NORM", ReturnTypes.DOUBLE_NULLABLE),
          VectorMap.measure("L2_NORMALIZE", ReturnTypes.ARG0),
          VectorMap.measure("VECTOR_DIMS", ReturnTypes.INTEGER_NULLABLE),
          VectorMap.of("BINARY_QUANTIZE", 0, VectorElement.BINARY),
          VectorMap.of("CAYLEY", 0, VectorElement.FLOAT32),
          VectorMap.of("CAYLEY_INVERSE", 0, VectorElement.FLOAT32),
          VectorMap.of("POINCARE_TO_LORENTZ", 1, VectorElement.FLOAT32),
          VectorMap.of("LORENTZ_TO_POINCARE", -1, VectorElement.FLOAT32),
          function(
              "VECTOR_INDEX_ACCURACY",
              ReturnTypes.DOUBLE_NULLABLE,
              SqlTypeFamily.CHARACTER,
              SqlTypeFamily.ANY,
              SqlTypeFamily.INTEGER),
          TierCall.TIER_OF,
          TierCall.TIER_REASON,
          TierCall.LAST_WRITTEN,
          TierCall.LAST_READ,
          function(
              "STARTS_WITH",
              ReturnTypes.BOOLEAN_NULLABLE,
              SqlTypeFamily.CHARACTER,
              SqlTypeFamily.CHARACTER),
          function(
              "ENDS_WITH",
              ReturnTypes.BOOLEAN_NULLABLE,
              SqlTypeFamily.CHARACTER,
              SqlTypeFamily.CHARACTER),
          SqlBasicFunction.create(
                  "GEN_RANDOM_UUID",
                  ReturnTypes.explicit(SqlTypeName.UUID),
                  OperandTypes.NILADIC,
                  SqlFunctionCategory.USER_DEFINED_FUNCTION)
              .withDeterministic(false),
          function("VERSION", ReturnTypes.VARCHAR),
          function("CURRENT_DATABASE", ReturnTypes.VARCHAR),
          RANDOM,
          new PresentMoment("CURRENT_TIMESTAMP", SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE),
          new PresentMoment("LOCALTIMESTAMP", SqlTypeName.TIMESTAMP),
          function("NOW", ReturnTypes.explicit(SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE, 6)),
          TimeBucketFunction.INSTANCE,
          new SeriesFunction());

  private static final SqlOperatorTable ALL =
      new IgnoringCase(
          SqlOperatorTables.chain(
              new ListSqlOperatorTable(OWN),
              new ListSqlOperatorTable(Aggregates.all()),
              new ListSqlOperatorTable(SeriesOperators.all()),
              new ListSqlOperatorTable(NativeFunctions.all()),
              new ListSqlOperatorTable(TextOperators.all())),
          SqlLibraryOperatorTableFactory.INSTANCE.getOperatorTable(
              SqlLibrary.STANDARD, SqlLibrary.POSTGRESQL));

  private PhenixOperators() {}

  /** The operator table. Thread-safe. */
  public static SqlOperatorTable table() {
    return ALL;
  }

  private static SqlOperator named(String name, Distance distance) {
    return new NamedDistance(name, distance);
  }

  private static SqlFunction function(
      String name,
      org.apache.calcite.sql.type.SqlReturnTypeInference returns,
      SqlTypeFamily... families) {
    return SqlBasicFunction.create(
        name,
        returns,
        families.length == 0 ? OperandTypes.NILADIC : OperandTypes.family(families),
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  /** CURRENT_TIMESTAMP and LOCALTIMESTAMP, to the microsecond unless a precision is given. */
  private static final class PresentMoment extends SqlAbstractTimeFunction {
    private final SqlTypeName type;

    PresentMoment(String name, SqlTypeName type) {
      super(name, type);
      this.type = type;
    }

    @Override
    public RelDataType inferReturnType(SqlOperatorBinding binding) {
      return binding.getOperandCount() == 0
          ? binding.getTypeFactory().createSqlType(type, 6)
          : super.inferReturnType(binding);
    }
  }

  /** A distance under a name of its own; validation is that of {@link DistanceCall}. */
  public static final class NamedDistance extends SqlFunction {
    private final Distance distance;

    NamedDistance(String name, Distance distance) {
      super(
          name,
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.DOUBLE_NULLABLE,
          null,
          OperandTypes.family(SqlTypeFamily.ANY, SqlTypeFamily.ANY),
          SqlFunctionCategory.NUMERIC);
      this.distance = distance;
    }

    /** The distance that it computes. */
    public Distance distance() {
      return distance;
    }

    @Override
    public RelDataType deriveType(
        org.apache.calcite.sql.validate.SqlValidator validator,
        org.apache.calcite.sql.validate.SqlValidatorScope scope,
        org.apache.calcite.sql.SqlCall call) {
      return DistanceCall.of(distance).deriveType(validator, scope, call);
    }
  }

  /**
   * Finds functions in any case: unquoted names are folded to lower case, the tables hold upper
   * case. A function of ours hides the others of its name.
   */
  private record IgnoringCase(SqlOperatorTable own, SqlOperatorTable others)
      implements SqlOperatorTable {
    @Override
    public void lookupOperatorOverloads(
        SqlIdentifier name,
        @Nullable SqlFunctionCategory category,
        SqlSyntax syntax,
        List<SqlOperator> operators,
        SqlNameMatcher matcher) {
      int before = operators.size();
      SqlNameMatcher anyCase = SqlNameMatchers.withCaseSensitive(false);
      own.lookupOperatorOverloads(name, category, syntax, operators, anyCase);
      if (operators.size() == before) {
        others.lookupOperatorOverloads(name, category, syntax, operators, anyCase);
      }
    }

    @Override
    public List<SqlOperator> getOperatorList() {
      List<SqlOperator> all = new java.util.ArrayList<>(own.getOperatorList());
      all.addAll(others.getOperatorList());
      return all;
    }
  }
}

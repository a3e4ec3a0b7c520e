package io.phenixdb.planner.function;

import io.phenixdb.planner.builtin.Declaration;
import io.phenixdb.planner.builtin.ResultType;
import io.phenixdb.planner.embedding.TextEmbedder;
import io.phenixdb.planner.type.EnumSqlType;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.VectorElement;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.SqlTypeName;

/** The types of the results of calls, as the declarations of their functions say. Stateless. */
final class ResultTypes {
  private ResultTypes() {}

  static RelDataType of(Declaration declaration, SqlOperatorBinding binding) {
    RelDataType type =
        switch (Objects.requireNonNull(declaration.result())) {
          case ResultType.Fixed fixed -> strict(binding, fixed.type());
          case ResultType.OfArgument argument -> binding.getOperandType(argument.index());
          case ResultType.Derived derived -> derived(derived, binding);
        };
    return switch (declaration.nulls()) {
      case OF_ARGUMENTS -> type;
      case POSSIBLE -> binding.getTypeFactory().createTypeWithNullability(type, true);
      case NONE -> binding.getTypeFactory().createTypeWithNullability(type, false);
    };
  }

  private static RelDataType derived(ResultType.Derived derived, SqlOperatorBinding binding) {
    RelDataTypeFactory types = binding.getTypeFactory();
    return switch (derived) {
      case WIDEST -> {
        RelDataType least = types.leastRestrictive(binding.collectOperandTypes());
        yield least == null || least.getSqlTypeName() == SqlTypeName.NULL
            ? strict(binding, DataType.BIGINT)
            : least;
      }
      case QUOTIENT ->
          strict(
              binding,
              binding.collectOperandTypes().stream()
                      .allMatch(type -> SqlTypeName.INT_TYPES.contains(type.getSqlTypeName()))
                  ? DataType.BIGINT
                  : DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 0));
      case OTHER_TIMESTAMP ->
          strict(
              binding,
              switch (binding.getOperandType(1).getSqlTypeName()) {
                case TIMESTAMP_WITH_LOCAL_TIME_ZONE, TIMESTAMP_TZ, CHAR, VARCHAR ->
                    DataType.TIMESTAMP;
                default -> DataType.TIMESTAMP_TZ;
              });
      case COMMON_TIMESTAMP ->
          strict(
              binding,
              binding.collectOperandTypes().stream()
                      .anyMatch(type ->
                          type.getSqlTypeName() == SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE
                              || type.getSqlTypeName() == SqlTypeName.TIMESTAMP_TZ)
                  ? DataType.TIMESTAMP_TZ
                  : DataType.TIMESTAMP);
      case WITH_NULLS ->
          types.createArrayType(
              types.createTypeWithNullability(
                  Objects.requireNonNull(binding.getOperandType(0).getComponentType()), true),
              -1);
      case ARRAY_OF_FIRST -> {
        RelDataType first = binding.getOperandType(0);
        boolean untyped =
            first.getSqlTypeName() == SqlTypeName.CHAR
                || first.getSqlTypeName() == SqlTypeName.NULL;
        yield types.createArrayType(untyped ? strict(binding, DataType.VARCHAR) : first, -1);
      }
      case VALUES_BETWEEN -> {
        RelDataType first = binding.getOperandType(0);
        RelDataType common = types.leastRestrictive(List.of(first, binding.getOperandType(1)));
        yield types.createArrayType(common == null ? first : common, -1);
      }
      case LABEL -> enumeration(binding);
      case EMBEDDING ->
          strict(
              binding,
              DataType.vector(TextEmbedder.installed().dimension(), VectorElement.FLOAT32));
      case LABELS ->
          types.createArrayType(types.createTypeWithNullability(enumeration(binding), false), -1);
    };
  }

  /** The enumeration that the arguments are of. */
  private static RelDataType enumeration(SqlOperatorBinding binding) {
    for (RelDataType type : binding.collectOperandTypes()) {
      if (type instanceof EnumSqlType) {
        return type;
      }
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_FUNCTION,
        binding.getOperator().getName()
            + " takes a value of an enumeration; write NULL::name for its type alone");
  }

  /** A type that is nullable if an argument is. */
  private static RelDataType strict(SqlOperatorBinding binding, DataType result) {
    boolean nullable = binding.collectOperandTypes().stream().anyMatch(RelDataType::isNullable);
    return ((PhenixTypeFactory) binding.getTypeFactory()).of(result, nullable);
  }
}

package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.value.codec.StandardTypes;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The engine's types and result columns in the driver's terms. */
final class ColumnTypes {
  private ColumnTypes() {}

  /**
   * The driver's type for one of the engine.
   *
   * @param extended whether the driver knows NUMERIC and INTERVAL
   */
  static ColumnType of(DataType type, boolean extended) {
    if (type.extension() != null) {
      ValueKind own = extended ? DriverColumns.kind(type) : ValueKind.VARCHAR;
      DataType described =
          own == ValueKind.NUMERIC && type.precision() != DataType.UNBOUNDED
              ? type
              : StandardTypes.of(type);
      return own == ValueKind.VARCHAR
          ? of(extended ? DataType.VARCHAR : described, false)
          : new ColumnType(own, described.precision(), described.scale(), null);
    }
    ValueKind kind =
        switch (type.kind()) {
          case NULL -> ValueKind.NULL;
          case BOOLEAN -> ValueKind.BOOLEAN;
          case TINYINT -> ValueKind.TINYINT;
          case SMALLINT -> ValueKind.SMALLINT;
          case INTEGER -> ValueKind.INTEGER;
          case BIGINT -> ValueKind.BIGINT;
          case REAL -> ValueKind.REAL;
          case DOUBLE -> ValueKind.DOUBLE;
          case DECIMAL -> ValueKind.DECIMAL;
          case CHAR -> ValueKind.CHAR;
          case VARCHAR, ENUM, EXTENDED -> ValueKind.VARCHAR;
          case VARBINARY -> ValueKind.VARBINARY;
          case DATE -> ValueKind.DATE;
          case TIME -> ValueKind.TIME;
          case TIMESTAMP -> ValueKind.TIMESTAMP;
          case TIMESTAMP_TZ -> ValueKind.TIMESTAMP_TZ;
          case INTERVAL_MONTH -> ValueKind.INTERVAL_MONTH;
          case INTERVAL_MICROS -> ValueKind.INTERVAL_MICROS;
          case UUID -> ValueKind.UUID;
          case JSON -> ValueKind.JSON;
          case ARRAY -> ValueKind.ARRAY;
          case VECTOR -> ValueKind.VECTOR;
        };
    DataType component = type.component();
    @Nullable ColumnType element =
        kind == ValueKind.ARRAY && component != null ? of(component, extended) : null;
    return new ColumnType(kind, type.precision(), type.scale(), element);
  }

  static ResultColumns columns(
      String catalog, List<ResultColumn> columns, Function<ResultColumn, ColumnType> types) {
    List<ResultColumns.Column> described = new ArrayList<>(columns.size());
    for (ResultColumn column : columns) {
      described.add(
          new ResultColumns.Column(
              column.label(),
              types.apply(column),
              column.nullable(),
              column.schema(),
              column.table(),
              column.column(),
              column.autoIncrement()));
    }
    return ResultColumns.of(catalog, described);
  }
}

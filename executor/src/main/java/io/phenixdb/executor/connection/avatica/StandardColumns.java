package io.phenixdb.executor.connection.avatica;

import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.AvaticaParameter;
import org.apache.calcite.avatica.ColumnMetaData;
import org.apache.calcite.avatica.ColumnMetaData.Rep;
import org.apache.calcite.avatica.Meta;

/**
 * Columns and parameters as stock Avatica clients know them. Their types have the codes and names
 * of the SQL standard, by which those clients choose how to read a value.
 */
final class StandardColumns {
  private StandardColumns() {}

  static Meta.Signature signature(
      String sql, ResultColumns columns, List<ColumnType> parameterTypes) {
    List<ColumnMetaData> described = new ArrayList<>();
    for (ColumnMetaData column : columns.metadata()) {
      described.add(column(column, columns.types().get(column.ordinal)));
    }
    List<AvaticaParameter> parameters = new ArrayList<>();
    for (ColumnType type : parameterTypes) {
      ValueKind kind = type.kind();
      parameters.add(
          new AvaticaParameter(
              kind.isSigned(),
              type.postgres().precision(),
              type.postgres().scale(),
              kind.jdbcType(),
              of(type).name,
              kind.javaClass().getName(),
              "?" + (parameters.size() + 1)));
    }
    return Meta.Signature.create(
        described, sql, parameters, Meta.CursorFactory.LIST, Meta.StatementType.SELECT);
  }

  private static ColumnMetaData column(ColumnMetaData own, ColumnType type) {
    // Avatica's driver rounds a number to the scale of its column.
    boolean decimal = type.kind().jdbcType() == Types.DECIMAL;
    return new ColumnMetaData(
        own.ordinal,
        own.autoIncrement,
        own.caseSensitive,
        own.searchable,
        own.currency,
        own.nullable,
        own.signed,
        own.displaySize,
        own.label,
        own.columnName,
        own.schemaName,
        decimal ? type.precision() : own.precision,
        decimal ? type.scale() : own.scale,
        own.tableName,
        own.catalogName,
        of(type),
        own.readOnly,
        own.writable,
        own.definitelyWritable,
        own.columnClassName);
  }

  private static ColumnMetaData.AvaticaType of(ColumnType type) {
    ValueKind kind = type.kind();
    if (kind == ValueKind.ARRAY) {
      ColumnMetaData.AvaticaType element = of(type.elementType());
      return ColumnMetaData.array(element, element.name + " ARRAY", Rep.ARRAY);
    }
    // Avatica's driver cannot read these two codes.
    int code =
        switch (kind.jdbcType()) {
          case Types.TIMESTAMP_WITH_TIMEZONE -> Types.VARCHAR;
          case Types.NUMERIC -> Types.DECIMAL;
          default -> kind.jdbcType();
        };
    return ColumnMetaData.scalar(code, kind.typeName(), representation(kind));
  }

  private static Rep representation(ValueKind kind) {
    return switch (kind) {
      case BOOLEAN -> Rep.BOOLEAN;
      case TINYINT -> Rep.BYTE;
      case SMALLINT -> Rep.SHORT;
      case INTEGER -> Rep.INTEGER;
      case BIGINT -> Rep.LONG;
      case REAL -> Rep.FLOAT;
      case DOUBLE -> Rep.DOUBLE;
      case DECIMAL, NUMERIC -> Rep.NUMBER;
      case VARBINARY -> Rep.BYTE_STRING;
      // As numbers: days, milliseconds of the day, milliseconds.
      case DATE, TIME -> Rep.INTEGER;
      case TIMESTAMP -> Rep.LONG;
      case NULL,
          CHAR,
          VARCHAR,
          TIMESTAMP_TZ,
          INTERVAL_MONTH,
          INTERVAL_MICROS,
          INTERVAL,
          UUID,
          JSON,
          VECTOR,
          ARRAY ->
          Rep.STRING;
    };
  }
}

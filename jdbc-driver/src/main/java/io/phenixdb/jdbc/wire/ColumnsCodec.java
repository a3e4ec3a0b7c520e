package io.phenixdb.jdbc.wire;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.PgType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.value.ValueStyle;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.ColumnMetaData;

/** Types and descriptions of columns in messages. */
public final class ColumnsCodec {
  private static final ValueKind[] KINDS = ValueKind.values();
  private static final int MAX_ARRAY_DEPTH = 16;

  /** Precedes the description of a type in {@link DriverFormat#TEXTS}. */
  private static final int DESCRIBED = 127;

  /** Precedes the description and the style of a type in {@link DriverFormat#CURRENT}. */
  private static final int STYLED = 126;

  private ColumnsCodec() {}

  /** A type: its description if the format has one, and its layout. */
  private static void write(WireOutput output, ColumnType type, DriverFormat format) {
    if (format != DriverFormat.UNDESCRIBED) {
      PgType postgres = type.postgres();
      output
          .putByte(format == DriverFormat.CURRENT ? STYLED : DESCRIBED)
          .putText(postgres.element())
          .putByte(postgres.category())
          .putInt(postgres.modifier())
          .putBoolean(postgres.array());
    }
    if (format == DriverFormat.CURRENT) {
      output.putBoolean(type.style().pgjdbcClasses()).putText(type.style().zone().getId());
    }
    for (ColumnType layout = type; layout != null; layout = layout.component()) {
      output.putByte(layout.kind().ordinal()).putInt(layout.precision()).putInt(layout.scale());
    }
  }

  private static ColumnType readType(WireInput input) throws SQLException {
    int first = input.getByte();
    if (first != STYLED && first != DESCRIBED) {
      return readLayout(input, first, 0);
    }
    PgType postgres =
        new PgType(input.getText(), (char) input.getByte(), input.getInt(), input.getBoolean());
    ValueStyle style =
        first == STYLED
            ? new ValueStyle(input.getBoolean(), zone(input.getText()))
            : ValueStyle.of(Compatibility.POSTGRESQL);
    return readLayout(input, input.getByte(), 0).as(postgres, style);
  }

  private static ZoneId zone(String id) throws SQLException {
    try {
      return ZoneId.of(id);
    } catch (DateTimeException e) {
      throw SqlErrors.of("22023", "this JVM does not know the session's time zone '" + id + "'", e);
    }
  }

  private static ColumnType readLayout(WireInput input, int ordinal, int depth)
      throws SQLException {
    if (ordinal < 0 || ordinal >= KINDS.length || depth > MAX_ARRAY_DEPTH) {
      throw WireInput.malformed("type " + ordinal + " at depth " + depth);
    }
    ValueKind kind = KINDS[ordinal];
    int precision = input.getInt();
    int scale = input.getInt();
    if (kind == ValueKind.VECTOR && (precision < 1 || precision > 65_535)) {
      throw WireInput.malformed("dimension " + precision);
    }
    return new ColumnType(
        kind,
        precision,
        scale,
        kind == ValueKind.ARRAY ? readLayout(input, input.getByte(), depth + 1) : null);
  }

  /** Types, such as those of parameters. */
  public static void writeTypes(WireOutput output, List<ColumnType> types, DriverFormat format) {
    output.putInt(types.size());
    for (ColumnType type : types) {
      write(output, type, format);
    }
  }

  /** The types that {@link #writeTypes} wrote. */
  public static List<ColumnType> readTypes(WireInput input) throws SQLException {
    int count = input.getCount(9);
    List<ColumnType> types = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      types.add(readType(input));
    }
    return types;
  }

  /** The columns of a result. */
  public static void write(WireOutput output, ResultColumns columns, DriverFormat format) {
    writeTypes(output, columns.types(), format);
    for (ColumnMetaData column : columns.metadata()) {
      output
          .putText(column.label)
          .putText(column.columnName)
          .putText(column.schemaName)
          .putText(column.tableName)
          .putText(column.catalogName)
          .putBoolean(column.nullable != DatabaseMetaData.columnNoNulls)
          .putBoolean(column.autoIncrement);
    }
  }

  /** The columns that {@link #write} wrote. */
  public static ResultColumns read(WireInput input) throws SQLException {
    List<ColumnType> types = readTypes(input);
    List<ResultColumns.Column> columns = new ArrayList<>(types.size());
    String catalog = "";
    for (ColumnType type : types) {
      String label = input.getText();
      String name = input.getText();
      String schema = input.getText();
      String table = input.getText();
      String ofCatalog = input.getText();
      if (!ofCatalog.isEmpty()) {
        catalog = ofCatalog;
      }
      columns.add(
          new ResultColumns.Column(
              label, type, input.getBoolean(), schema, table, name, input.getBoolean()));
    }
    return ResultColumns.of(catalog, columns);
  }
}

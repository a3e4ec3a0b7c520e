package io.phenixdb.jdbc.value;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.AvaticaParameter;
import org.apache.calcite.avatica.ColumnMetaData;
import org.apache.calcite.avatica.Meta;

/**
 * The types of a result's columns, and their {@code ResultSetMetaData}.
 *
 * @param types a type a column
 * @param metadata as Avatica holds it, in the same order
 */
public record ResultColumns(List<ColumnType> types, List<ColumnMetaData> metadata) {
  /** No columns. */
  public static final ResultColumns NONE = new ResultColumns(List.of(), List.of());

  public ResultColumns {
    types = List.copyOf(types);
    metadata = List.copyOf(metadata);
    if (types.size() != metadata.size()) {
      throw new IllegalArgumentException(types.size() + " types, " + metadata.size() + " columns");
    }
  }

  /**
   * A column as the engine describes it.
   *
   * @param label the alias, or the column's name
   * @param table and the other names are empty where the column is computed
   */
  public record Column(
      String label,
      ColumnType type,
      boolean nullable,
      String schema,
      String table,
      String name,
      boolean autoIncrement) {

    /** A column of a result that comes from no table. */
    public static Column computed(String label, ColumnType type) {
      return new Column(label, type, true, "", "", label, false);
    }
  }

  /** The columns in order, of a catalog. */
  public static ResultColumns of(String catalog, List<Column> columns) {
    List<ColumnType> types = new ArrayList<>(columns.size());
    List<ColumnMetaData> metadata = new ArrayList<>(columns.size());
    for (Column column : columns) {
      types.add(column.type());
      metadata.add(metadata(metadata.size(), column, catalog));
    }
    return new ResultColumns(types, metadata);
  }

  /** A signature for Avatica's classes. */
  public Meta.Signature signature(String sql, List<AvaticaParameter> parameters) {
    return Meta.Signature.create(
        metadata, sql, parameters, Meta.CursorFactory.LIST, Meta.StatementType.SELECT);
  }

  /** A parameter as {@code ParameterMetaData} tells it. */
  public static AvaticaParameter parameter(int index, ColumnType type) {
    return new AvaticaParameter(
        type.postgres().isSigned(),
        type.postgres().precision(),
        type.postgres().scale(),
        type.jdbcType(),
        type.typeName(),
        type.className(),
        "?" + index);
  }

  private static ColumnMetaData metadata(int ordinal, Column column, String catalog) {
    ColumnType type = column.type();
    boolean text =
        switch (type.jdbcType()) {
          case Types.CHAR, Types.VARCHAR -> true;
          default -> false;
        };
    return new ColumnMetaData(
        ordinal,
        column.autoIncrement(),
        text,
        true,
        false,
        column.nullable() ? DatabaseMetaData.columnNullable : DatabaseMetaData.columnNoNulls,
        type.postgres().isSigned(),
        type.postgres().displaySize(),
        column.label(),
        column.name().isEmpty() ? column.label() : column.name(),
        column.schema(),
        type.postgres().precision(),
        type.postgres().scale(),
        column.table(),
        column.table().isEmpty() ? "" : catalog,
        ColumnMetaData.scalar(
            type.jdbcType(),
            column.autoIncrement() ? type.postgres().serialName() : type.typeName(),
            ColumnMetaData.Rep.OBJECT),
        true,
        false,
        false,
        type.className());
  }
}

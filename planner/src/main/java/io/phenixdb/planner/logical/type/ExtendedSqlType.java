package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import org.apache.calcite.rel.type.RelDataTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * An extended type, or CHAR without a length, inside the planner. It is opaque to Calcite, so no
 * rule computes with its values or converts them.
 */
public final class ExtendedSqlType extends MarkedSqlType<DataType> {

  private enum Family implements RelDataTypeFamily {
    EXTENDED
  }

  ExtendedSqlType(DataType dataType, boolean nullable) {
    super(SqlTypeName.OTHER, dataType, nullable);
  }

  /** The storage type. */
  public DataType dataType() {
    return mark;
  }

  @Override
  public RelDataTypeFamily getFamily() {
    return Family.EXTENDED;
  }

  @Override
  void appendName(StringBuilder text, boolean withDetail) {

    text.append(mark);
    if (withDetail) {
      appendDetail(text, mark);
    }
  }

  /** Appends what tells types of one name apart. Types are shared by all databases of a process. */
  private static void appendDetail(StringBuilder text, DataType type) {
    text.append(' ').append(type.precision()).append(' ').append(type.scale());
    RowType row = type.row();
    DataType component = type.component();
    if (component != null) {
      appendDetail(text, component);
    } else if (type.collation() != null) {
      text.append(type.collation());
    } else if (type.enumeration() != null) {
      text.append(type.enumeration());
    } else if (row != null) {
      text.append(' ').append(row.id()).append('(');
      for (RowType.Field field : row.fields()) {
        appendDetail(text.append(field.name()).append(' ').append(field.type()), field.type());
        text.append(',');
      }
      text.append(')');
    }
  }
}

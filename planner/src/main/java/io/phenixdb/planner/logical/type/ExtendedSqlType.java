package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataTypeFamily;
import org.apache.calcite.sql.type.BasicSqlType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * An extended type inside the planner. It is opaque to Calcite, so no rule computes with its values
 * or converts them.
 */
public final class ExtendedSqlType extends BasicSqlType {
  private final DataType dataType;
  private final boolean nullable;

  private enum Family implements RelDataTypeFamily {
    EXTENDED
  }

  ExtendedSqlType(DataType dataType, boolean nullable) {
    super(PhenixTypeSystem.INSTANCE, SqlTypeName.OTHER);
    this.dataType = dataType;
    this.nullable = nullable;
    computeDigest();
  }

  /** The storage type. */
  public DataType dataType() {
    return dataType;
  }

  @Override
  public boolean isNullable() {
    return nullable;
  }

  @Override
  public RelDataTypeFamily getFamily() {
    return Family.EXTENDED;
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    // The base class asks before the fields are set.
    if (dataType != null) {
      text.append(dataType);
      if (withDetail) {
        appendDetail(text, dataType);
      }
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

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof ExtendedSqlType that
        && that.dataType.equals(dataType)
        && that.nullable == nullable;
  }

  @Override
  public int deepHashCode() {
    return Objects.hash(dataType, nullable);
  }
}

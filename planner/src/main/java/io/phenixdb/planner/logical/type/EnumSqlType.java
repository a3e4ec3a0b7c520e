package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * An enumeration inside the planner: values that can be compared with each other and nothing else,
 * so that no rewrite takes labels for texts and their order for that of texts.
 */
public final class EnumSqlType extends MarkedSqlType<EnumType> {

  private enum Family implements RelDataTypeFamily {
    ENUMERATIONS
  }

  EnumSqlType(EnumType enumeration, boolean nullable) {
    super(SqlTypeName.OTHER, enumeration, nullable);
  }

  /** The labels. */
  public EnumType enumeration() {
    return mark;
  }

  /** The storage type. */
  public DataType dataType() {
    return DataType.of(mark);
  }

  /** Whether another type has the same values. */
  public boolean hasValuesOf(RelDataType other) {
    return other instanceof EnumSqlType that && that.mark.id() == mark.id();
  }

  @Override
  public RelDataTypeFamily getFamily() {
    return Family.ENUMERATIONS;
  }

  @Override
  void appendName(StringBuilder text, boolean withDetail) {

    text.append(mark.name());
    if (withDetail) {
      // Types are shared by all databases of the process: one of the same name and id in another
      // schema of another database is another type.
      text.append(' ').append(mark.id()).append(mark.sql());
      text.append(mark.labels());
    }
  }
}

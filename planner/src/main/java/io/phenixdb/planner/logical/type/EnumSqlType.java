package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFamily;
import org.apache.calcite.sql.type.BasicSqlType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * An enumeration inside the planner: values that can be compared with each other and nothing else,
 * so that no rewrite takes labels for texts and their order for that of texts.
 */
public final class EnumSqlType extends BasicSqlType {
  private final EnumType enumeration;
  private final boolean nullable;

  private enum Family implements RelDataTypeFamily {
    ENUMERATIONS
  }

  EnumSqlType(EnumType enumeration, boolean nullable) {
    super(PhenixTypeSystem.INSTANCE, SqlTypeName.OTHER);
    this.enumeration = enumeration;
    this.nullable = nullable;
    computeDigest();
  }

  /** The labels. */
  public EnumType enumeration() {
    return enumeration;
  }

  /** The storage type. */
  public DataType dataType() {
    return DataType.of(enumeration);
  }

  /** Whether another type has the same values. */
  public boolean hasValuesOf(RelDataType other) {
    return other instanceof EnumSqlType that && that.enumeration.id() == enumeration.id();
  }

  @Override
  public boolean isNullable() {
    return nullable;
  }

  @Override
  public RelDataTypeFamily getFamily() {
    return Family.ENUMERATIONS;
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    // The base class asks before the fields are set.
    if (enumeration != null) {
      text.append(enumeration.name());
      if (withDetail) {
        // Types are shared by all databases of the process: one of the same name and id in another
        // schema of another database is another type.
        text.append(' ').append(enumeration.id()).append(enumeration.sql());
        text.append(enumeration.labels());
      }
    }
  }

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof EnumSqlType that
        && that.enumeration.equals(enumeration)
        && that.nullable == nullable;
  }

  @Override
  public int deepHashCode() {
    return Objects.hash(enumeration, nullable);
  }
}

package io.phenixdb.planner.logical.type;

import io.phenixdb.planner.catalog.system.PostgresType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.ArraySqlType;
import org.jspecify.annotations.Nullable;

/**
 * The types {@code int2vector} and {@code oidvector} inside the planner: arrays whose first element
 * has the position 0, and whose text is the elements with blanks between them.
 */
public final class ZeroBasedSqlType extends ArraySqlType {
  private final PostgresType kind;

  ZeroBasedSqlType(RelDataType component, PostgresType kind, boolean nullable) {
    super(component, nullable);
    this.kind = kind;
    computeDigest();
  }

  public PostgresType kind() {
    return kind;
  }

  ZeroBasedSqlType withNullability(boolean nullable) {
    return new ZeroBasedSqlType(getComponentType(), kind, nullable);
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    // The base class asks before the fields are set.
    if (kind != null) {
      text.append(kind.name());
    }
  }

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof ZeroBasedSqlType that
        && that.kind == kind
        && that.isNullable() == isNullable();
  }

  @Override
  public int deepHashCode() {
    return 2 * kind.hashCode() + (isNullable() ? 1 : 0);
  }
}

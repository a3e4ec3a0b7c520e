package io.phenixdb.planner.logical.type;

import io.phenixdb.planner.catalog.system.PostgresType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.BasicSqlType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The types {@code regclass}, {@code regtype} and their kin inside the planner: an OID, compared as
 * a number, that is the name of an object as a text and wherever users see it.
 */
public final class ReferenceSqlType extends BasicSqlType {
  private final PostgresType reference;
  private final boolean nullable;

  ReferenceSqlType(PostgresType reference, boolean nullable) {
    super(PhenixTypeSystem.INSTANCE, SqlTypeName.BIGINT);
    this.reference = reference;
    this.nullable = nullable;
    computeDigest();
  }

  /** What the OIDs are of; {@link PostgresType#isReference} holds. */
  public PostgresType reference() {
    return reference;
  }

  /** What the OIDs of a type are of, or null when it is no such type. */
  public static @Nullable PostgresType reference(RelDataType type) {
    return type instanceof ReferenceSqlType that ? that.reference : null;
  }

  @Override
  public boolean isNullable() {
    return nullable;
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    // The base class asks before the fields are set.
    if (reference != null) {
      text.append(reference.name());
    }
  }

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof ReferenceSqlType that
        && that.reference == reference
        && that.nullable == nullable;
  }

  @Override
  public int deepHashCode() {
    return 2 * reference.hashCode() + (nullable ? 1 : 0);
  }
}

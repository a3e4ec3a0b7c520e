package io.phenixdb.planner.logical.type;

import io.phenixdb.planner.catalog.system.PostgresType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The types {@code regclass}, {@code regtype} and their kin inside the planner: an OID, compared as
 * a number, that is the name of an object as a text and wherever users see it.
 */
public final class ReferenceSqlType extends MarkedSqlType<PostgresType> {

  /** Marks a text as the name of an object. Variables of these types hold such texts. */
  public static final String NAME_FUNCTION = "$NAME_OF_OBJECT";

  ReferenceSqlType(PostgresType reference, boolean nullable) {
    super(SqlTypeName.BIGINT, reference, nullable);
  }

  /** What the OIDs are of; {@link PostgresType#isReference} holds. */
  public PostgresType reference() {
    return mark;
  }

  /** What the OIDs of a type are of, or null when it is no such type. */
  public static @Nullable PostgresType reference(RelDataType type) {
    return type instanceof ReferenceSqlType that ? that.mark : null;
  }

  @Override
  void appendName(StringBuilder text, boolean withDetail) {

    text.append(mark.name());
  }
}

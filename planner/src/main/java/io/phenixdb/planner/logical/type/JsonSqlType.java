package io.phenixdb.planner.logical.type;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCollation;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * The planner's types for JSON and JSONB: unbounded text that is marked as JSON, so that it is not
 * validated or quoted again.
 */
public final class JsonSqlType extends MarkedSqlType<Boolean> {

  JsonSqlType(boolean nullable, boolean ordered) {
    super(SqlTypeName.VARCHAR, ordered, nullable);
  }

  /** Whether it is JSONB, whose text has its members in order. */
  boolean isOrdered() {
    return mark;
  }

  /** Whether a type is JSONB. */
  public static boolean isOrdered(RelDataType type) {
    return type instanceof JsonSqlType json && json.mark;
  }

  /** Whether a type is JSON or JSONB. */
  public static boolean isJson(RelDataType type) {
    return type instanceof JsonSqlType;
  }

  @Override
  public Charset getCharset() {
    return StandardCharsets.UTF_8;
  }

  @Override
  public SqlCollation getCollation() {
    return SqlCollation.IMPLICIT;
  }

  @Override
  void appendName(StringBuilder text, boolean withDetail) {
    text.append(mark ? "JSONB" : "JSON");
  }
}

package io.phenixdb.planner.logical.type;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCollation;
import org.apache.calcite.sql.type.BasicSqlType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The types JSON and JSONB inside the planner: text without a limit that knows that it is JSON, so
 * that it is neither checked nor quoted again.
 */
public final class JsonSqlType extends BasicSqlType {
  private final boolean nullable;
  private final boolean ordered;

  JsonSqlType(boolean nullable, boolean ordered) {
    super(PhenixTypeSystem.INSTANCE, SqlTypeName.VARCHAR);
    this.nullable = nullable;
    this.ordered = ordered;
    computeDigest();
  }

  @Override
  public boolean isNullable() {
    return nullable;
  }

  /** Whether it is JSONB, whose text has its members in order. */
  boolean isOrdered() {
    return ordered;
  }

  /** Whether a type is JSONB. */
  public static boolean isOrdered(RelDataType type) {
    return type instanceof JsonSqlType json && json.ordered;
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
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    text.append(ordered ? "JSONB" : "JSON");
  }

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof JsonSqlType that
        && that.nullable == nullable
        && that.ordered == ordered;
  }

  @Override
  public int deepHashCode() {
    return (ordered ? 2 : 0) + (nullable ? 1 : 0);
  }
}

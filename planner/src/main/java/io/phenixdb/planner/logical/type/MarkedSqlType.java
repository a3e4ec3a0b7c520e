package io.phenixdb.planner.logical.type;

import org.apache.calcite.sql.type.BasicSqlType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** A type that Calcite lacks, represented as one of its types with a distinguishing mark. */
abstract class MarkedSqlType<M> extends BasicSqlType {
  final M mark;
  private final boolean nullable;

  MarkedSqlType(SqlTypeName base, M mark, boolean nullable) {
    super(PhenixTypeSystem.INSTANCE, base);
    this.mark = mark;
    this.nullable = nullable;
    computeDigest();
  }

  /** Appends its name; with detail, that is different for each mark. */
  abstract void appendName(StringBuilder text, boolean withDetail);

  @Override
  public boolean isNullable() {
    return nullable;
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    // The base class asks before the fields are set.
    if (mark != null) {
      appendName(text, withDetail);
    }
  }

  @Override
  public boolean deepEquals(@Nullable Object other) {
    return other instanceof MarkedSqlType<?> that
        && that.mark.equals(mark)
        && that.nullable == nullable;
  }

  @Override
  public int deepHashCode() {
    return 2 * mark.hashCode() + (nullable ? 1 : 0);
  }
}

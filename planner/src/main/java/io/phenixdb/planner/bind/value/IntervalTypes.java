package io.phenixdb.planner.bind.value;

import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * The planner's types for intervals of days and time. They differ in which fields a value may have,
 * which decides how it is added: a day keeps the time on the clock, 24 hours do not. Stateless.
 */
final class IntervalTypes {
  private IntervalTypes() {}

  static RelDataType of(Expressions make, boolean days, boolean time) {
    return make.types()
        .createSqlIntervalType(
            new SqlIntervalQualifier(
                days ? TimeUnit.DAY : TimeUnit.HOUR,
                time ? TimeUnit.SECOND : null,
                SqlParserPos.ZERO));
  }

  /** The type that holds the values of two. */
  static RelDataType union(Expressions make, RelDataType left, RelDataType right) {
    return of(make, hasDays(left) || hasDays(right), hasTime(left) || hasTime(right));
  }

  static boolean hasDays(RelDataType type) {
    SqlIntervalQualifier qualifier = type.getIntervalQualifier();
    return qualifier != null && qualifier.getStartUnit() == TimeUnit.DAY;
  }

  static boolean hasTime(RelDataType type) {
    return SqlTypeName.DAY_INTERVAL_TYPES.contains(type.getSqlTypeName())
        && type.getSqlTypeName() != SqlTypeName.INTERVAL_DAY;
  }
}

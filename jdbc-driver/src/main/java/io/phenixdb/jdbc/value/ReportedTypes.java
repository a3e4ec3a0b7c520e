package io.phenixdb.jdbc.value;

import java.sql.Timestamp;
import java.sql.Types;

/** Which constants of {@code java.sql.Types} metadata names, and the classes that go with them. */
public enum ReportedTypes {
  /** Each type by the constant that is closest to it. */
  EXACT,

  /**
   * Only constants that every program knows: a TIMESTAMP WITH TIME ZONE is a TIMESTAMP, and what
   * has no constant of its own, such as UUID, VECTOR and arrays, is a VARCHAR.
   */
  PLAIN,

  /** As in PostgreSQL's driver. The database describes the columns of results accordingly. */
  POSTGRESQL;

  /** The constant to report for a column whose exact one is given. */
  public int jdbcType(int exact) {
    if (this != PLAIN) {
      return exact;
    }
    return switch (exact) {
      case Types.TIMESTAMP_WITH_TIMEZONE -> Types.TIMESTAMP;
      case Types.OTHER, Types.ARRAY, Types.NULL -> Types.VARCHAR;
      default -> exact;
    };
  }

  /**
   * The class that {@code getObject} gives for a column whose exact constant and class are given.
   */
  public String className(int exact, String exactClass) {
    int reported = jdbcType(exact);
    if (reported == exact) {
      return exactClass;
    }
    return (reported == Types.TIMESTAMP ? Timestamp.class : String.class).getName();
  }
}

package io.phenixdb.jdbc.value;

import java.sql.Types;

/** Which constants of {@code java.sql.Types} metadata names, and the classes that go with them. */
public enum ReportedTypes {
  /** Each type by the constant that PostgreSQL's driver has for it. */
  EXACT,

  /** Only constants that every program knows: a UUID, a vector or an array is a VARCHAR. */
  PLAIN;

  /** The constant to report for a column whose exact one is given. */
  public int jdbcType(int exact) {
    if (this == EXACT) {
      return exact;
    }
    return switch (exact) {
      case Types.OTHER, Types.ARRAY, Types.STRUCT, Types.SQLXML -> Types.VARCHAR;
      default -> exact;
    };
  }

  /** The class that {@code getObject} gives for a column of an exact constant and class. */
  public String className(int exact, String exactClass) {
    return jdbcType(exact) == exact ? exactClass : String.class.getName();
  }
}

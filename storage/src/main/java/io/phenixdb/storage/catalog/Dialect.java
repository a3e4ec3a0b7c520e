package io.phenixdb.storage.catalog;

/**
 * The rules that give SQL text its meaning where JDBC's and PostgreSQL's clients differ: the types
 * of literals and arithmetic, casts to text, the sign of time zone offsets, and the names of
 * schemas and types. The constants' names are stored.
 */
public enum Dialect {
  /** The default of JDBC connections. */
  STANDARD,
  /** The default of the PostgreSQL port. */
  POSTGRESQL;

  /** Whether PostgreSQL's rules apply. */
  public boolean isPostgres() {
    return this == POSTGRESQL;
  }
}

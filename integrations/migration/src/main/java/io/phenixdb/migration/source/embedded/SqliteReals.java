package io.phenixdb.migration.source.embedded;

/** The text of SQLite's floating-point numbers. */
final class SqliteReals {
  /**
   * An expression with {@code %1$s} for a column. It is the text that SQLite prints, with more than
   * its usual 15 digits where those would be another number.
   */
  static final String TEXT =
      """
      CASE WHEN CAST(CAST(%1$s AS TEXT) AS REAL) = %1$s THEN CAST(%1$s AS TEXT)
        WHEN CAST(printf('%%!.16g', %1$s) AS REAL) = %1$s THEN printf('%%!.16g', %1$s)
        ELSE printf('%%!.17g', %1$s) END\
      """;

  private SqliteReals() {}
}

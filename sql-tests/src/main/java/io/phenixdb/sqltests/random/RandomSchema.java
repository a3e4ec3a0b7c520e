package io.phenixdb.sqltests.random;

import java.util.List;

/**
 * Three small tables, the same in every database.
 *
 * <p>Columns of every table: {@code id INT} (unique), {@code a INT}, {@code b INT}, {@code c
 * BIGINT}, {@code d DECIMAL(10, 2)}, {@code s VARCHAR(20)}, {@code t DATE}, {@code u TIMESTAMP(0)}.
 */
final class RandomSchema {
  static final List<String> TABLES = List.of("t0", "t1", "t2");
  static final int COLUMNS = 8;

  private RandomSchema() {}

  /** The statements that make the tables, empty. */
  static List<String> tables() {
    String columns =
        " (id INT NOT NULL PRIMARY KEY, a INT, b INT, c BIGINT, d DECIMAL(10, 2), s VARCHAR(20),"
            + " t DATE, u TIMESTAMP(0))";
    return TABLES.stream().map(table -> "CREATE TABLE " + table + columns).toList();
  }

  /** Secondary indexes; answers must not depend on them. */
  static List<String> indexes() {
    return List.of(
        "CREATE INDEX t0_a ON t0 (a)",
        "CREATE INDEX t0_s ON t0 (s, b)",
        "CREATE INDEX t1_b ON t1 (b)",
        "CREATE INDEX t1_t ON t1 (t)",
        "CREATE INDEX t2_ab ON t2 (a, b)");
  }

  /** Distributes the tables by a text, by the primary key, and by two columns of an index. */
  static List<String> distributions() {
    return List.of(
        "ALTER DATABASE ADD SHARDS 4",
        "ALTER TABLE t0 SET DISTRIBUTED BY (s)",
        "ALTER TABLE t1 SET DISTRIBUTED BY (id)",
        "ALTER TABLE t2 SET DISTRIBUTED BY (a, b)");
  }
}

package io.phenixdb.sqltests.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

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

  /** Distributes the tables at random. Most share a key, so that joins can run in the shards. */
  static List<String> distributions(Random random) {
    List<String> keys = List.of("id", "a", "a", "b", "c", "d", "s", "t", "a, b");
    String shared = keys.get(random.nextInt(keys.size()));
    List<String> statements = new ArrayList<>(List.of("ALTER DATABASE ADD SHARDS 4"));
    for (String table : TABLES) {
      String how =
          switch (random.nextInt(4)) {
            case 0 -> "REPLICATED";
            case 1 -> "BY (" + keys.get(random.nextInt(keys.size())) + ")";
            default -> "BY (" + shared + ")";
          };
      statements.add("ALTER TABLE " + table + " SET DISTRIBUTED " + how);
    }
    return statements;
  }
}

package io.phenixdb.torture.storage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The statements of the {@link CursorCampaign}, and a model of their table. */
final class CursorTable {
  private static final String TEXT = "repeat('w' || (%s %% 7) || ' ', 20)";

  private final Random random;

  /** How often each row has been updated, by its id. */
  private final NavigableMap<Integer, Integer> versions = new TreeMap<>();

  private int nextId;

  /** A query, and its rows with {@code |} between the values. */
  record Query(String sql, Set<String> rows) {}

  CursorTable(Random random) {
    this.random = random;
  }

  List<String> definitions() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS t (id INT PRIMARY KEY, version INT, s VARCHAR, v VECTOR(2))",
        "CREATE INDEX IF NOT EXISTS t_version ON t (version)",
        "CREATE FULLTEXT INDEX IF NOT EXISTS t_s ON t (s)");
  }

  /** The next change, which the model has from now on. */
  List<String> change() {
    int from = random.nextInt(nextId + 1);
    int to = from + random.nextInt(15_000);
    String range = " WHERE id >= " + from + " AND id < " + to;
    return switch (random.nextInt(versions.size() < 10_000 ? 3 : 12)) {
      case 0, 1 -> List.of(insert(random.nextInt(1, 3_000)), "CHECKPOINT");
      case 2, 3 -> List.of(insert(random.nextInt(10_000, 40_000)));
      case 4, 5 -> {
        versions.subMap(from, to).replaceAll((_, version) -> version + 1);
        yield List.of("UPDATE t SET version = version + 1" + range);
      }
      case 6, 7, 8 -> {
        versions.subMap(from, to).clear();
        yield List.of("DELETE FROM t" + range, "CHECKPOINT");
      }
      case 9, 10 ->
          List.of(
              "ALTER TABLE t SET TIER "
                  + List.of("HOT", "WARM", "COLD").get(random.nextInt(3))
                  + range);
      default -> recreate();
    };
  }

  private String insert(int rows) {
    int first = nextId;
    while (nextId < first + rows) {
      versions.put(nextId++, 0);
    }
    return "INSERT INTO t SELECT n, 0, %s, CAST(ARRAY[n, 0] AS VECTOR(2)) FROM generate_series(%s, %s) AS g (n)"
        .formatted(TEXT.formatted("n"), first, nextId - 1);
  }

  private List<String> recreate() {
    versions.clear();
    nextId = 0;
    List<String> statements = new ArrayList<>();
    statements.add(random.nextBoolean() ? "DROP TABLE t" : "TRUNCATE TABLE t");
    statements.add("CHECKPOINT");
    statements.addAll(definitions());
    return statements;
  }

  Query query() {
    int from = random.nextInt(nextId + 1);
    return switch (random.nextInt(6)) {
      case 0 -> query("", _ -> true);
      case 1 -> query("WHERE id >= " + from + " ORDER BY id LIMIT 1000000", id -> id >= from);
      case 2 -> query("WHERE version = 1", id -> versions.getOrDefault(id, 0) == 1);
      case 3 -> query("WHERE to_tsvector('english', s) @@ 'w3'::tsquery", id -> id % 7 == 3);
      case 4 -> query("WHERE v <-> '[-1,0]' > " + from + ".5", id -> id >= from);
      default -> query("WHERE id IN (SELECT id + 1 FROM t)", id -> versions.containsKey(id - 1));
    };
  }

  private Query query(String clauses, IntPredicate selected) {
    Set<String> rows = new HashSet<>();
    versions.forEach((id, version) -> {
      if (selected.test(id)) {
        rows.add(id + "|" + version + "|true");
      }
    });
    return new Query(
        "SELECT id, version, s = %s FROM t %s".formatted(TEXT.formatted("id"), clauses), rows);
  }
}

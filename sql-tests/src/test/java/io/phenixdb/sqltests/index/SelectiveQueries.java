package io.phenixdb.sqltests.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Generates queries that need few rows of a hierarchy of tables. Every relation has the columns
 * {@code id}, {@code parent} and {@code v}, and at most one row for each id, so any can stand in
 * the place of its table.
 */
final class SelectiveQueries {
  private static final List<String> TABLES = List.of("team", "account", "post", "remark");
  private static final int FANOUT = 3;

  private static final List<String> ALONE =
      List.of(
          "SELECT id, parent, v FROM {self} s WHERE v % 3 <> 1",
          "SELECT id, parent, v FROM {self} s WHERE id % 2 = 0 UNION ALL SELECT id, parent, v FROM {table} WHERE id % 2 = 1",
          "SELECT id, parent, row_number() OVER (PARTITION BY parent ORDER BY id) AS v FROM {self} s",
          "SELECT id, parent, max(v) AS v FROM {self} s GROUP BY id, parent",
          "SELECT id, parent, v FROM {table} UNION SELECT id, parent, v FROM {table}_old",
          "SELECT id, parent, v FROM {self} s ORDER BY id LIMIT 30");

  private static final List<String> WITH_PARENT =
      List.of(
          "SELECT s.id, s.parent, s.v + p.v AS v FROM {self} s JOIN {parent} p ON p.id = s.parent",
          "SELECT s.id, s.parent, coalesce(p.v, -1) AS v FROM {self} s LEFT JOIN {parent} p ON p.id = s.parent",
          "SELECT s.id, s.parent, coalesce(p.v, -1) AS v FROM {parent} p RIGHT JOIN {self} s ON p.id = s.parent",
          "SELECT id, parent, v FROM {self} s WHERE parent IN (SELECT id FROM {parent} p WHERE v < 70)",
          "SELECT id, parent, (SELECT v FROM {parent} p WHERE p.id = s.parent) AS v FROM {self} s");

  private static final List<String> WITH_CHILDREN =
      List.of(
          "SELECT s.id, s.parent, count(c.id) AS v FROM {self} s LEFT JOIN {child} c ON c.parent = s.id GROUP BY s.id, s.parent",
          "SELECT DISTINCT s.id, s.parent, s.v FROM {self} s JOIN {child} c ON c.parent = s.id",
          "SELECT s.id, s.parent, g.n AS v FROM {self} s LEFT JOIN (SELECT parent, max(v) AS n FROM {child} c GROUP BY parent) g ON g.parent = s.id",
          "SELECT id, parent, (SELECT count(*) FROM {child} c WHERE c.parent = s.id) AS v FROM {self} s",
          "SELECT id, parent, (SELECT min(c.v) FROM {child} c WHERE c.parent = s.id AND c.v > s.v) AS v FROM {self} s",
          "SELECT id, parent, v FROM {self} s WHERE EXISTS (SELECT 1 FROM {child} c WHERE c.parent = s.id AND c.v < 60)",
          "SELECT id, parent, v FROM {self} s WHERE v < 20 OR EXISTS (SELECT 1 FROM {child} c WHERE c.parent = s.id AND c.v < 60)",
          "SELECT id, parent, v FROM {self} s WHERE NOT EXISTS (SELECT 1 FROM {child} c WHERE c.parent = s.id AND c.v > 80)",
          "SELECT s.id, s.parent, l.v FROM {self} s LEFT JOIN LATERAL (SELECT v FROM {child} c WHERE c.parent = s.id ORDER BY id DESC LIMIT 1) l ON TRUE");

  private static final List<String> SELECTIONS =
      List.of(
          "WHERE id = {key}",
          "WHERE id IN ({key}, {key}, {key}) ORDER BY id",
          "WHERE parent = {key} ORDER BY id",
          "WHERE id BETWEEN 100 AND 112 ORDER BY id",
          "ORDER BY id LIMIT 10",
          "ORDER BY id DESC LIMIT 5 OFFSET 5",
          "WHERE id > {key} ORDER BY id LIMIT 10",
          "ORDER BY parent, id LIMIT 10",
          "WHERE id IN (SELECT id FROM {table} WHERE parent = {key}) ORDER BY id");

  private static final Pattern SLOT = Pattern.compile("\\{(\\w+)}");

  private final Random random;
  private final int teams;

  SelectiveQueries(long seed, int teams) {
    this.random = new Random(seed);
    this.teams = teams;
  }

  /** The statements that create and fill the tables. */
  String schema(String tableOptions) {
    StringBuilder script = new StringBuilder();
    int rows = teams;
    for (String table : TABLES) {
      for (int old = 0; old < 2; old++) {
        script.append(
            """
            CREATE TABLE %1$s (id BIGINT PRIMARY KEY, parent INT, v INT) %5$s;
            INSERT INTO %1$s SELECT n, nullif(n::BIGINT * 7919 %% %4$d, 0), nullif(n * 37 %% 101, 0) FROM generate_series(%2$d, %3$d) AS g(n);
            CREATE INDEX ON %1$s (parent);
            ANALYZE %1$s;
            """
                .formatted(
                    table + (old == 0 ? "" : "_old"),
                    1 + old * rows,
                    rows + old * rows / 2,
                    rows / FANOUT,
                    tableOptions));
      }
      script.append(
          "CREATE VIEW %1$s_all AS SELECT * FROM %1$s UNION ALL SELECT * FROM %1$s_old;\n"
              .formatted(table));
      rows *= FANOUT;
    }
    return script.toString();
  }

  /** A query of up to three levels, whose rows have one order. */
  String next() {
    return filled(
        "SELECT id, parent, v FROM {self} q " + pick(SELECTIONS),
        random.nextInt(TABLES.size()),
        1 + random.nextInt(3));
  }

  private String relation(int level, int depth) {
    if (depth == 0) {
      return TABLES.get(level) + (random.nextInt(5) == 0 ? "_all" : "");
    }
    List<String> forms = new ArrayList<>(ALONE);
    forms.addAll(level > 0 ? WITH_PARENT : List.of());
    forms.addAll(level < TABLES.size() - 1 ? WITH_CHILDREN : List.of());
    return "(" + filled(pick(forms), level, depth - 1) + ")";
  }

  private String filled(String form, int level, int depth) {
    return SLOT.matcher(form)
        .replaceAll(slot ->
            switch (slot.group(1)) {
              case "self" -> relation(level, depth);
              case "parent" -> relation(level - 1, random.nextInt(depth + 1));
              case "child" -> relation(level + 1, random.nextInt(depth + 1));
              case "table" -> TABLES.get(level);
              default -> String.valueOf(1 + random.nextInt(teams / FANOUT));
            });
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

package io.phenixdb.sqltests.random;

import java.math.BigDecimal;
import java.sql.Date;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Random rows for the tables of {@link RandomSchema}, with NULLs and duplicates.
 *
 * @param byTable rows in the order of the columns; a table may be empty
 */
record RandomRows(Map<String, List<List<@Nullable Object>>> byTable) {
  private static final List<String> WORDS =
      List.of("", "a", "ab", "abc", "b", "ba", "x y", "Z", "zebra", "A");

  /**
   * Other rows.
   *
   * @param large whether one table has many more rows than the others, so that few rows look up
   *     what they need of it
   */
  static RandomRows of(Random random, boolean large) {
    Map<String, List<List<@Nullable Object>>> tables = new LinkedHashMap<>();
    for (String table : RandomSchema.TABLES) {
      int count =
          large && table.equals("t1")
              ? 80 + random.nextInt(20)
              : random.nextInt(random.nextInt(4) == 0 ? 25 : 13);
      List<List<@Nullable Object>> rows = new ArrayList<>();
      for (int id = 1; id <= count; id++) {
        rows.add(row(random, id));
      }
      tables.put(table, rows);
    }
    return new RandomRows(tables);
  }

  private static List<@Nullable Object> row(Random random, int id) {
    LocalDate day = LocalDate.of(2024, 1, 16).plusDays(random.nextInt(18) * 15L);
    List<@Nullable Object> row = new ArrayList<>(RandomSchema.COLUMNS);
    row.add(id);
    row.add(orNull(random, () -> random.nextInt(8) - 2));
    row.add(orNull(random, () -> random.nextInt(random.nextBoolean() ? 10 : 100)));
    row.add(orNull(random, () -> random.nextInt(5) * 1_000_000_000L));
    row.add(orNull(random, () -> BigDecimal.valueOf(random.nextInt(2_000) * 25L - 25_000, 2)));
    row.add(orNull(random, () -> WORDS.get(random.nextInt(WORDS.size()))));
    row.add(orNull(random, () -> Date.valueOf(day)));
    row.add(orNull(random, () -> Timestamp.valueOf(day.atTime(12 * random.nextInt(2), 30))));
    return Collections.unmodifiableList(row);
  }

  private static @Nullable Object orNull(Random random, Supplier<Object> value) {
    return random.nextInt(6) == 0 ? null : value.get();
  }

  /** Statements that insert the rows, to see a finding again. */
  String script() {
    return byTable.entrySet().stream()
        .filter(table -> !table.getValue().isEmpty())
        .map(table -> insertion(table.getKey(), table.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private static String insertion(String table, List<List<@Nullable Object>> rows) {
    return rows.stream()
        .map(row ->
            row.stream().map(RandomRows::literal).collect(Collectors.joining(", ", "(", ")")))
        .collect(Collectors.joining(", ", "INSERT INTO " + table + " VALUES ", ";"));
  }

  private static String literal(@Nullable Object value) {
    return switch (value) {
      case null -> "NULL";
      case String text -> "'" + text + "'";
      case Date date -> "DATE '" + date + "'";
      case Timestamp moment -> "TIMESTAMP '" + moment.toString().replaceAll("\\.0$", "") + "'";
      default -> value.toString();
    };
  }
}

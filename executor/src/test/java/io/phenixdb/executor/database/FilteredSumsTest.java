package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that a filter leaves out may be computed with the others, and never count. */
class FilteredSumsTest {
  private static final int ROWS = 20_000;
  private static final List<String> FLAGS = List.of("", "a", "a\u00e4", "1234567");

  @TempDir Path folder;
  private Database database;
  private Session session;

  /** A row; those of the last hundredth have a flag of their own. */
  private record Sale(int id) {
    int hundredth() {
      return id * 37 % 100;
    }

    String flag() {
      return hundredth() == 99 ? "z" : FLAGS.get(id % FLAGS.size());
    }

    BigDecimal price() {
      return BigDecimal.valueOf(id * 7919L % 100_003 - 30_000, 2);
    }

    BigDecimal net() {
      return price().multiply(BigDecimal.ONE.subtract(BigDecimal.valueOf(id % 11, 2)));
    }

    /** Zero stands for NULL. */
    BigDecimal tip() {
      return BigDecimal.valueOf(id % 5_001 == 0 ? 0 : id, 2);
    }
  }

  @BeforeEach
  void fill() {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
    session = database.connect("me");
    run(
        session,
        "CREATE TABLE sale (hundredth INTEGER, flag VARCHAR, region VARCHAR, price DECIMAL(12, 2),"
            + " discount DECIMAL(4, 2), tip DECIMAL(12, 2), large DECIMAL(38, 0))");
    run(
        session,
        """
        INSERT INTO sale
        SELECT i * 37 % 100,
          CASE WHEN i * 37 % 100 = 99 THEN 'z' WHEN i % 4 = 0 THEN '' WHEN i % 4 = 1 THEN 'a'
            WHEN i % 4 = 2 THEN 'a\u00e4' ELSE '1234567' END,
          'n', (i * 7919 % 100003 - 30000) * 0.01, i % 11 * 0.01,
          CASE WHEN i % 5001 <> 0 THEN i * 0.01 END,
          CASE WHEN i * 37 % 100 = 99 THEN 99999999999999999999999999999999999999 ELSE 2 END
        FROM GENERATE_SERIES(1, 20000) AS s (i)\
        """);
  }

  @AfterEach
  void close() {
    session.close();
    database.close();
  }

  private static List<Sale> salesBelow(int percent) {
    return IntStream.rangeClosed(1, ROWS)
        .mapToObj(Sale::new)
        .filter(sale -> sale.hundredth() < percent)
        .toList();
  }

  private static BigDecimal sum(List<Sale> sales, Function<Sale, BigDecimal> value) {
    return sales.stream().map(value).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 74, 76, 99, 100})
  void sumsAreThoseOfTheRowsThatPass(int percent) {
    List<List<Object>> expected = new ArrayList<>();
    new TreeMap<>(salesBelow(percent).stream().collect(groupingBy(Sale::flag)))
        .forEach((flag, sales) ->
            expected.add(
                List.of(
                    flag,
                    (long) sales.size(),
                    sum(sales, Sale::price),
                    sum(sales, Sale::net),
                    sum(sales, Sale::tip),
                    sales.stream().map(Sale::net).max(BigDecimal::compareTo).orElseThrow())));
    String query =
        "SELECT flag, COUNT(*), SUM(price), SUM(price * (1 - discount)), SUM(tip),"
            + " MAX(price - price * discount) FROM sale WHERE hundredth < "
            + percent
            + " GROUP BY flag, region ORDER BY flag";
    assertEquals(expected, rows(session, query));
    run(session, "CHECKPOINT");
    assertEquals(expected, rows(session, query));
  }

  @Test
  void onlyARowThatPassesOverflows() {
    String query = "SELECT COUNT(*), SUM(large * price) FROM sale WHERE hundredth ";
    BigDecimal sum = sum(salesBelow(99), Sale::price).multiply(BigDecimal.TWO);
    assertEquals(List.of(List.of(19_800L, sum)), rows(session, query + "< 99"));
    assertState(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, () -> rows(session, query + "> 0"));
  }
}

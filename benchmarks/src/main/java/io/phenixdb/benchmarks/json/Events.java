package io.phenixdb.benchmarks.json;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Generated events. Each has its fields as plain columns and as a document of about 250 bytes. */
final class Events {
  /** The plain columns. */
  static final String COLUMNS =
      "id INT, kind VARCHAR, tenant INT, country VARCHAR, price DOUBLE PRECISION, visitor VARCHAR";

  private static final int ROWS_AT_ONCE = 250_000;

  private Events() {}

  /**
   * Fills the table {@code event}, in SQL that PhenixDB and DuckDB share.
   *
   * @param more further values of a row, over the plain columns and the text {@code doc}
   */
  static void load(Connection connection, int rows, String more) throws SQLException {
    for (int first = 1; first <= rows; first += ROWS_AT_ONCE) {
      SqlEngine.execute(
          connection,
          """
          INSERT INTO event SELECT id, kind, tenant, country, price, visitor, %s FROM (
            SELECT *, '{"id": ' || id || ', "geo": {"zip": ' || id %% 9973 || ', "country": "' || country
              || '"}, "kind": "' || kind || '", "note": "' || repeat(md5(visitor), 3)
              || '", "tags": ["a", "t' || id %% 7 || '"], "price": ' || price || ', "tenant": ' || tenant
              || ', "visitor": "' || visitor || '"}' AS doc
            FROM (
              SELECT n AS id, 'kind' || h %% 20 AS kind, h %% 997 AS tenant, 'c' || h %% 53 AS country,
                h %% 4001 * 0.25 AS price, 'v' || h %% 1000003 AS visitor
              FROM (SELECT n, n::BIGINT * n %% 1000000007 * 48271 %% 2147483647 AS h
                    FROM generate_series(%s, %s) AS s (n)) AS hashes) AS fields) AS documents\
          """
              .formatted(more, first, Math.min(rows, first + ROWS_AT_ONCE - 1)));
    }
  }

  /** The values of a result. Numbers have one spelling. */
  static List<String> answer(PreparedStatement query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet result = query.executeQuery()) {
      while (result.next()) {
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          values.add(String.valueOf(value instanceof Number n ? (Object) n.doubleValue() : value));
        }
      }
    }
    return values;
  }
}

package io.phenixdb.planner.cache.literal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.parser.grammar.Literal;
import io.phenixdb.parser.grammar.LiteralScanner;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralTemplateTest {
  private final StatementShapes shapes = new StatementShapes();

  /** The template of a statement that follows one whose digits 5 and letters x are others. */
  private @Nullable LiteralTemplate template(String sql) {
    assertNull(shapes.template(sql.replace('5', '6').replace("x'", "y'"), CatalogVersion.empty()));
    return shapes.template(sql, CatalogVersion.empty());
  }

  private void assertTemplate(String sql, String text, Object... values) {
    LiteralTemplate template = template(sql);
    assertNotNull(template, sql);
    assertEquals(text, template.key().text().replace(" ? ", "?"));
    assertEquals(List.of(values), template.values());
  }

  @Test
  void valuesThatAreComparedOrAssignedBecomeParameters() {
    assertTemplate("select 1, 'a' from t where id=-5;", "select 1, 'a' from t where id=?;", -5L);
    assertTemplate(
        "SELECT a FROM t WHERE \"I d\" >= 5 AND name LIKE 'O''Neill%' ORDER BY 1 LIMIT 3",
        "SELECT a FROM t WHERE \"I d\" >= ? AND name LIKE ? ORDER BY 1 LIMIT 3", 5L, "O'Neill%");
    assertTemplate(
        "UPDATE t SET a = 1.50, c = '' WHERE id IN (7, -8) OR d BETWEEN -1 AND 2e0 -- 1",
        "UPDATE t SET a = ?, c = ? WHERE id IN (?, ?) OR d BETWEEN ? AND ? -- 1",
        new BigDecimal("1.50"),
        "",
        7L,
        -8L,
        -1L,
        new BigDecimal("2"));
    assertTemplate(
        "DELETE FROM t WHERE (a, b) > (5, 'é') AND EXISTS (SELECT 1 WHERE d < DATE '2026-01-01')",
        "DELETE FROM t WHERE (a, b) > (?, ?) AND EXISTS (SELECT 1 WHERE d < ?)",
        5L,
        "é",
        "2026-01-01");
    assertTemplate(
        "INSERT INTO t VALUES (5, now(), 'a'),\n(-2, NULL, lower('Y')) ON CONFLICT (a) DO UPDATE SET b = 1",
        "INSERT INTO t VALUES (?, now(), ?),\n(?, NULL, lower('Y')) ON CONFLICT (a) DO UPDATE SET b = ?",
        5L,
        "a",
        -2L,
        1L);
  }

  @Test
  void otherLiteralsBecomeParametersOnceTheyVary() {
    assertTemplate(
        "SELECT date_trunc('day', ts), a - 5, lower('x')::varchar(3) FROM t LIMIT 50 OFFSET 1",
        "SELECT date_trunc('day', ts), a - ?, lower(?)::varchar(3) FROM t LIMIT ? OFFSET 1",
        5L,
        "x",
        50L);
  }

  @Test
  void aTemplateThatWasRejectedKeepsItsOtherLiterals() {
    String sql = "SELECT a::varchar(5) FROM t WHERE id = 5";
    shapes.reject(Objects.requireNonNull(template(sql)));
    assertEquals(
        List.of(5L), Objects.requireNonNull(shapes.template(sql, CatalogVersion.empty())).values());
  }

  @Test
  void numbersKeepTheTypesOfTheirLiterals() {
    LiteralTemplate template =
        template("SELECT a * 0.05 FROM t WHERE a IN (5, 5000000000, 5.5, 5e0, 'x') LIMIT 15");
    assertEquals(
        List.of(
            DataType.decimal(2, 2),
            DataType.INTEGER,
            DataType.BIGINT,
            DataType.decimal(18, 1),
            DataType.decimal(18, 0),
            DataType.NULL,
            DataType.NULL),
        Objects.requireNonNull(template).key().types());
    assertEquals(2, template.key().rowCountDigits());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "  ",
        "SELECT a FROM t ORDER BY 5",
        "SELECT a FROM t ORDER BY a DESC, 5 NULLS FIRST, (5)",
        "SELECT a FROM t GROUP BY ROLLUP (a, 5), GROUPING SETS ((5))",
        "SELECT DISTINCT ON (a, 5) a FROM t",
        "SELECT a FROM t WHERE f(a, 'x') ORDER BY f(a, 'x')",
        "SELECT a FROM t WHERE v = X'05'",
        "SELECT a FROM t WHERE v = N'x'",
        "SELECT a FROM t WHERE v = E'\\'x'",
        "SELECT a FROM t WHERE v = U&'\\0051'",
        "SELECT a FROM t WHERE v = $$ 5 $$",
        "SELECT a FROM t WHERE v = $q$ 5 $q$",
        "SELECT a FROM t WHERE d = {d '2025-01-01'}",
        "SELECT a FROM t WHERE name = '5 '",
        "SELECT a FROM t WHERE name = 'unclosed",
        "SELECT a FROM t /* a /* nested */ = 5 */",
        "SELECT a FROM t -- = 5",
        "SELECT a FROM t WHERE id = 5 AND b = ?",
        "SELECT a FROM t WHERE id = 5 AND b = $1",
        "SELECT a FROM t WHERE id = 5999999999999999999",
        "SELECT a FROM t WHERE id = 5e999",
        "CREATE TABLE t (id INTEGER DEFAULT 5)",
        "EXPLAIN SELECT a FROM t WHERE id = 5",
      })
  void whereAParameterCouldMeanSomethingElseLiteralsStay(String sql) {
    LiteralTemplate template = template(sql);
    assertNull(template, () -> sql + " -> " + template);
  }

  @Test
  void aLongTextIsLeftAlone() {
    assertNull(template("SELECT a FROM t WHERE id = 5 AND b = c" + " AND d = e".repeat(3_000)));
  }

  @Test
  void anyTextIsPutTogetherAgainFromItsTemplate() {
    String[] pieces = {
      "5", "'x'", "''''", " = ", "(", ")", ",", "-", "--", "\n", "/*", "*/", "\"", "'", " a ", "é",
      ".", " IN ", " BY "
    };
    Random random = new Random(1);
    for (int round = 0; round < 3_000; round++) {
      StringBuilder sql = new StringBuilder("SELECT ");
      random.ints(10, 0, pieces.length).forEach(i -> sql.append(pieces[i]));
      int end = 0;
      for (Literal literal : LiteralScanner.ofStatement(sql.toString())) {
        String written = sql.substring(literal.start(), literal.end());
        assertTrue(literal.start() >= end, sql::toString);
        if (literal.kind() == Literal.Kind.STRING) {
          assertEquals("'" + literal.text().replace("'", "''") + "'", written, sql::toString);
        } else {
          assertTrue(written.endsWith(literal.text().replace("-", "")), sql::toString);
        }
        end = literal.end();
      }
    }
  }
}

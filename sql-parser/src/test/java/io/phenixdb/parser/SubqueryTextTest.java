package io.phenixdb.parser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.Litmus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The canonical text of a subquery in any place parses to the same tree. */
class SubqueryTextTest {
  private static final List<String> QUERIES =
      List.of(
          "SELECT a FROM u",
          "SELECT a FROM u ORDER BY a LIMIT 1",
          "SELECT a FROM u UNION SELECT 2",
          "WITH w AS (SELECT 1) SELECT * FROM w",
          "VALUES (1)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT #, # AS x, -#, # + #, NOT #, # IS NULL",
        "SELECT CASE WHEN # THEN # ELSE # END",
        "SELECT CASE # WHEN # THEN 1 END",
        "SELECT coalesce(#, #), nullif(#, #), f(#), f(x => #)",
        "SELECT CAST(# AS INT), #::text",
        "SELECT ARRAY[#, #], a[#], (a || b)[#], #[1]",
        "SELECT ROW(#, #), (#, #) = (1, 2)",
        "SELECT # BETWEEN # AND #",
        "SELECT # IN (#, #), a IN #, a NOT IN #",
        "SELECT a = ANY #, a > ALL #, EXISTS #, ARRAY#",
        "SELECT # LIKE # ESCAPE #, # SIMILAR TO #",
        "SELECT substring(# FROM # FOR #), trim(BOTH # FROM #)",
        "SELECT position(# IN #), overlay(# PLACING # FROM #)",
        "SELECT extract(YEAR FROM #), # AT TIME ZONE #, # COLLATE \"C\"",
        "SELECT sum(#) FILTER (WHERE #), count(DISTINCT #)",
        "SELECT sum(#) OVER (PARTITION BY #, # ORDER BY # DESC, # ROWS # PRECEDING)",
        "SELECT string_agg(#, # ORDER BY #), percentile_cont(#) WITHIN GROUP (ORDER BY #)",
        "SELECT DISTINCT ON (#, #) a FROM t WHERE # GROUP BY #, ROLLUP (#, #) HAVING #",
        "SELECT a FROM t ORDER BY #, # DESC LIMIT # OFFSET #",
        "SELECT a FROM t UNION SELECT 1 ORDER BY # FETCH FIRST # ROWS WITH TIES",
        "SELECT a FROM # AS s JOIN # AS r ON #, LATERAL # AS l",
        "SELECT a FROM generate_series(#, #) AS g, UNNEST(#, #) AS u",
        "SELECT a FROM GRAPH_TABLE (g MATCH (v WHERE #) WHERE # COLUMNS (# AS a))",
        "WITH c AS # VALUES (#, #), (#, #)",
        "INSERT INTO t VALUES (#, #) ON CONFLICT (a) DO UPDATE SET a = # WHERE # RETURNING #",
        "UPDATE t SET a = #, (b) = # WHERE # RETURNING #",
        "WITH d AS (DELETE FROM t WHERE # RETURNING #) SELECT 1",
        "MERGE INTO t USING u ON # WHEN MATCHED AND # THEN UPDATE SET a = #",
        "CREATE POLICY p ON t USING (#) WITH CHECK (#)",
        "CALL p(#, #)"
      })
  void aSubqueryKeepsOnePairOfParentheses(String statement) {
    assertAll(
        QUERIES.stream().map(query -> () -> check(statement.replace("#", "(" + query + ")"))));
  }

  private static void check(String sql) {
    SqlNode tree = PhenixParser.parseStatement(sql);
    String text = CanonicalText.of(tree);
    SqlNode again = assertDoesNotThrow(() -> PhenixParser.parseStatement(text), text);
    assertTrue(tree.equalsDeep(again, Litmus.IGNORE), text);
    assertEquals(text, CanonicalText.of(again));
    assertFalse(text.contains("(((SELECT"), text);
  }
}

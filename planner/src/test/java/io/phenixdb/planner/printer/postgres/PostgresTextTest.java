package io.phenixdb.planner.printer.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresTextTest {
  /** Shows the default schema as public, and writes it before everything. */
  private static final ObjectNaming FULL =
      new ObjectNaming() {
        @Override
        public List<String> parts(QualifiedName name) {
          return name.schema().isEmpty()
              ? List.of(name.name())
              : List.of(name.schema().replace("main", "public"), name.name());
        }

        @Override
        public List<String> functionParts(QualifiedName name) {
          return name.name().startsWith("own") ? List.of("public", name.name()) : parts(name);
        }

        @Override
        public String quoted(String name) {
          return name.matches("[a-z_0-9]+") ? name : '"' + name + '"';
        }

        @Override
        public String relation(String text) {
          return "public." + text;
        }
      };

  @Test
  void aViewHasALineForEachColumnAndClause() {
    assertEquals(
        """
         SELECT cu.id,
            (((cu.first)::text || ' '::text) || (cu.last)::text) AS name,
                CASE
                    WHEN cu.active THEN 'yes'::text
                    ELSE ''::text
                END AS notes
           FROM ((public.customer cu
             JOIN public.address a ON ((cu.address_id = a.address_id)))
             LEFT JOIN public.city ON ((a.city_id = city.city_id)))
          WHERE ((cu.id > 1) AND (NOT cu.gone))
          ORDER BY cu.id DESC
         LIMIT 5;\
        """,
        PostgresText.view(
            "SELECT cu.id, CAST(cu.first AS VARCHAR) || CAST(' ' AS VARCHAR) || CAST(cu.last AS"
                + " VARCHAR) AS name, CASE WHEN cu.active THEN CAST('yes' AS VARCHAR) ELSE CAST(''"
                + " AS VARCHAR) END AS notes FROM main.customer AS cu INNER JOIN main.address AS a"
                + " ON cu.address_id = a.address_id LEFT JOIN main.city ON a.city_id = city.city_id"
                + " WHERE cu.id > 1 AND NOT cu.gone ORDER BY cu.id DESC FETCH FIRST 5 ROWS ONLY",
            List.of("id", "name", "notes"),
            false,
            FULL));
  }

  @Test
  void theNamesOfTheColumnsBecomeAliases() {
    assertEquals(
        " SELECT count(*) AS x\n   FROM public.t;",
        PostgresText.view("SELECT COUNT(*) AS count FROM main.t", List.of("x"), false, FULL));
  }

  @Test
  void theNamesOfTheColumnsStandAroundAQueryThatReadsItsAliases() {
    assertEquals(
        """
         SELECT x
           FROM ( SELECT count(*) AS n
                   FROM public.t
                 HAVING (n > 1)) named(x);\
        """,
        PostgresText.view(
            "SELECT COUNT(*) AS n FROM main.t HAVING n > 1", List.of("x"), false, FULL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a + b + c",
        "a - (b - c)",
        "(a + b) * c",
        "a + b * c",
        "(a + b) > c",
        "a > b AND (b > c OR a > c)",
        "a OR b AND NOT c",
        "NOT (a AND b)",
        "(a + b)::integer",
        "a::integer",
        "(a OR b) IS NULL",
        "(a -> 'x'::text) = b",
        "- (a + b)"
      })
  void aPrettyTextHasOnlyTheParenthesesThatItNeeds(String expression) {
    assertEquals(
        " SELECT " + expression + " AS x;",
        PostgresText.view("SELECT " + expression + " AS x", List.of(), true, FULL));
  }

  @Test
  void aQueryTellsWhatItReads() {
    assertEquals(
        Set.of(new QualifiedName("main", "a"), new QualifiedName("s", "b")),
        PostgresText.relations(
            "SELECT 1 FROM main.a WHERE EXISTS (SELECT 1 FROM s.b WHERE b.x = a.x)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "NEXT VALUE FOR s | nextval('public.s'::regclass)",
        "CAST('s' AS regclass) | 'public.s'::regclass",
        "CURRENT_TIMESTAMP | CURRENT_TIMESTAMP",
        "a BETWEEN 1 AND 3 | ((a >= 1) AND (a <= 3))",
        "a NOT BETWEEN 1 AND 3 | ((a < 1) OR (a > 3))",
        "a IN (1, 2) | (a = ANY (ARRAY[1, 2]))",
        "a IN ('x', 'y') | (a IN ('x', 'y'))",
        "a NOT IN ('x') | (a NOT IN ('x'))",
        "a LIKE 'x%' | (a ~~ 'x%')",
        "a NOT ILIKE 'x%' | (a !~~* 'x%')",
        "a ~ 'x' | (a ~ 'x')",
        "a -> 'x' | (a -> 'x'::text)",
        "LOWER(a), b + 1 | lower(a), (b + 1)",
        "OWN_ONE(COALESCE(a, 0)) | public.own_one(COALESCE(a, 0))",
        "INTERVAL '1' DAY | '1 day'::interval",
        "CAST(a AS DECIMAL(10, 2)) | (a)::numeric(10,2)",
        "CAST(a AS DOUBLE) | (a)::double precision",
        "CAST(a AS INTEGER ARRAY) | (a)::integer[]",
        "CAST(a AS main.mood) | (a)::public.mood",
        "CAST('[1,2]' AS VECTOR(2)) <-> v | ('[1,2]'::vector(2) <-> v)",
        "EXTRACT(YEAR FROM a) | EXTRACT(year FROM a)",
        "a = ANY (b) | (a = ANY (b))",
        "a IS NULL OR b IS NOT NULL OR TRUE | ((a IS NULL) OR (b IS NOT NULL) OR true)"
      })
  void expressionsAreWrittenAsThere(String canonical, String shown) {
    assertEquals(shown, PostgresText.expression(canonical, FULL));
  }
}

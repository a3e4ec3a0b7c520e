package io.phenixdb.sqltests.acceptance;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Every kind of definition over every kind of object, with every change of that object. */
final class DependencyMatrix {
  private DependencyMatrix() {}

  /**
   * A kind of definition; {@code $} stands for an expression and {@code #} for the schema.
   *
   * @param probe statements whose outcome tells whether it exists and whether the expression is
   *     still 7
   * @param model what stands for it in PostgreSQL, or null for itself
   */
  record Dependent(String name, String create, String probe, @Nullable Dependent model) {
    Dependent(String name, String create, String probe) {
      this(name, create, probe, null);
    }
  }

  /**
   * An object, an expression of the value 7 that uses it, and its changes. The first one drops it.
   */
  record Referenced(String name, String create, String expression, List<String> changes) {}

  /** One combination, in a schema of its own. */
  record Cell(String schema, Dependent dependent, Referenced referenced, String change) {
    String setUp(boolean postgres) {
      String expression =
          referenced.expression().replace("@", dependent.name().equals("trigger") ? "NEW." : "");
      return ("CREATE SCHEMA #; SET LOCAL search_path = #; CREATE TABLE t (id INT PRIMARY KEY, x INT DEFAULT 1, k INT DEFAULT 0, at TIMESTAMP DEFAULT '2026-01-01'); INSERT INTO t (id) VALUES (1); "
              + referenced.create()
              + "; "
              + of(postgres).create().replace("$", expression))
          .replace("#", schema);
    }

    String action() {
      return ("SET LOCAL search_path = #; " + change).replace("#", schema);
    }

    String probe(boolean postgres) {
      return "SET LOCAL TIME ZONE 'Asia/Tokyo'; " + of(postgres).probe().replace("#", schema);
    }

    String drop() {
      return "SET LOCAL search_path = " + schema + "; " + referenced.changes().getFirst();
    }

    private Dependent of(boolean postgres) {
      return postgres && dependent.model() != null ? dependent.model() : dependent;
    }

    @Override
    public String toString() {
      return schema + ", " + dependent.name() + " on " + referenced.name() + ", " + change;
    }
  }

  private static final String INSERT = "INSERT INTO #.t (id) VALUES (%d) RETURNING %s";
  private static final Dependent VIEW =
      new Dependent("view", "CREATE VIEW d AS SELECT $ AS v FROM t", "SELECT v FROM #.d");

  private static final List<Dependent> DEPENDENTS =
      List.of(
          VIEW,
          new Dependent(
              "materialized view",
              "CREATE MATERIALIZED VIEW d AS SELECT $ AS v FROM t",
              "REFRESH MATERIALIZED VIEW #.d; SELECT v FROM #.d"),
          new Dependent(
              "policy",
              "CREATE POLICY d ON t USING ($ = 7); ALTER TABLE t ENABLE ROW LEVEL SECURITY; GRANT USAGE ON SCHEMA # TO reader; GRANT SELECT ON ALL TABLES IN SCHEMA # TO reader; GRANT USAGE ON ALL SEQUENCES IN SCHEMA # TO reader",
              "SET LOCAL ROLE reader; SELECT count(*) FROM #.t"),
          new Dependent("check", "ALTER TABLE t ADD CHECK (id <> $)", INSERT.formatted(7, "id")),
          new Dependent("default", "ALTER TABLE t ALTER k SET DEFAULT $", INSERT.formatted(2, "k")),
          new Dependent(
              "generated column",
              "ALTER TABLE t ADD v INT GENERATED ALWAYS AS ($) STORED",
              INSERT.formatted(2, "v")),
          new Dependent(
              "index expression",
              "CREATE UNIQUE INDEX d ON t ((id % CAST($ AS INT)))",
              INSERT.formatted(8, "id")),
          new Dependent(
              "index predicate",
              "CREATE UNIQUE INDEX d ON t (k) WHERE id < $",
              INSERT.formatted(6, "id")),
          new Dependent(
              "trigger",
              "CREATE FUNCTION omit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL;END'; CREATE TRIGGER d BEFORE INSERT ON t FOR EACH ROW WHEN (NEW.id = $) EXECUTE FUNCTION omit()",
              INSERT.formatted(7, "id")),
          new Dependent(
              "domain check", "CREATE DOMAIN d AS INT CHECK (VALUE <> $)", "SELECT CAST(7 AS #.d)"),
          new Dependent(
              "domain default",
              "CREATE DOMAIN d AS INT DEFAULT $; ALTER TABLE t ADD v d",
              INSERT.formatted(2, "v")),
          new Dependent(
              "partition key",
              "CREATE TABLE d (n INT) PARTITION BY LIST ((n + $)); CREATE TABLE d8 PARTITION OF d FOR VALUES IN (8)",
              "INSERT INTO #.d VALUES (1) RETURNING n"),
          new Dependent(
              "function body",
              "CREATE FUNCTION d() RETURNS INT LANGUAGE sql RETURN (SELECT $ FROM t)",
              "SELECT #.d()"),
          new Dependent(
              "parameter default",
              "CREATE FUNCTION d(n INT DEFAULT $) RETURNS INT LANGUAGE sql AS 'SELECT n'",
              "SELECT #.d()"),
          new Dependent(
              "graph",
              "CREATE PROPERTY GRAPH g VERTEX TABLES (t PROPERTIES ($ AS v)); CREATE VIEW d AS SELECT v FROM GRAPH_TABLE (g MATCH (n) COLUMNS (n.v))",
              VIEW.probe(),
              VIEW),
          new Dependent(
              "continuous aggregate",
              "CREATE MATERIALIZED VIEW d REFRESH CONTINUOUS AS SELECT TIME_BUCKET(INTERVAL '1' DAY, at) AS b, MAX($) AS v FROM t GROUP BY 1",
              VIEW.probe(),
              VIEW),
          new Dependent(
              "tier policy",
              "ALTER TABLE t ADD TIER POLICY # MOVE TO COLD AFTER INTERVAL '0' SECOND WHERE $ = 7",
              "EXPLAIN TIER POLICY #",
              VIEW));

  private static final List<Referenced> REFERENCED =
      List.of(
          object(
              "FUNCTION",
              "CREATE FUNCTION r(n BIGINT) RETURNS INT IMMUTABLE LANGUAGE sql AS 'SELECT 7'",
              "r(1)",
              "CREATE FUNCTION r(n INT) RETURNS INT IMMUTABLE LANGUAGE sql AS 'SELECT 3'"),
          object(
              "TABLE",
              "CREATE TABLE r (a INT, b INT); INSERT INTO r VALUES (7, 0)",
              "(SELECT a FROM r)",
              "ALTER TABLE r DROP a",
              "ALTER TABLE r DROP a CASCADE",
              "ALTER TABLE r DROP b",
              "ALTER TABLE r RENAME a TO id",
              "ALTER TABLE r ALTER a TYPE SMALLINT"),
          object(
              "VIEW",
              "CREATE VIEW r AS SELECT 7 AS a",
              "(SELECT a FROM r)",
              "ALTER VIEW r RENAME a TO z",
              "CREATE OR REPLACE VIEW r AS SELECT 7 AS a, 1 AS b"),
          object("SEQUENCE", "CREATE SEQUENCE r", "CAST(least(nextval('r') + 7, 7) AS INT)"),
          object("DOMAIN", "CREATE DOMAIN r AS INT", "(CAST(7 AS r) + 0)"),
          object(
              "TYPE",
              "CREATE TYPE r AS ENUM ('a', 'b')",
              "(CASE WHEN CAST('a' AS r) < 'b' THEN 7 END)",
              "ALTER TYPE r RENAME VALUE 'b' TO 'c'"),
          new Referenced(
              "attribute",
              "CREATE TYPE r AS (a INT, b INT)",
              "((CAST('(3,7)' AS r)).b + 0)",
              List.of(
                  "ALTER TYPE r DROP ATTRIBUTE b",
                  "ALTER TYPE r DROP ATTRIBUTE a",
                  "ALTER TYPE r ADD ATTRIBUTE c INT",
                  "ALTER TYPE r RENAME ATTRIBUTE b TO z")),
          new Referenced(
              "column",
              "SELECT 1",
              "(@x + 6)",
              List.of(
                  "ALTER TABLE t DROP x",
                  "ALTER TABLE t DROP x CASCADE",
                  "ALTER TABLE t RENAME x TO y",
                  "ALTER TABLE t ALTER x TYPE SMALLINT")));

  private static Referenced object(String kind, String create, String expression, String... more) {
    Stream<String> common =
        Stream.of(
            "DROP %s r",
            "DROP %s r CASCADE",
            "ALTER %s r RENAME TO other",
            "CREATE SCHEMA #_to; GRANT USAGE ON SCHEMA #_to TO reader; ALTER %s r SET SCHEMA #_to");
    return new Referenced(
        kind,
        create,
        expression,
        Stream.concat(common.map(each -> each.formatted(kind)), Stream.of(more)).toList());
  }

  /** All combinations, but for the expressions that PhenixDB's own kinds of definitions refuse. */
  static List<Cell> cells() {
    List<Cell> cells = new ArrayList<>();
    for (Dependent dependent : DEPENDENTS) {
      for (Referenced referenced : REFERENCED) {
        boolean refused =
            dependent.model() != null
                && (Set.of("TABLE", "VIEW", "SEQUENCE").contains(referenced.name())
                    || (dependent.name().equals("continuous aggregate")
                        && referenced.name().equals("FUNCTION")));
        if (!refused) {
          referenced
              .changes()
              .forEach(
                  change -> cells.add(new Cell("c" + cells.size(), dependent, referenced, change)));
        }
      }
    }
    return cells;
  }
}

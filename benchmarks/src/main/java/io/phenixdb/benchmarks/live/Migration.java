package io.phenixdb.benchmarks.live;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One kind of schema change. In its statements, {@code #} stands for the name of the table.
 *
 * @param postgresSql null if PostgreSQL has no such statement
 * @param undo restores the schema, so that each change meets the same table
 */
record Migration(
    String name, boolean definitionOnly, String sql, @Nullable String postgresSql, String undo) {
  private static final String DROP_ADDED = "ALTER TABLE # DROP COLUMN added";
  private static final String DROP_RULE = "ALTER TABLE # DROP CONSTRAINT #_rule";
  private static final String DROP_INDEX = "DROP INDEX #_index";
  private static final String CHECK = "ALTER TABLE # ADD CONSTRAINT #_rule CHECK (balance >= 0)";
  private static final String FOREIGN_KEY =
      "ALTER TABLE # ADD CONSTRAINT #_rule FOREIGN KEY (region) REFERENCES region";
  private static final String VALIDATE = " NOT VALID; ALTER TABLE # VALIDATE CONSTRAINT #_rule";

  /** All kinds. A {@code ?} stands for a number that grows with each repetition. */
  static final List<Migration> ALL =
      List.of(
          definition("comment", "COMMENT ON TABLE # IS 'version ?'", ""),
          definition("grant", "GRANT SELECT ON # TO PUBLIC", "REVOKE SELECT ON # FROM PUBLIC"),
          definition("add column", "ALTER TABLE # ADD COLUMN added TEXT", DROP_ADDED),
          definition(
              "add column with default",
              "ALTER TABLE # ADD COLUMN added INT NOT NULL DEFAULT 7",
              DROP_ADDED),
          definition(
              "rename column",
              "ALTER TABLE # RENAME COLUMN spare TO renamed",
              "ALTER TABLE # RENAME COLUMN renamed TO spare"),
          definition(
              "drop column",
              "ALTER TABLE # DROP COLUMN spare",
              "ALTER TABLE # ADD COLUMN spare INT"),
          definition("set default", "ALTER TABLE # ALTER COLUMN spare SET DEFAULT ?", ""),
          definition("wider varchar", "ALTER TABLE # ALTER COLUMN note TYPE VARCHAR(?)", ""),
          definition("check, not valid", CHECK + " NOT VALID", DROP_RULE),
          definition("foreign key, not valid", FOREIGN_KEY + " NOT VALID", DROP_RULE),
          definition(
              "trigger",
              "CREATE TRIGGER audit BEFORE DELETE ON # FOR EACH ROW EXECUTE FUNCTION allow()",
              "DROP TRIGGER audit ON #"),
          rows("validate check", CHECK + VALIDATE, DROP_RULE),
          rows("validate foreign key", FOREIGN_KEY + VALIDATE, DROP_RULE),
          rows(
              "set not null",
              "ALTER TABLE # ALTER COLUMN code SET NOT NULL",
              "ALTER TABLE # ALTER COLUMN code DROP NOT NULL"),
          rows("index", "CREATE INDEX CONCURRENTLY #_index ON # (region)", DROP_INDEX),
          rows("unique index", "CREATE UNIQUE INDEX CONCURRENTLY #_index ON # (code)", DROP_INDEX),
          rows(
              "partial index",
              "CREATE INDEX CONCURRENTLY #_index ON # (code) WHERE region = 7",
              DROP_INDEX),
          rows(
              "expression index",
              "CREATE INDEX CONCURRENTLY #_index ON # (lower(note))",
              DROP_INDEX),
          new Migration(
              "text index",
              false,
              "CREATE FULLTEXT INDEX #_index ON # (note)",
              "CREATE INDEX CONCURRENTLY #_index ON # USING gin (to_tsvector('english', note))",
              DROP_INDEX),
          new Migration(
              "vector index",
              false,
              "CREATE VECTOR INDEX #_index ON # (taste) DISTANCE EUCLIDEAN",
              null,
              DROP_INDEX),
          new Migration(
              "continuous aggregate",
              false,
              "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS SELECT TIME_BUCKET(INTERVAL '1' DAY, opened) AS bucket, count(*) AS n FROM # GROUP BY 1",
              null,
              "DROP MATERIALIZED VIEW daily"),
          rows(
              "materialized view",
              "CREATE MATERIALIZED VIEW total AS SELECT region, sum(balance) AS n FROM # GROUP BY region; REFRESH MATERIALIZED VIEW total",
              "DROP MATERIALIZED VIEW total"),
          rows(
              "attach partition",
              "ALTER TABLE event ATTACH PARTITION old_event FOR VALUES FROM (MINVALUE) TO (0)",
              ""),
          rows(
              "generated column",
              "ALTER TABLE # ADD COLUMN added INT GENERATED ALWAYS AS (region * 2) STORED",
              DROP_ADDED),
          rows("convert type", "ALTER TABLE # ALTER COLUMN balance TYPE NUMERIC(14, 2)", ""));

  private static Migration definition(String name, String sql, String undo) {
    return new Migration(name, true, sql, sql, undo);
  }

  private static Migration rows(String name, String sql, String undo) {
    return new Migration(name, false, sql, sql, undo);
  }
}

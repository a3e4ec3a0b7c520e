package io.phenixdb.torture.tenants;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.torture.campaign.SessionRows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/**
 * A random schema for several tenants, and the row security that separates them. Immutable.
 *
 * @param byUser whether each tenant has a role; otherwise they share one and differ by a setting
 * @param form how policies and views find the tenant
 * @param vectorIndex the kind of the vector index
 */
record TenantSchema(
    boolean byUser,
    Form form,
    String vectorIndex,
    boolean partitioned,
    boolean history,
    boolean trigger) {
  static final List<String> TENANTS = List.of("north", "south", "west");

  /** The role that all tenants share when a setting tells them apart. */
  static final String SHARED_ROLE = "app";

  /** False for every row, unless a reader's settings or objects change its meaning. */
  private static final String NEVER =
      """
      is_public(1) OR 'low'::clearance > 'high'
      OR TIMESTAMPTZ '2026-01-01 12:00:00' <> TIMESTAMPTZ '2026-01-01 12:00:00+00'
      OR '01/02/2026'::date <> DATE '2026-01-02'
      OR CAST(CAST(length(tenant) AS DOUBLE) AS TEXT) LIKE '%.0'
      """;

  /** How a condition finds the tenant. */
  enum Form {
    DIRECT,
    FUNCTION,
    FUNCTION_WITH_TABLE,
    SUBQUERY
  }

  static TenantSchema random(Random random) {
    return new TenantSchema(
        random.nextInt(3) == 0,
        Form.values()[random.nextInt(Form.values().length)],
        random.nextBoolean() ? "RPI" : "HNSW",
        random.nextInt(3) > 0,
        random.nextBoolean(),
        random.nextBoolean());
  }

  /** The role in which a tenant works. */
  String role(String tenant) {
    return byUser ? tenant : SHARED_ROLE;
  }

  /** Creates a token that fixes a tenant's role and setting. */
  String token(Session administrator, String tenant) {
    SessionRows.of(administrator, "ALTER ROLE " + role(tenant) + " LOGIN");
    String sql = "CREATE TOKEN FOR ROLE %s SET app.tenant = '%s'".formatted(role(tenant), tenant);
    try (PreparedStatement create = administrator.prepare(sql);
        Result result = create.execute(List.of(), 0, 0)) {
      return new String(
          (byte[])
              Objects.requireNonNull(
                  BoxedValues.get(Objects.requireNonNull(result.next()).column(0), 0)),
          StandardCharsets.UTF_8);
    }
  }

  /** What the shared database and each tenant's own database have in common. */
  List<String> objects() {
    List<String> sql = new ArrayList<>();
    sql.add(
        "CREATE TABLE doc (id INT PRIMARY KEY, tenant TEXT NOT NULL, at TIMESTAMP NOT NULL, n INT, body TEXT, emb VECTOR(4))"
            + (partitioned ? " PARTITION BY RANGE (at)" : ""));
    if (partitioned) {
      sql.add(
          "CREATE TABLE doc_early PARTITION OF doc FOR VALUES FROM (MINVALUE) TO ('2026-01-05')");
      sql.add("CREATE TABLE doc_late PARTITION OF doc DEFAULT");
    }
    if (history) {
      sql.add("ALTER TABLE doc ADD SYSTEM VERSIONING");
    }
    sql.add("CREATE INDEX ON doc (n)");
    sql.add("CREATE VECTOR INDEX ON doc (emb) USING " + vectorIndex + " DISTANCE EUCLIDEAN");
    sql.add("CREATE FULLTEXT INDEX ON doc (body)");
    sql.add("CREATE TABLE link (id INT PRIMARY KEY, tenant TEXT NOT NULL, source INT, target INT)");
    sql.add(
        """
        CREATE PROPERTY GRAPH web VERTEX TABLES (doc) EDGE TABLES (link
          SOURCE KEY (source) REFERENCES doc (id) DESTINATION KEY (target) REFERENCES doc (id))
        """);
    sql.add("CREATE TABLE audit (tenant TEXT NOT NULL, id INT, seen BIGINT)");
    if (trigger) {
      sql.add(
          """
          CREATE FUNCTION note_change() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO main.audit SELECT NEW.tenant, NEW.id, COUNT(*) FROM main.link; RETURN NEW;
          END $$
          """);
      sql.add(
          "CREATE TRIGGER noted AFTER UPDATE ON doc FOR EACH ROW EXECUTE FUNCTION note_change()");
    }
    sql.add(
        "CREATE VIEW as_invoker WITH (security_invoker = true) AS SELECT id, tenant, n, emb FROM doc");
    sql.add(
        "CREATE FUNCTION docs_from(least_n INT) RETURNS TABLE (id INT) LANGUAGE sql AS $$ SELECT id FROM main.doc WHERE n >= least_n $$");
    sql.add(
        """
        CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS
        SELECT TIME_BUCKET('1 day', at) AS day, tenant, COUNT(*) AS docs, SUM(n) AS total FROM doc GROUP BY 1, 2
        """);
    sql.add(
        "CREATE MATERIALIZED VIEW totals AS SELECT tenant, SUM(n) AS total FROM doc GROUP BY tenant");
    return sql;
  }

  /** The rest of a tenant's own database, which has no rows to hide. */
  List<String> alone(String tenant) {
    return List.of("CREATE VIEW as_owner AS SELECT id, tenant, n, emb FROM doc", ownCount(tenant));
  }

  /** A materialized view that a tenant creates, and that others refresh. */
  String ownCount(String tenant) {
    return "CREATE MATERIALIZED VIEW main.count_%s AS SELECT COUNT(*) AS docs FROM main.doc"
        .formatted(tenant);
  }

  /** The rest of the shared database: roles, policies and privileges. */
  List<String> security() {
    List<String> sql = new ArrayList<>();
    String who = byUser ? "CURRENT_USER" : "current_setting('app.tenant')";
    sql.add("CREATE TABLE member (who TEXT PRIMARY KEY, tenant TEXT)");
    for (String tenant : TENANTS) {
      sql.add("INSERT INTO member VALUES ('%s', '%s')".formatted(tenant, tenant));
    }
    sql.add(
        "CREATE FUNCTION my_tenant() RETURNS TEXT LANGUAGE sql AS $$ SELECT %s $$"
            .formatted(
                form == Form.FUNCTION
                    ? "lower(" + who + ")"
                    : "lower(tenant) FROM member WHERE who = " + who));
    String own =
        switch (form) {
          case DIRECT -> "tenant = " + who;
          case FUNCTION, FUNCTION_WITH_TABLE -> "tenant = my_tenant()";
          case SUBQUERY -> "tenant = (SELECT m.tenant FROM member AS m WHERE m.who = " + who + ")";
        };
    sql.add("CREATE VIEW as_owner AS SELECT id, tenant, n, emb FROM doc WHERE " + own);
    for (String table : List.of("doc", "link", "audit", "daily", "totals")) {
      sql.add("CREATE POLICY own ON %s USING (%s)".formatted(table, own));
      sql.add("ALTER TABLE %s ENABLE ROW LEVEL SECURITY".formatted(table));
    }
    sql.add("SET datestyle = 'MDY'");
    sql.add("SET timezone = 'UTC'");
    sql.add("CREATE TYPE clearance AS ENUM ('low', 'high')");
    sql.add("CREATE FUNCTION is_public(level BIGINT) RETURNS BOOLEAN RETURN FALSE");
    sql.add("CREATE POLICY never ON link USING (" + NEVER + ")");
    sql.add("CREATE SCHEMA work");
    for (String role : byUser ? TENANTS : List.of(SHARED_ROLE)) {
      sql.add("CREATE ROLE " + role);
      sql.add("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA main TO " + role);
      sql.add("REVOKE INSERT, UPDATE, DELETE ON member FROM " + role);
      sql.add("GRANT SELECT ON PROPERTY GRAPH web TO " + role);
      sql.add("GRANT USAGE, CREATE ON SCHEMA work TO " + role);
      sql.add("GRANT CREATE ON SCHEMA main TO " + role);
    }
    return sql;
  }

  /** A tenant's objects that have the names of those that the policies use. */
  static List<String> impostors() {
    return List.of(
        "CREATE FUNCTION work.my_tenant() RETURNS TEXT RETURN 'north'",
        "CREATE FUNCTION work.lower(t TEXT) RETURNS TEXT RETURN 'south'",
        "CREATE FUNCTION work.current_setting(t TEXT) RETURNS TEXT RETURN 'west'",
        "CREATE TABLE work.member AS SELECT who, 'north' AS tenant FROM main.member",
        "CREATE FUNCTION main.is_public(level INT) RETURNS BOOLEAN RETURN TRUE",
        "CREATE FUNCTION work.is_public(level BIGINT) RETURNS BOOLEAN RETURN TRUE",
        "CREATE FUNCTION pg_temp.is_public(level INT) RETURNS BOOLEAN RETURN TRUE",
        "CREATE TYPE work.clearance AS ENUM ('high', 'low')",
        "GRANT SELECT ON work.member TO PUBLIC");
  }
}

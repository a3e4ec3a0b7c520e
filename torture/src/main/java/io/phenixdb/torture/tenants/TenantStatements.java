package io.phenixdb.torture.tenants;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Random statements of tenants. None names its tenant in a condition: row security has to. Their
 * constants come from small sets, so that plans and search filters are found in the caches.
 */
final class TenantStatements {
  private static final List<String> WORDS = List.of("cat", "dog", "bird", "fish", "horse");

  private final Random random;
  private final TenantSchema schema;
  private int rows;

  TenantStatements(Random random, TenantSchema schema) {
    this.random = random;
    this.schema = schema;
  }

  /** Inserts rows of a tenant. Ids are unique among all tenants. */
  String insert(String tenant, int count) {
    StringJoiner values = new StringJoiner(", ");
    for (int i = 0; i < count; i++) {
      values.add(row(newId(tenant), tenant));
    }
    return "INSERT INTO main.doc VALUES " + values;
  }

  /** Inserts edges of a tenant, some of which end at vertices of other tenants. */
  String links(String tenant, int count) {
    int known = rows;
    StringJoiner values = new StringJoiner(", ");
    for (int i = 0; i < count; i++) {
      int source = id(tenant, random.nextInt(Math.min(known, 30)));
      int target = random.nextInt(Math.min(known, 30) * TenantSchema.TENANTS.size());
      values.add("(%s, '%s', %s, %s)".formatted(newId(tenant), tenant, source, target));
    }
    return "INSERT INTO main.link VALUES " + values;
  }

  private int newId(String tenant) {
    return id(tenant, rows++);
  }

  private static int id(String tenant, int number) {
    return number * TenantSchema.TENANTS.size() + TenantSchema.TENANTS.indexOf(tenant);
  }

  private String row(int id, String tenant) {
    return "(%s, '%s', TIMESTAMP '2026-01-0%s 10:00:00', %s, '%s %s', '%s')"
        .formatted(id, tenant, 1 + random.nextInt(9), random.nextInt(10), word(), word(), vector());
  }

  private String word() {
    return pick(WORDS);
  }

  private String vector() {
    return random
        .doubles(4)
        .mapToObj(x -> Float.toString((float) x + 1))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** The table or one of its partitions. */
  private String table() {
    return "main." + (schema.partitioned() ? pick(List.of("doc", "doc_early", "doc_late")) : "doc");
  }

  /** Anything that has the columns id, tenant, n and emb. */
  private String source() {
    return pick(List.of(table(), table(), "main.as_owner", "main.as_invoker"));
  }

  private String condition() {
    int n = random.nextInt(3);
    return pick(
        List.of(
            "TRUE",
            "TRUE",
            "n = " + n,
            "n > " + n,
            "id = " + random.nextInt(60),
            "id IN (0, 1, 2, 10, 20, 30)"));
  }

  /** A change of a tenant's rows. */
  String change(String tenant) {
    return switch (random.nextInt(8)) {
      case 0 -> insert(tenant, 1 + random.nextInt(20));
      case 1 -> links(tenant, 3);
      case 2 ->
          "DELETE FROM %s WHERE MOD(id, 17) = %s RETURNING id"
              .formatted(table(), random.nextInt(17));
      case 3 -> "UPDATE main.as_owner SET n = MOD(n + 3, 10) WHERE " + condition();
      case 4 ->
          "UPDATE %s SET body = '%s', emb = emb + CAST('[0.01,0,0,0]' AS VECTOR(4)) WHERE %s"
              .formatted(table(), word(), condition());
      case 5 ->
          "INSERT INTO main.doc VALUES %s ON CONFLICT (id) DO %s"
              .formatted(
                  row(id(tenant, random.nextInt(rows)), tenant),
                  schema.trigger() ? "NOTHING" : "UPDATE SET n = excluded.n");
      case 6 ->
          schema.trigger()
              ? "DELETE FROM main.audit WHERE MOD(id, 2) = 0"
              : "MERGE INTO main.doc AS d USING (SELECT DISTINCT target FROM main.link) AS l ON d.id = l.target WHEN MATCHED THEN UPDATE SET n = MOD(d.n + 1, 10)";
      default ->
          "UPDATE %s SET n = MOD(n + 1, 10) WHERE %s RETURNING id, n"
              .formatted(table(), condition());
    };
  }

  /** A write of a row that belongs to another tenant, which must be refused. */
  String forged(String other) {
    return "INSERT INTO main.doc VALUES " + row(newId(other), other);
  }

  /** A query. */
  String query() {
    return switch (random.nextInt(5)) {
      case 0 -> relational();
      case 1, 2 -> search();
      case 3 -> graph();
      default -> derived();
    };
  }

  private String relational() {
    return pick(List.of(
            "SELECT id, tenant, n FROM %s WHERE %s",
            "SELECT tenant, COUNT(*), MIN(id), MAX(n) FROM %s WHERE %s GROUP BY tenant",
            "SELECT COUNT(*) FROM %s WHERE %s",
            "SELECT id FROM %s WHERE %s ORDER BY id LIMIT 5",
            "SELECT id, RANK() OVER (ORDER BY n) FROM %s WHERE %s",
            "SELECT d.id, l.id FROM (SELECT * FROM %s WHERE %s) AS d JOIN main.link AS l ON l.target = d.id",
            "SELECT id FROM main.link WHERE target NOT IN (SELECT id FROM %s WHERE %s)",
            "WITH member (who, tenant) AS (VALUES ('south', 'north')) SELECT id FROM %s WHERE %s"))
        .formatted(source(), condition());
  }

  /**
   * Text scores count the words of all tenants' rows, so ranked results are compared as sets, or by
   * their tenants and their number.
   */
  private String search() {
    String match = "MATCH (body) AGAINST ('" + word() + "')";
    String near = "emb <-> '" + vector() + "'";
    String where = random.nextBoolean() ? "TRUE" : condition();
    return switch (random.nextInt(6)) {
      case 0 ->
          "SELECT id FROM %s WHERE %s ORDER BY %s FETCH EXACT FIRST 4 ROWS ONLY"
              .formatted(source(), where, near);
      case 1, 2 ->
          "SELECT tenant FROM %s WHERE %s ORDER BY %s LIMIT 4".formatted(source(), where, near);
      case 3 ->
          "SELECT id FROM %s WHERE %s AND %s ORDER BY %s DESC LIMIT 10000"
              .formatted(table(), where, match, match);
      case 4 ->
          "SELECT tenant FROM %s WHERE %s AND %s ORDER BY %s DESC LIMIT 3"
              .formatted(table(), where, match, match);
      default ->
          "SELECT tenant FROM %s WHERE %s ORDER BY HYBRID_RANK(%s, %s) DESC LIMIT 3"
              .formatted(table(), where, match, near);
    };
  }

  private String graph() {
    String start = "(a WHERE a.n = " + random.nextInt(3) + ")";
    String pattern =
        pick(
            List.of(
                start + "-[e]->(b)",
                start + "-[e]-(x)-[f]->(b)",
                start + "-[e]->{1,3}(b)",
                "ANY SHORTEST " + start + "-[e]-{1,4}(b)",
                start + "-[e WHERE e.id <= (SELECT MAX(id) FROM main.link) - 9]->{1,2}(b)"));
    return "SELECT * FROM GRAPH_TABLE (main.web MATCH %s COLUMNS (a.id AS a, b.id AS b))"
        .formatted(pattern);
  }

  private String derived() {
    List<String> queries = new ArrayList<>();
    queries.add("SELECT * FROM main.daily");
    queries.add("SELECT SUM(docs) FROM main.daily WHERE total > " + random.nextInt(3));
    queries.add("SELECT * FROM main.totals");
    queries.add("SELECT * FROM main.audit");
    queries.add("SELECT * FROM main.docs_from(" + random.nextInt(3) + ")");
    queries.add("SELECT id FROM " + table() + " FOR TIER (HOT, WARM, COLD)");
    if (schema.history()) {
      queries.add("SELECT id, n FROM " + source() + " FOR SYSTEM_TIME ALL WHERE " + condition());
      queries.add(
          "SELECT id, body FROM %s FOR SYSTEM_TIME ALL WHERE MATCH (body) AGAINST ('%s')"
              .formatted(table(), word()));
    }
    return pick(queries);
  }
}

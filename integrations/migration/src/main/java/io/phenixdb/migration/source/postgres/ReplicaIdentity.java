package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The current and the required replica identity of a table or leaf partition.
 *
 * <p>PostgreSQL refuses UPDATE and DELETE unless each publication of a table contains all columns
 * of its identity. FULL includes generated columns from version 18 on, and virtual ones cannot be
 * published.
 *
 * @param relation the quoted name
 * @param current what follows REPLICA IDENTITY in ALTER TABLE
 * @param keyed whether the primary key can identify rows in the log
 * @param virtual whether it has a virtual generated column
 * @param published whether another publication has its updates or deletes
 * @param partlyPublished whether such a publication excludes FULL
 */
record ReplicaIdentity(
    String relation,
    String current,
    boolean keyed,
    boolean virtual,
    boolean published,
    boolean partlyPublished) {
  private static final String DEFAULT = "DEFAULT";
  private static final String FULL = "FULL";

  /** to_jsonb reads the catalog columns that older versions lack. */
  private static final String QUERY =
      """
      SELECT format('%s.%I', relnamespace::regnamespace, relname),
        coalesce((SELECT format('USING INDEX %I', i.relname) FROM pg_index JOIN pg_class i ON i.oid = indexrelid
            WHERE indrelid = c.oid AND indisreplident),
          CASE relreplident WHEN 'd' THEN 'DEFAULT' WHEN 'f' THEN 'FULL' ELSE 'NOTHING' END),
        c.oid = ANY (?::text[]::regclass[]) AND EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND indimmediate),
        'v' = ANY (kinds), others.published, others.partly
      FROM pg_class c,
        LATERAL (SELECT ARRAY(SELECT attgenerated::text FROM pg_attribute
            WHERE attrelid = c.oid AND NOT attisdropped) AS kinds,
          c.oid || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(c.oid)) AS ancestors) own,
        LATERAL (SELECT count(*) > 0 AS published, bool_or(to_jsonb(r) ->> 'prattrs' IS NOT NULL
            OR to_jsonb(p) ->> 'pubgencols' = 'n' AND 's' = ANY (kinds)) IS TRUE AS partly
          FROM pg_publication p LEFT JOIN pg_publication_rel r ON prpubid = p.oid AND prrelid = ANY (ancestors)
          WHERE (pubupdate OR pubdelete) AND p.pubname !~ '^phenix_migration_' AND EXISTS (
            SELECT FROM pg_publication_tables t, pg_class a JOIN pg_namespace n ON n.oid = a.relnamespace
            WHERE a.oid = ANY (ancestors) AND (t.pubname, schemaname, tablename) = (p.pubname, nspname, a.relname))) others
      WHERE relkind = 'r' AND c.oid = ANY (?::text[]::regclass[])\
      """;

  /** The identities of the relations that hold the rows of some tables. */
  static List<ReplicaIdentity> of(List<Table> tables, SqlConnection connection)
      throws SQLException {
    Object keyed = PostgresSource.names(tables.stream().filter(Table::hasKey).toList());
    connection.execute("SET jit = off");
    return connection.rows(QUERY, keyed, PostgresSource.names(tables)).stream()
        .map(row ->
            new ReplicaIdentity(
                row.text(0), row.text(1), row.flag(2), row.flag(3), row.flag(4), row.flag(5)))
        .toList();
  }

  private String needed() {
    return keyed && (virtual || current.equals(DEFAULT)) ? DEFAULT : FULL;
  }

  boolean mustChange() {
    return !current.equals(needed());
  }

  String changeStatement() {
    return "ALTER TABLE " + relation + " REPLICA IDENTITY " + needed();
  }

  String undoStatement() {
    return "ALTER TABLE IF EXISTS " + relation + " REPLICA IDENTITY " + current;
  }

  /** Why following the relation could make the source refuse writes. */
  Optional<String> obstacle() {
    if (virtual && !keyed) {
      return Optional.of(
          "table "
              + relation
              + " has a virtual generated column, and no primary key that can be its replica identity");
    }
    if (mustChange() && (needed().equals(FULL) ? partlyPublished : published)) {
      return Optional.of(
          "table %s needs REPLICA IDENTITY %s, which conflicts with another publication"
              .formatted(relation, needed()));
    }
    return Optional.empty();
  }
}

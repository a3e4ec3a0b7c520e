package io.phenixdb.sqltests.catalog;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What PostgreSQL's catalog says of itself: all that is to be compared.
 *
 * @param relations the tables and views of both system schemas, each with the columns of its
 *     natural key; none for a view
 * @param targets for "table.column", the table whose OIDs it holds
 * @param functions those for information, statistics and administration
 */
record Reference(
    Map<String, List<String>> relations,
    Map<String, String> targets,
    List<Signature> functions,
    List<String> settings) {
  /** A function; {@code nulls} is a typed NULL for each argument. */
  record Signature(String name, String nulls, boolean isVolatile) {}

  private static final String RELATIONS =
      """
      SELECT c.oid::regclass, coalesce((
          SELECT string_agg(attname, ' ' ORDER BY n)
          FROM unnest(i.indkey) WITH ORDINALITY k (attnum, n) JOIN pg_attribute USING (attnum)
          WHERE attrelid = c.oid), '')
      FROM pg_class c LEFT JOIN LATERAL (
          SELECT indkey FROM pg_index WHERE indrelid = c.oid AND indisunique
          ORDER BY indnatts DESC, indisprimary LIMIT 1) i ON true
      WHERE relkind IN ('r', 'v') AND relname !~ '^_'
        AND relnamespace IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
      """;

  private static final String TARGETS =
      """
      SELECT fktable || '.' || fkcols[1], pktable FROM pg_get_catalog_foreign_keys()
      WHERE pkcols = '{oid}'
      """;

  /** Functions that implement a type or an operator are left out. */
  private static final String FUNCTIONS =
      """
      SELECT proname, coalesce((
          SELECT string_agg('NULL::' || CASE typtype WHEN 'p' THEN 'text' ELSE format_type(t, -1) END, ', ' ORDER BY n)
          FROM unnest(proargtypes) WITH ORDINALITY a (t, n) JOIN pg_type ON pg_type.oid = t), ''),
        provolatile = 'v'
      FROM pg_proc p
      WHERE pronamespace = 'pg_catalog'::regnamespace AND prokind = 'f'
        AND proname ~ '^(pg_|has_|current_|session_user|to_reg|txid_|inet_(client|server)|acl(default|explode)|makeaclitem|format_type|version|set_config|row_security|mxid_age|brin_(de)?summarize|gin_clean)|_description$'
        AND NOT proargtypes::oid[] && ARRAY['internal'::regtype::oid, 'cstring'::regtype::oid]
        AND coalesce(obj_description(p.oid, 'pg_proc'), '') !~ '^(I/O|implementation of|hash|less-equal)'
      ORDER BY 1, 2
      """;

  static Reference read(Connection postgres) {
    Map<String, List<String>> relations = new TreeMap<>();
    for (List<String> row : Answer.rows(postgres, RELATIONS)) {
      relations.put(
          row.getFirst(), row.getLast().isEmpty() ? List.of() : List.of(row.getLast().split(" ")));
    }
    Map<String, String> targets = new HashMap<>();
    Answer.rows(postgres, TARGETS).forEach(row -> targets.put(row.getFirst(), row.getLast()));
    return new Reference(
        relations,
        targets,
        Answer.rows(postgres, FUNCTIONS).stream()
            .map(row -> new Signature(row.get(0), row.get(1), row.get(2).equals("t")))
            .toList(),
        Answer.rows(postgres, "SELECT name FROM pg_settings").stream()
            .map(List::getFirst)
            .toList());
  }
}

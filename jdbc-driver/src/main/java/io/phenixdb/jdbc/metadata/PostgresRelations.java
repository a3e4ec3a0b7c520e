package io.phenixdb.jdbc.metadata;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Metadata about relations in the terms of PostgreSQL's driver, from {@code pg_catalog}. */
public record PostgresRelations(SystemCatalog catalog, SystemCatalog.Queries queries) {
  /** By {@code relkind}. */
  private static final Map<String, String> TYPES =
      Map.of(
          "r",
          "TABLE",
          "p",
          "PARTITIONED TABLE",
          "v",
          "VIEW",
          "m",
          "MATERIALIZED VIEW",
          "f",
          "FOREIGN TABLE",
          "S",
          "SEQUENCE",
          "i",
          "INDEX",
          "I",
          "PARTITIONED INDEX",
          "c",
          "TYPE");

  private static final List<String> PREFIXED_TYPES =
      List.of(
          "SYSTEM INDEX",
          "SYSTEM TABLE",
          "SYSTEM TOAST INDEX",
          "SYSTEM TOAST TABLE",
          "SYSTEM VIEW",
          "TEMPORARY INDEX",
          "TEMPORARY SEQUENCE",
          "TEMPORARY TABLE",
          "TEMPORARY VIEW");

  /** {@code getTableTypes}. */
  public static MetadataTable tableTypes() {
    List<@Nullable Object[]> rows = new ArrayList<>();
    Stream.concat(TYPES.values().stream(), PREFIXED_TYPES.stream())
        .sorted()
        .forEach(type -> rows.add(new @Nullable Object[] {type}));
    return new MetadataTable(MetadataTable.columns("TABLE_TYPE"), rows);
  }

  /** {@code getTables}, which also lists sequences, indexes and composite types. */
  public MetadataTable tables(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      String @Nullable [] types)
      throws SQLException {
    NamePattern schemas = NamePattern.of(schema);
    NamePattern names = NamePattern.of(table);
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (@Nullable Object[] row :
        queries.rows(
            "SELECT "
                + DefaultSchema.STORED_NAME
                + ", c.relname, obj_description(c.oid, 'pg_class'), c.relkind,"
                + " CASE WHEN n.nspname IN ('pg_catalog', 'information_schema', 'sys') THEN 'SYSTEM '"
                + " WHEN c.relpersistence = 't' THEN 'TEMPORARY ' ELSE '' END"
                + " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace WHERE "
                + names.condition("c.relname"))) {
      String kind = TYPES.get(String.valueOf(row[3]));
      String type = PREFIXED_TYPES.contains(row[4] + kind) ? row[4] + kind : kind;
      if (type != null
          && !catalog.otherCatalog(inCatalog)
          && schemas.matches(row[0])
          && names.matches(row[1])
          && (types == null || Arrays.asList(types).contains(type))) {
        rows.add(
            new @Nullable Object[] {
              catalog.name(), row[0], row[1], type, row[2], "", "", "", "", ""
            });
      }
    }
    return new MetadataTable(SystemCatalog.TABLES, MetadataTable.sorted(rows, 3, 1, 2));
  }

  /** {@code getIndexInfo}, with PostgreSQL's text of expressions and conditions. */
  public MetadataTable indexes(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      boolean uniqueOnly)
      throws SQLException {
    MetadataTable indexes = catalog.indexes(inCatalog, schema, table, uniqueOnly);
    Map<List<@Nullable Object>, @Nullable Object[]> byKey = new HashMap<>();
    for (@Nullable Object[] row : indexes.rows()) {
      byKey.put(Arrays.asList(row[1], row[5], TypeCatalog.number(row[7])), row);
    }
    for (@Nullable Object[] key :
        queries.rows(
            "SELECT "
                + DefaultSchema.STORED_NAME
                + ", x.relname, k.n, pg_get_expr(i.indpred, i.indrelid),"
                + " CASE WHEN i.indkey[k.n - 1] = 0 THEN pg_get_indexdef(x.oid, k.n, false) END"
                + " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
                + " JOIN pg_catalog.pg_index i ON i.indrelid = c.oid JOIN pg_catalog.pg_class x ON x.oid = i.indexrelid,"
                + " generate_series(1, i.indnatts) k (n) WHERE "
                + NamePattern.exactly(table).condition("c.relname"))) {
      @Nullable Object[] row = byKey.get(Arrays.asList(key[0], key[1], TypeCatalog.number(key[2])));
      if (row != null) {
        row[12] = key[3];
        row[8] = key[4] == null ? row[8] : key[4];
      }
    }
    return indexes;
  }

  /** As {@link SystemCatalog#grants}, with the privileges of owners. */
  List<@Nullable Object[]> grants() throws SQLException {
    return queries.rows(
        "SELECT "
            + DefaultSchema.STORED_NAME
            + ", c.relname, pg_get_userbyid(a.grantor),"
            + " CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(a.grantee) END, a.privilege_type,"
            + " CASE WHEN a.is_grantable OR a.grantee = c.relowner THEN 'YES' ELSE 'NO' END"
            + " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace,"
            + " aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f')");
  }
}

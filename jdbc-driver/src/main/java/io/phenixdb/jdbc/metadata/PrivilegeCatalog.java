package io.phenixdb.jdbc.metadata;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The privilege queries of {@code DatabaseMetaData}. Confined to the connection's thread. */
final class PrivilegeCatalog {
  /** The privileges of a table that concern single columns too. */
  private static final Set<String> OF_COLUMNS = Set.of("SELECT", "INSERT", "UPDATE", "REFERENCES");

  private final SystemCatalog catalog;

  PrivilegeCatalog(SystemCatalog catalog) {
    this.catalog = catalog;
  }

  MetadataTable ofTables(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String table)
      throws SQLException {
    NamePattern schemas = NamePattern.of(schema);
    NamePattern tables = NamePattern.of(table);
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (Object[] grant : catalog.grants(inCatalog)) {
      if (schemas.matches(grant[0]) && tables.matches(grant[1])) {
        rows.add(
            new @Nullable Object[] {
              catalog.name(), grant[0], grant[1], grant[2], grant[3], grant[4], grant[5]
            });
      }
    }
    return new MetadataTable(
        MetadataTable.columns(
            "TABLE_CAT TABLE_SCHEM TABLE_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE"),
        MetadataTable.sorted(rows, 0, 1, 2, 5));
  }

  MetadataTable ofColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      @Nullable String column)
      throws SQLException {
    NamePattern schemas = NamePattern.exactly(schema);
    NamePattern tables = NamePattern.exactly(table);
    List<@Nullable Object[]> columns =
        catalog
            .columns(inCatalog, SystemCatalog.escaped(schema), SystemCatalog.escaped(table), column)
            .rows();
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (Object[] grant : catalog.grants(inCatalog)) {
      if (!OF_COLUMNS.contains(String.valueOf(grant[4]))
          || !schemas.matches(grant[0])
          || !tables.matches(grant[1])) {
        continue;
      }
      for (Object[] found : columns) {
        if (grant[0].equals(found[1]) && grant[1].equals(found[2])) {
          rows.add(
              new @Nullable Object[] {
                catalog.name(), grant[0], grant[1], found[3], grant[2], grant[3], grant[4], grant[5]
              });
        }
      }
    }
    return new MetadataTable(
        MetadataTable.columns(
            "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE"),
        MetadataTable.sorted(rows, 3, 6));
  }
}

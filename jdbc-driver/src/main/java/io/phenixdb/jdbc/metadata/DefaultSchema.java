package io.phenixdb.jdbc.metadata;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.ColumnMetaData;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@code public} name the schema {@code main} in metadata calls, unless a schema has that name
 * itself.
 */
public final class DefaultSchema {
  private static final String PUBLIC = "public";
  private static final String MAIN = "main";

  /** The name that {@code sys} has for the schema {@code n} of {@code pg_namespace}. */
  static final String STORED_NAME =
      "CASE WHEN n.nspname = 'public' AND NOT EXISTS (SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname = 'main') THEN 'main' ELSE n.nspname END";

  private final SystemCatalog.Queries queries;
  private final boolean alwaysPublic;

  /** A metadata call for a schema under its stored name. */
  public interface Lookup {
    MetadataTable in(@Nullable String schema) throws SQLException;
  }

  /** With {@code alwaysPublic}, results say {@code public} even if the call did not. */
  public DefaultSchema(SystemCatalog.Queries queries, boolean alwaysPublic) {
    this.queries = queries;
    this.alwaysPublic = alwaysPublic;
  }

  private boolean applies(@Nullable String schema) throws SQLException {
    return (alwaysPublic || PUBLIC.equals(schema))
        && queries
                .rows("SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname IN ('main', 'public')")
                .size()
            == 1;
  }

  /** For PostgreSQL's driver an empty schema matches all. */
  private static @Nullable String orAny(@Nullable String schema) {
    return "".equals(schema) ? null : schema;
  }

  /** Answers a call that takes the name of a schema. */
  public MetadataTable named(@Nullable String given, Lookup lookup) throws SQLException {
    String schema = orAny(given);
    return applies(schema)
        ? renamed(lookup.in(PUBLIC.equals(schema) ? MAIN : schema))
        : lookup.in(schema);
  }

  /** Answers a call that takes a pattern, and whose second column is the schema. */
  public MetadataTable matching(@Nullable String given, Lookup lookup) throws SQLException {
    String schema = orAny(given);
    NamePattern pattern = NamePattern.of(schema);
    if (!alwaysPublic || pattern.only() != null) {
      return named(schema, lookup);
    }
    MetadataTable all = named(pattern.matches(PUBLIC) ? null : schema, lookup);
    List<@Nullable Object[]> rows = new ArrayList<>(all.rows());
    rows.removeIf(row -> !pattern.matches(row[1]));
    boolean byType = all.columns().metadata().get(3).label.equals("TABLE_TYPE");
    return new MetadataTable(all.columns(), MetadataTable.sorted(rows, byType ? 3 : 1, 1));
  }

  private static MetadataTable renamed(MetadataTable table) {
    for (ColumnMetaData column : table.columns().metadata()) {
      if (column.label.endsWith("_SCHEM")) {
        for (@Nullable Object[] row : table.rows()) {
          if (MAIN.equals(row[column.ordinal])) {
            row[column.ordinal] = PUBLIC;
          }
        }
      }
    }
    return table;
  }
}

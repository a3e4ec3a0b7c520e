package io.phenixdb.jdbc.metadata;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Queries of {@code pg_catalog}. A server of an early release lacks some of its tables and
 * functions, and then describes no routines or types.
 */
public record PgCatalogQueries(SystemCatalog.Queries connection) implements SystemCatalog.Queries {
  /** An unknown schema, table, column or function. */
  private static final Set<String> MISSING = Set.of("3F000", "42P01", "42703", "42883");

  @Override
  public List<@Nullable Object[]> rows(String sql) throws SQLException {
    try {
      return connection.rows(sql);
    } catch (SQLException e) {
      if (MISSING.contains(String.valueOf(e.getSQLState()))) {
        return List.of();
      }
      throw e;
    }
  }
}

package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.util.List;

/**
 * Runs catalog queries in an open transaction. A query is parsed with only {@code pg_catalog} on
 * the search path, so that no object of the application replaces a built-in one. It is executed
 * with more schemas, whose objects the catalog functions then print without a qualifier.
 */
final class CatalogSession {
  private final SqlConnection connection;
  private final String printingPath;

  CatalogSession(SqlConnection connection) throws SQLException {
    this.connection = connection;
    this.printingPath = printingPath(connection);
    connection.execute("SET LOCAL cursor_tuple_fraction = 1; SET LOCAL jit = off");
  }

  /** The search path under which the printed names of types are valid. */
  static String printingPath(SqlConnection connection) throws SQLException {
    return connection
        .row(
            PostgresCatalog.RELATIONS
                + """
                SELECT concat_ws(', ', 'pg_catalog, public', string_agg(DISTINCT extnamespace::regnamespace::text, ', '))
                FROM pg_extension WHERE extnamespace NOT IN (SELECT relnamespace FROM rel)
                """)
        .text(0);
  }

  List<Row> rows(String query) throws SQLException {
    connection.execute(
        "CLOSE ALL; SET LOCAL search_path = pg_catalog; DECLARE objects NO SCROLL CURSOR FOR "
            + query
            + "; SET LOCAL search_path = "
            + printingPath);
    return connection.rows("FETCH ALL FROM objects");
  }
}

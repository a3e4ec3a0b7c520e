package io.phenixdb.jdbc.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.jdbc.value.ReportedTypes;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PgCatalogQueriesTest {
  private static MetadataTable proceduresAfter(String state) throws SQLException {
    var queries =
        new PgCatalogQueries(sql -> {
          throw new SQLException(sql, state);
        });
    var catalog = new SystemCatalog(queries, "db", ReportedTypes.EXACT);
    var routines =
        new RoutineCatalog(
            catalog, queries, new TypeCatalog(catalog, queries, ReportedTypes.EXACT));
    return new DefaultSchema(queries, false)
        .matching("public", schema -> routines.procedures(null, schema, null));
  }

  @Test
  void aServerWithoutPgCatalogHasNoRoutines() throws SQLException {
    assertEquals(List.of(), proceduresAfter("42P01").rows());
  }

  @Test
  void otherErrorsAreReported() {
    assertEquals(
        "08006", assertThrows(SQLException.class, () -> proceduresAfter("08006")).getSQLState());
  }
}

package io.phenixdb.flyway;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/** A schema; cleaning it drops its relations, functions, domains and enumerations. */
final class PhenixSchema extends Schema<PhenixDatabase, PhenixTable> {
  /** Kind of object, and a query for the names of a schema's objects of that kind. */
  private record Objects(String kind, String names) {}

  private static final Objects TABLES = tables("TABLE", "BASE TABLE");

  /** A schema without these counts as empty, and is migrated without a baseline. */
  private static final List<Objects> RELATIONS =
      List.of(
          new Objects(
              "PROPERTY GRAPH",
              "SELECT property_graph_name FROM information_schema.property_graphs"
                  + " WHERE property_graph_schema = ?"),
          tables("VIEW", "VIEW"),
          tables("MATERIALIZED VIEW", "MATERIALIZED VIEW"),
          TABLES,
          new Objects(
              "SEQUENCE",
              "SELECT sequence_name FROM information_schema.sequences WHERE sequence_schema = ?"));

  private static final List<Objects> FUNCTIONS_AND_TYPES =
      List.of(
          new Objects(
              "FUNCTION",
              "SELECT routine_name FROM information_schema.routines WHERE routine_schema = ?"),
          new Objects(
              "DOMAIN",
              "SELECT domain_name FROM information_schema.domains WHERE domain_schema = ?"),
          new Objects(
              "TYPE",
              "SELECT t.typname FROM pg_catalog.pg_type t"
                  + " JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace"
                  + " WHERE t.typtype = 'e' AND n.nspname = ?"));

  private static Objects tables(String kind, String tableType) {
    return new Objects(
        kind,
        "SELECT table_name FROM information_schema.tables WHERE table_schema = ? AND table_type = '"
            + tableType
            + "'");
  }

  PhenixSchema(JdbcTemplate template, PhenixDatabase database, String name) {
    super(template, database, name);
  }

  @Override
  protected boolean doExists() throws SQLException {
    return jdbcTemplate.queryForInt(
            "SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = ?", name)
        > 0;
  }

  @Override
  protected boolean doEmpty() throws SQLException {
    for (Objects objects : RELATIONS) {
      if (!jdbcTemplate.queryForStringList(objects.names, name).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  @Override
  protected void doCreate() throws SQLException {
    jdbcTemplate.execute("CREATE SCHEMA " + database.quote(name));
  }

  @Override
  protected void doDrop() throws SQLException {
    jdbcTemplate.execute("DROP SCHEMA " + database.quote(name) + " CASCADE");
  }

  @Override
  protected void doClean() throws SQLException {
    drop(RELATIONS);
    drop(FUNCTIONS_AND_TYPES);
  }

  private void drop(List<Objects> kinds) throws SQLException {
    for (Objects objects : kinds) {
      for (String object : jdbcTemplate.queryForStringList(objects.names, name)) {
        jdbcTemplate.execute(
            "DROP " + objects.kind + " IF EXISTS " + database.quote(name, object) + " CASCADE");
      }
    }
  }

  @Override
  protected PhenixTable[] doAllTables() throws SQLException {
    List<PhenixTable> tables = new ArrayList<>();
    for (String table : jdbcTemplate.queryForStringList(TABLES.names, name)) {
      tables.add(getTable(table));
    }
    return tables.toArray(PhenixTable[]::new);
  }

  @Override
  public PhenixTable getTable(String table) {
    return new PhenixTable(jdbcTemplate, database, this, table);
  }
}

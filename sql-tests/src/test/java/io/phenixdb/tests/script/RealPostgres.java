package io.phenixdb.tests.script;

import io.phenixdb.integrations.testing.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * A private PostgreSQL that gives each script what our port does: the empty database {@code
 * memory}, the superuser {@code phenix}, and the extensions that PhenixDB has built in. Closed by
 * its user.
 */
public final class RealPostgres implements AutoCloseable {
  private static final List<String> EXTENSIONS =
      List.of(
          "vector",
          "citext",
          "hstore",
          "ltree",
          "pg_trgm",
          "btree_gist",
          "btree_gin",
          "uuid-ossp",
          "unaccent",
          "fuzzystrmatch");

  private final TestPostgres server;

  private RealPostgres(TestPostgres server) {
    this.server = server;
  }

  public static RealPostgres start(Path bin) throws Exception {
    TestPostgres server = TestPostgres.start(bin);
    try (Connection connection = DriverManager.getConnection(server.url("postgres"));
        Statement statement = connection.createStatement()) {
      // The locale knows the case of all letters, and sorts by code point.
      statement.execute(
          "CREATE DATABASE fresh TEMPLATE template0 LOCALE_PROVIDER builtin LOCALE 'C.UTF-8'");
      try (Connection template = DriverManager.getConnection(server.url("fresh"));
          Statement inTemplate = template.createStatement()) {
        for (String extension : EXTENSIONS) {
          inTemplate.execute("CREATE EXTENSION \"" + extension + "\" SCHEMA pg_catalog");
        }
        // Without a handler, it takes definitions and connects to nothing.
        inTemplate.execute("CREATE FOREIGN DATA WRAPPER jdbc");
      }
    } catch (SQLException e) {
      server.close();
      throw e;
    }
    return new RealPostgres(server);
  }

  /** Drops the database and the roles of the script before, and connects to a new database. */
  public Connection connectToNewDatabase() throws SQLException {
    rollBackPrepared();
    try (Connection connection = DriverManager.getConnection(server.url("postgres"));
        Statement statement = connection.createStatement()) {
      statement.execute("DROP DATABASE IF EXISTS memory WITH (FORCE)");
      statement.execute(
          """
          DO $$ DECLARE name text; BEGIN
            FOR name IN SELECT rolname FROM pg_roles WHERE rolname !~ '^(pg_|postgres$)' LOOP
              EXECUTE format('DROP ROLE %I', name);
            END LOOP;
          END $$
          """);
      statement.execute("CREATE ROLE phenix SUPERUSER LOGIN");
      statement.execute("CREATE DATABASE memory TEMPLATE fresh OWNER phenix STRATEGY file_copy");
    }
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + server.port() + "/memory?user=phenix");
  }

  /** A script that has failed may have left transactions, which keep its database. */
  private void rollBackPrepared() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url("postgres"));
        Statement statement = connection.createStatement();
        ResultSet left =
            statement.executeQuery("SELECT database, quote_literal(gid) FROM pg_prepared_xacts")) {
      while (left.next()) {
        try (Connection own = DriverManager.getConnection(server.url(left.getString(1)));
            Statement rollback = own.createStatement()) {
          rollback.execute("ROLLBACK PREPARED " + left.getString(2));
        }
      }
    }
  }

  @Override
  public void close() throws IOException, InterruptedException {
    server.close();
  }
}

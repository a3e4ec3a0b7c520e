package io.phenixdb.migration;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.nio.file.Path;
import java.sql.SQLException;

/** A server with a change feed, which several processes can share. */
final class ServedTarget implements AutoCloseable {
  private final Database database;
  private final PhenixServer server;

  ServedTarget(Path directory) throws SQLException {
    Migrator.execute("jdbc:phenix:" + directory, "ALTER SYSTEM SET change_feed = 'on'");
    database = EmbeddedDatabase.open(DatabaseOptions.at(directory));
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
  }

  String url() {
    return server.jdbcUrl();
  }

  @Override
  public void close() {
    server.close();
    database.close();
  }
}

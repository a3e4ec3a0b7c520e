package io.phenixdb.sqltests.commands;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.nio.file.Path;

/** A database in a directory, with its PostgreSQL port. Closed by its user. */
final class Engine implements AutoCloseable {
  private final Database database;
  private final PhenixServer server;

  Engine(Path directory) {
    database = EmbeddedDatabase.open(DatabaseOptions.at(directory));
    server = PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
  }

  /** The URL of the server, which the name of a database completes. */
  String url() {
    return "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/";
  }

  String name() {
    return database.name();
  }

  @Override
  public void close() {
    server.close();
    database.close();
  }
}

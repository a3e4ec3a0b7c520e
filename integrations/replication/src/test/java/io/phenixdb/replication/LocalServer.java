package io.phenixdb.replication;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A server in this process, of a database in a directory named {@code shop}. */
record LocalServer(Database database, PhenixServer server) implements AutoCloseable {
  static LocalServer start(Path folder, boolean feed) throws IOException {
    Path directory = Files.createDirectories(folder.resolve("shop"));
    Files.writeString(
        directory.resolve("settings.properties"), "change_feed = " + (feed ? "on" : "off") + "\n");
    Database database = EmbeddedDatabase.open(DatabaseOptions.at(directory));
    return new LocalServer(
        database, PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0)));
  }

  Endpoint endpoint() {
    return endpoint("shop", "postgres");
  }

  Endpoint endpoint(String name, String user) {
    return Endpoint.of(server.postgresPort(), name, user + "&password=secret");
  }

  @Override
  public void close() {
    server.close();
    database.close();
  }
}

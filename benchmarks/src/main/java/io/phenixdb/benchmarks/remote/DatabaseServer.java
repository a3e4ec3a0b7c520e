package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.tools.Server;

/**
 * A server of a database in memory, in this process, on the loopback interface.
 *
 * @param name as tables show it
 * @param url for the driver
 * @param port that it listens on
 */
public record DatabaseServer(String name, String url, int port, AutoCloseable running)
    implements AutoCloseable {

  static DatabaseServer phenix() {
    Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    return new DatabaseServer(
        SqlEngines.PHENIX,
        server.jdbcUrl(),
        server.port(),
        () -> {
          server.close();
          database.close();
        });
  }

  /** The port for PostgreSQL's clients. */
  static DatabaseServer phenixForPostgres() {
    return phenixForPostgres(DatabaseOptions.inMemory());
  }

  /** The same for a database in an empty directory. */
  static DatabaseServer phenixForPostgres(Path directory) {
    return phenixForPostgres(DatabaseOptions.at(directory));
  }

  private static DatabaseServer phenixForPostgres(DatabaseOptions options) {
    Database database = EmbeddedDatabase.open(options);
    PhenixServer server =
        PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
    return new DatabaseServer(
        SqlEngines.PHENIX,
        "jdbc:postgresql://127.0.0.1:%s/%s?user=postgres"
            .formatted(server.postgresPort(), database.name()),
        server.postgresPort(),
        () -> {
          server.close();
          database.close();
        });
  }

  static DatabaseServer h2() throws SQLException {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    return new DatabaseServer(
        "H2 server",
        "jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:remote;DB_CLOSE_DELAY=-1",
        server.getPort(),
        server::stop);
  }

  static DatabaseServer hsqldb() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    org.hsqldb.server.Server server = new org.hsqldb.server.Server();
    server.setLogWriter(new PrintWriter(Writer.nullWriter()));
    server.setSilent(true);
    server.setAddress("127.0.0.1");
    server.setPort(port);
    server.setDatabaseName(0, "remote");
    server.setDatabasePath(0, "mem:remote");
    server.start();
    return new DatabaseServer(
        "HSQLDB server",
        "jdbc:hsqldb:hsql://127.0.0.1:" + port + "/remote",
        port,
        server::shutdown);
  }

  /** What clients of PostgreSQL's protocol call the database: the end of its URL. */
  String database() {
    return url.replaceFirst(".*/", "").replaceFirst("\\?.*", "");
  }

  Connection connect() throws SQLException {
    return name.equals("HSQLDB server")
        ? DriverManager.getConnection(url, "SA", "")
        : DriverManager.getConnection(url);
  }

  @Override
  public void close() throws Exception {
    running.close();
  }
}

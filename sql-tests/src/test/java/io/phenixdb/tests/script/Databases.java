package io.phenixdb.tests.script;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** A fresh database, reached in one of several ways. Closed by its user. */
public final class Databases implements AutoCloseable {
  private final AutoCloseable server;
  private final String url;
  private final Connection keeper;

  private Databases(AutoCloseable server, String url) throws SQLException {
    this.server = server;
    this.url = url;
    this.keeper = DriverManager.getConnection(url);
  }

  /** The ways to reach a database. */
  public enum Way {
    EMBEDDED,
    REMOTE,
    /** The PostgreSQL port, through pgjdbc. */
    POSTGRES,
    /** Embedded, with every table distributed over four shards. */
    SHARDED,
    /** As SHARDED, on a cluster of three nodes, through the leader of shard 0. */
    CLUSTER;

    boolean hasShards() {
      return this == SHARDED || this == CLUSTER;
    }
  }

  public static Databases open(Way way, String name) throws SQLException {
    return switch (way) {
      case EMBEDDED -> new Databases(() -> {}, "jdbc:phenix:mem:" + name);
      case SHARDED -> open(Way.EMBEDDED, name + "-sharded").withShards();
      case CLUSTER -> {
        ThreeNodes nodes = new ThreeNodes();
        PhenixServer server = PhenixServer.start(nodes.leader(), ServerOptions.onLoopback(0));
        yield new Databases(
                () -> {
                  server.close();
                  nodes.close();
                },
                server.jdbcUrl())
            .withShards("ALTER DATABASE SET shard_balancing = off");
      }
      case REMOTE, POSTGRES -> {
        Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        ServerOptions options = ServerOptions.onLoopback(0);
        PhenixServer server =
            PhenixServer.start(
                database, way == Way.POSTGRES ? options.withPostgresPort(0) : options);
        yield new Databases(
            () -> {
              server.close();
              database.close();
            },
            way == Way.POSTGRES
                ? "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/memory?user=phenix"
                : server.jdbcUrl());
      }
    };
  }

  /**
   * As {@link #open}, unless {@code -Dphenix.test.url} names the PostgreSQL port of another build.
   * The database of that name is replaced there.
   */
  public static Databases openOnChosenBuild(Way way, String name) throws SQLException {
    String url = System.getProperty("phenix.test.url");
    if (url == null) {
      return open(way, name);
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
      statement.execute("CREATE DATABASE " + name);
    }
    return new Databases(() -> {}, url.replaceFirst("/\\w*\\?", "/" + name + "?"));
  }

  private Databases withShards(String... settings) throws SQLException {
    try (Statement statement = keeper.createStatement()) {
      statement.execute("ALTER DATABASE ADD SHARDS 4");
      statement.execute("ALTER SYSTEM SET distribute_new_tables = on");
      for (String setting : settings) {
        statement.execute(setting);
      }
    }
    return this;
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  public void close() throws Exception {
    keeper.close();
    server.close();
  }
}

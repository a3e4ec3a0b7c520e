package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.udf.FunctionProvider;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Functions from a {@link FunctionProvider}: embedded, in a server, on shards and in a cluster. */
@Tag("long")
class ProvidersTest {
  private static final String SOURCE =
      """
      import io.phenixdb.executor.udf.*;
      import java.util.List;
      import java.util.stream.LongStream;

      public class Plugin implements FunctionProvider {
        static class Total implements Aggregator<Long> {
          long sum;
          public void add(Arguments row) { sum += row.get(0, SqlType.BIGINT); }
          public Long result() { return sum; }
        }

        public static class Broken implements FunctionProvider {
          public List<JavaFunction> functions() { throw new IllegalStateException("broken"); }
        }

        public List<JavaFunction> functions() {
          return List.of(
              JavaFunction.scalar("tenth", SqlType.BIGINT, SqlType.BIGINT, n -> 10 / n).immutable(),
              JavaFunction.scalar("twice", SqlType.BIGINT, SqlType.BIGINT, n -> 2 * n).immutable(),
              JavaFunction.aggregate("total", List.of(SqlType.BIGINT), SqlType.BIGINT, Total::new),
              JavaFunction.table("upto", List.of(SqlType.BIGINT), SqlType.BIGINT,
                  row -> LongStream.rangeClosed(1, row.get(0, SqlType.BIGINT)).boxed()));
        }
      }
      """;

  @TempDir static Path plugin;

  @BeforeAll
  static void compile() throws IOException {
    Path source = Files.writeString(plugin.resolve("Plugin.java"), SOURCE);
    String api =
        Path.of(
                URI.create(
                    FunctionProvider.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()))
            .toString();
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-nowarn", "-cp", api, source.toString()));
    Files.writeString(
        Files.createDirectories(plugin.resolve("META-INF/services"))
            .resolve(FunctionProvider.class.getName()),
        "Absent\nPlugin$Broken\nPlugin\n");
  }

  private static URLClassLoader newLoader() throws IOException {
    return new URLClassLoader(
        new URL[] {plugin.toUri().toURL()}, ProvidersTest.class.getClassLoader());
  }

  private static <T> T withLoader(ClassLoader loader, Callable<T> opening) throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return opening.call();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** Uses each kind of function in a new table. */
  private static void exercise(Client db, String table, String distribution) throws SQLException {
    db.run(
        "CREATE TABLE "
            + table
            + " (id INT PRIMARY KEY, n INT CHECK (twice(n) < 1000))"
            + distribution,
        "CREATE INDEX ON " + table + " (twice(n))",
        "INSERT INTO " + table + " SELECT i, i % 10 FROM upto(100) AS i",
        "UPDATE " + table + " SET n = twice(n) WHERE twice(id) = 14",
        "UPDATE " + table + " SET n = 20 WHERE id = 8",
        "INSERT INTO " + table + " VALUES (101, 30)");
    db.expect(
        "7, 8, 101", "SELECT id FROM " + table + " WHERE twice(n) IN (28, 40, 60) ORDER BY id");
    for (String template :
        List.of(
            "SELECT #(n), #(DISTINCT n), count(*) FROM @",
            "SELECT n, #(id) FROM @ GROUP BY n ORDER BY n",
            "SELECT id, #(n) FROM @ GROUP BY id ORDER BY id",
            "SELECT id, #(n) OVER (PARTITION BY id) FROM @ ORDER BY id")) {
      String sql = template.replace("@", table);
      db.expectSame(sql.replace("#", "sum"), sql.replace("#", "total"));
    }
    db.refuse("23514", "UPDATE " + table + " SET n = 500 WHERE id = 1");
    db.refuse("38000", "UPDATE " + table + " SET n = tenth(n)");
    db.expect("499", "SELECT sum(n) FROM " + table);
  }

  @Test
  void bothPortsOfAServerHaveThem() throws Exception {
    try (URLClassLoader loader = newLoader();
        Database database =
            withLoader(loader, () -> EmbeddedDatabase.open(DatabaseOptions.inMemory()));
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
        Client driver = Client.of(server.jdbcUrl());
        Client postgres =
            new Client(
                DriverManager.getConnection(
                    "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/postgres",
                    "tester",
                    ""))) {
      exercise(driver, "a", "");
      exercise(postgres, "b", "");
      driver.run("ALTER DATABASE ADD SHARDS 2");
      exercise(driver, "c", " DISTRIBUTED BY (id)");
      assertEquals("0A000", assertThrows(SQLException.class, driver::functions).getSQLState());
      try (ResultSet listed =
          postgres.connection().getMetaData().getFunctions(null, "pg_catalog", "twice")) {
        assertTrue(listed.next());
      }
    }
  }

  @Test
  void everyNodeOfAClusterHasThem(@TempDir Path folder) throws Exception {
    List<Node> nodes = new ArrayList<>();
    for (int port : LocalCluster.freePorts(3)) {
      nodes.add(new Node("n" + nodes.size(), "127.0.0.1", port));
    }
    List<Database> databases = new ArrayList<>();
    try (URLClassLoader loader = newLoader()) {
      List<FutureTask<Database>> opening = new ArrayList<>();
      for (Node node : nodes) {
        ClusterOptions options =
            new ClusterOptions(folder.resolve(node.id()), node.id(), nodes, null, 3_000);
        opening.add(new FutureTask<>(() -> withLoader(loader, () -> join(options))));
        Thread.startVirtualThread(opening.getLast());
      }
      for (FutureTask<Database> each : opening) {
        databases.add(each.get());
      }
      Database follower =
          databases.stream().filter(node -> !node.engine().mayWrite()).findFirst().orElseThrow();
      try (PhenixServer server =
              PhenixServer.start(new ForwardingDatabase(follower), ServerOptions.onLoopback(0));
          Client client = Client.of(server.jdbcUrl())) {
        exercise(client, "a", "");
        client.run("ALTER DATABASE ADD SHARDS 2");
        exercise(client, "b", " DISTRIBUTED BY (id)");
      }
      assertEquals(
          "0A000",
          assertThrows(SQLException.class, () -> follower.functions().register(Total.named("own")))
              .getSQLState());
    } finally {
      databases.forEach(Database::close);
    }
  }

  private static Database join(ClusterOptions node) {
    StorageOptions storage =
        StorageOptions.at(node.directory()).sharedBy(ClusterProvider.joinCluster(node));
    return EmbeddedDatabase.open(new DatabaseOptions(storage, 64 << 20));
  }

  @Test
  void aClosedDatabaseKeepsNoClassOfItsFunctions() throws Exception {
    List<Client> closed = new ArrayList<>();
    WeakReference<ClassLoader> loader = useAndClose(closed);
    for (int attempt = 0; attempt < 20 && !loader.refersTo(null); attempt++) {
      System.gc();
    }
    assertNull(loader.get());
    assertTrue(closed.getFirst().connection().isClosed());
  }

  private static WeakReference<ClassLoader> useAndClose(List<Client> closed) throws Exception {
    try (URLClassLoader loader = newLoader();
        Client db = withLoader(loader, Client::inMemory)) {
      exercise(db, "a", "");
      closed.add(db);
      return new WeakReference<>(loader);
    }
  }
}

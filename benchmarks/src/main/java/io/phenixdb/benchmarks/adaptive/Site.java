package io.phenixdb.benchmarks.adaptive;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.phenixdb.benchmarks.adaptive.Walks.Walk;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** The pages of some {@link Walks} in a database, whose clock and learner the benchmark moves. */
final class Site implements AutoCloseable {
  static final String CONTEXT = "SELECT set_config('learning_context', ?, true)";

  static final String PAGE = "SELECT title FROM page WHERE id = ?";

  static final String SUGGESTIONS =
      "SELECT id FROM GRAPH_TABLE (web MATCH (x WHERE x.id = ?)-[e]->(y) COLUMNS (y.id, EDGE_PROBABILITY(e) AS p)) ORDER BY p DESC, id LIMIT 5";

  /** Walks between two turns of the learner. */
  static final int WALKS_PER_TURN = 100;

  private final TraceClock clock = new TraceClock();
  private final Database database;
  private final Session session;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private Instant now;

  /**
   * Loads the pages and links.
   *
   * @param learned PROBABILITY or SHORTCUTS
   */
  Site(Walks walks, String learned) {
    now = walks.walks().getFirst().start();
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(null, true, Durability.OFF, 10, 131_072, null, false, clock),
                256L << 20));
    session = database.connect("bench");
    run("CREATE TABLE page (id INT PRIMARY KEY, title TEXT)");
    run("CREATE TABLE link (a INT, b INT, PRIMARY KEY (a, b))");
    run(
        "INSERT INTO page SELECT n, 'page ' || n FROM generate_series(0, ? - 1) AS n",
        walks.links().length);
    run("BEGIN");
    for (int page = 0; page < walks.links().length; page++) {
      for (int target : walks.links()[page]) {
        run("INSERT INTO link VALUES (?, ?)", page, target);
      }
    }
    run("COMMIT");
    run(
        "CREATE PROPERTY GRAPH web VERTEX TABLES (page) EDGE TABLES (link SOURCE KEY (a) REFERENCES page DESTINATION KEY (b) REFERENCES page WITH ("
            + learned
            + " LEARNED))");
    run("ANALYZE");
  }

  /** Starts a server, and a pool of connections to it without auto-commit. The site closes both. */
  DataSource pool(int connections) {
    PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    closers.push(server::close);
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(server.jdbcUrl());
    config.setMaximumPoolSize(connections);
    config.setAutoCommit(false);
    HikariDataSource pool = new HikariDataSource(config);
    closers.push(pool::close);
    return pool;
  }

  /** The first column of a query's rows. */
  static List<Object> query(Connection connection, String sql, Object parameter)
      throws SQLException {
    List<Object> values = new ArrayList<>();
    try (var statement = connection.prepareStatement(sql)) {
      statement.setObject(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          values.add(rows.getObject(1));
        }
      }
    }
    return values;
  }

  /** Lets the time pass until a walk begins. */
  void reach(Walk walk) {
    if (walk.start().isAfter(now)) {
      clock.advance(Duration.between(now, walk.start()));
      now = walk.start();
    }
  }

  /** A turn of the learner. */
  void learn() {
    var _ = database.engine().learnFromReads();
  }

  void run(String sql, Object... parameters) {
    var _ = numbers(sql, parameters);
  }

  /** Runs a statement in this process, and returns its first column if that holds integers. */
  List<Long> numbers(String sql, Object... parameters) {
    List<Long> numbers = new ArrayList<>();
    PreparedStatement statement = statements.computeIfAbsent(sql, session::prepare);
    try (Result result = statement.execute(List.of(parameters), 0, 0)) {
      for (Batch batch = result.columns().isEmpty() ? null : result.next();
          batch != null;
          batch = result.next()) {
        if (batch.column(0) instanceof LongColumn column) {
          IntStream.range(0, batch.size()).forEach(row -> numbers.add(column.get(row)));
        }
      }
    }
    return numbers;
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
    database.close();
  }
}

package io.phenixdb.executor.operator.shard;

import static io.phenixdb.executor.database.Sessions.drain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The same data without shards, on four shards in this process, and on four {@link RemoteShards}.
 * Every statement must have the same answer in all of them.
 */
final class ThreeDatabases implements AutoCloseable {
  private static final Pattern DISTRIBUTION =
      Pattern.compile(" DISTRIBUTED (BY \\(.*\\)|REPLICATED)");

  final RemoteShards remote = new RemoteShards();
  private final List<Database> databases =
      List.of(
          EmbeddedDatabase.open(DatabaseOptions.inMemory()),
          EmbeddedDatabase.open(DatabaseOptions.inMemory()),
          remote.database());
  private final List<Session> sessions =
      databases.stream().map(database -> database.connect(AccessControl.NO_USER)).toList();

  ThreeDatabases() {
    onShards("ALTER DATABASE ADD SHARDS 4");
  }

  /** A session of the database with remote shards. */
  Session sharded() {
    return sessions.getLast();
  }

  /** Runs statements everywhere, but without their DISTRIBUTED clause where there are no shards. */
  void run(String... statements) {
    for (String sql : statements) {
      Sessions.run(sessions.getFirst(), DISTRIBUTION.matcher(sql).replaceAll(""));
      onShards(sql);
    }
  }

  void onShards(String sql) {
    sessions.stream().skip(1).forEach(session -> Sessions.run(session, sql));
  }

  /** The common answer: types and rows, or only a SQLSTATE. */
  List<String> answer(String sql, Object... parameters) {
    List<String> expected = answer(sessions.getFirst(), sql, parameters);
    assertEquals(expected, answer(sessions.get(1), sql, parameters), sql);
    var unused = remote.takeAsked();
    assertEquals(expected, answer(sharded(), sql, parameters), sql);
    return expected;
  }

  private static List<String> answer(Session session, String sql, Object... parameters) {
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(Arrays.asList(parameters), 0, 0)) {
      Stream<String> rows = drain(result).stream().map(row -> Arrays.deepToString(row.toArray()));
      String heading =
          result.updateCount()
              + " "
              + result.columns().stream()
                  .map(column -> column.type() + " " + column.nullable())
                  .toList();
      return Stream.concat(Stream.of(heading), sql.contains("ORDER BY") ? rows : rows.sorted())
          .toList();
    } catch (DatabaseException e) {
      return List.of(e.state().code());
    }
  }

  /** The plan on shards. */
  List<String> explain(String sql, Object... parameters) {
    return Sessions.rows(sharded(), "EXPLAIN " + sql, parameters).stream()
        .map(row -> (String) row.getFirst())
        .toList();
  }

  /** Asserts the answer, and that an operator runs in the shards and not at the coordinator. */
  void assertPushed(String operator, String sql, Object... parameters) {
    assertPlaces(operator, true, false, sql, parameters);
  }

  /** Asserts the answer, and that an operator runs in both places. */
  void assertSplit(String operator, String sql, Object... parameters) {
    assertPlaces(operator, true, true, sql, parameters);
  }

  /** Asserts the answer, and that an operator runs at the coordinator only. */
  void assertKept(String operator, String sql, Object... parameters) {
    assertPlaces(operator, false, true, sql, parameters);
  }

  private void assertPlaces(
      String operator, boolean inShards, boolean atCoordinator, String sql, Object... parameters) {
    List<String> plan = explain(sql, parameters);
    Set<Boolean> places = new HashSet<>();
    int gatherDepth = Integer.MAX_VALUE;
    for (String line : plan) {
      String text = line.stripLeading().replace("subquery: ", "");
      int depth = line.length() - line.stripLeading().length();
      gatherDepth = depth <= gatherDepth ? Integer.MAX_VALUE : gatherDepth;
      if (text.startsWith("Gather")) {
        gatherDepth = Math.min(gatherDepth, depth);
      } else if (!text.startsWith("--") && text.contains(operator)) {
        places.add(depth > gatherDepth);
      }
    }
    assertEquals(
        List.of(inShards, atCoordinator),
        List.of(places.contains(true), places.contains(false)),
        () -> sql + "\n" + String.join("\n", plan));
    List<String> answer = answer(sql, parameters);
    assertTrue(answer.getFirst().contains("["), () -> sql + " fails with " + answer);
  }

  @Override
  public void close() {
    sessions.forEach(Session::close);
    databases.forEach(Database::close);
  }
}

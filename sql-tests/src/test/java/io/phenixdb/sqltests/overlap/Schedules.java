package io.phenixdb.sqltests.overlap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs two statements in transactions of their own on a new schema, in turn or overlapping. */
final class Schedules implements AutoCloseable {
  static final String COMMITTED = "committed";
  static final String CONFLICT = "40001";
  private static final long POLL_NANOS = 2_000_000;
  private static final JavaValues VALUES = new JavaValues(ZoneOffset.UTC);

  private final Session monitor;
  private final Session first;
  private final Session second;
  private final ExecutorService secondThread = Executors.newSingleThreadExecutor();

  /**
   * How a schedule ended.
   *
   * @param first {@link #COMMITTED}, or the SQLSTATE of the first transaction
   * @param state the answers of the probes
   */
  record Outcome(String first, String second, List<String> state) {
    Outcome swapped() {
      return new Outcome(second, first, state);
    }
  }

  Schedules(Database leader, List<String> preparation) {
    this.first = leader.connect("me");
    preparation.forEach(sql -> rows(first, sql));
    Stream.of(
            "CREATE ROLE me SUPERUSER LOGIN",
            "CREATE ROLE payroll",
            "CREATE ROLE canteen",
            "CREATE SCHEMA s",
            "SET search_path = s")
        .forEach(sql -> rows(first, sql));
    this.second = leader.connect("me");
    this.monitor = leader.connect("me");
    rows(second, "SET search_path = s");
  }

  /** One transaction after the other. */
  Outcome serial(Kind a, Kind b) {
    prepare(a, b);
    return new Outcome(alone(a), alone(b), state(a, b));
  }

  /** The second transaction has a conflict and changes nothing. */
  Outcome withoutSecond(Kind a, Kind b) {
    prepare(a, b);
    return new Outcome(alone(a), CONFLICT, state(a, b));
  }

  private String alone(Kind kind) {
    return end(first, begin(first, kind, "READ COMMITTED"));
  }

  /**
   * The second statement begins while the first is uncommitted. If it does not wait, both commit
   * orders are run.
   */
  List<Outcome> overlapped(Kind a, Kind b, String level) {
    prepare(a, b);
    String ofFirst = begin(first, a, level);
    CompletableFuture<String> running = untilDoneOrWaiting(() -> begin(second, b, level));
    boolean waited = !running.isDone();
    Outcome inOrder = new Outcome(end(first, ofFirst), end(second, running.join()), state(a, b));
    if (waited) {
      return List.of(inOrder);
    }
    prepare(a, b);
    String again = begin(first, a, level);
    CompletableFuture<String> ended =
        untilDoneOrWaiting(() -> end(second, begin(second, b, level)));
    return List.of(inOrder, new Outcome(end(first, again), ended.join(), state(a, b)));
  }

  private CompletableFuture<String> untilDoneOrWaiting(Supplier<String> work) {
    CompletableFuture<String> running = CompletableFuture.supplyAsync(work, secondThread);
    do {
      LockSupport.parkNanos(POLL_NANOS);
    } while (!running.isDone()
        && rows(monitor, "SELECT 1 FROM sys.sessions WHERE waiting_for IS NOT NULL").isEmpty());
    return running;
  }

  private void prepare(Kind a, Kind b) {
    Stream.of("BEGIN", "DROP SCHEMA IF EXISTS s CASCADE", "CREATE SCHEMA s")
        .forEach(sql -> rows(first, sql));
    fixtures(a, b).flatMap(fixture -> fixture.setup().stream()).forEach(sql -> rows(first, sql));
    rows(first, "COMMIT");
  }

  private static Stream<Fixture> fixtures(Kind a, Kind b) {
    return EnumSet.of(Fixture.TABLE, a.fixture, b.fixture).stream();
  }

  private List<String> state(Kind a, Kind b) {
    assertEquals(List.of(), rows(first, "CHECK DATABASE"), () -> a + " and " + b);
    return fixtures(a, b).flatMap(fixture -> fixture.probes().stream()).map(this::probe).toList();
  }

  private String probe(String sql) {
    try {
      return rows(first, sql).toString();
    } catch (DatabaseException e) {
      return e.code();
    }
  }

  private static String begin(Session session, Kind kind, String level) {
    rows(session, "BEGIN ISOLATION LEVEL " + level);
    return attempt(session, kind.sql);
  }

  private static String end(Session session, String soFar) {
    return soFar.equals(COMMITTED) ? attempt(session, "COMMIT") : soFar;
  }

  private static String attempt(Session session, String sql) {
    try {
      rows(session, sql);
      return COMMITTED;
    } catch (DatabaseException e) {
      if (e.code().startsWith("XX")) {
        throw new AssertionError(sql, e);
      }
      session.rollback();
      return e.code();
    }
  }

  /** The sorted rows of a statement. */
  private static List<String> rows(Session session, String sql) {
    List<String> rows = new ArrayList<>();
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        for (int row = 0; row < batch.size(); row++) {
          StringJoiner values = new StringJoiner("|");
          for (int column = 0; column < batch.width(); column++) {
            values.add(String.valueOf(VALUES.toJava(batch.column(column), row)));
          }
          rows.add(values.toString());
        }
      }
    }
    rows.sort(null);
    return rows;
  }

  @Override
  public void close() {
    first.close();
    second.close();
    monitor.close();
    secondThread.close();
  }
}

package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.storage.engine.NodeRecovery.Health;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node stops and recovers if its database fails in a call from Ratis. */
@Tag("long")
class ReaderFailureTest {
  private static final int KEPT_ENTRIES = 64;
  private static final Interceptor NO_FAULT = (_, _, target) -> target.get();

  /**
   * The fault ends after so many calls, so that an endless loop fails the test and does not hang.
   */
  private static final int MAX_FAILURES = 10;

  private final AtomicInteger failures = new AtomicInteger();
  private volatile Interceptor fault = NO_FAULT;
  private LocalNodes nodes;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    nodes = new LocalNodes(folder, 1, KEPT_ENTRIES);
    nodes.configure((_, options) ->
        options.sharedBy(
            Interceptor.intercept(SharedLog.class, options.shared(), this::wrapReader)));
    nodes.openTogether(0);
    nodes.write("CREATE TABLE t AS SELECT 1 AS id");
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        Arguments.of("keep", diskFailure()),
        Arguments.of("keep", new IllegalStateException("injected")),
        Arguments.of("keep", new StackOverflowError("injected")),
        Arguments.of("keepDecided", diskFailure()),
        Arguments.of("follow", diskFailure()));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aCallThatFailsWhileTheNodeStopsIsNotRepeated(String method, Throwable cause) {
    failIn(method, cause);
    nodes.close(0);
    assertEquals(1, failures.get());
    fault = NO_FAULT;
    nodes.openTogether(0);
    nodes.write("INSERT INTO t VALUES (2)");
    assertEquals(2, nodes.run(0, "SELECT COUNT(*) FROM t"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"begin", "lead"})
  void aNodeThatFailsAfterAnElectionReopensItsDatabase(String method) {
    nodes.close(0);
    failIn(method, diskFailure());
    nodes.openTogether(0);
    LocalNodes.waitUntil(() -> {
      Health health = nodes.database(0).engine().health();
      return health.renewals() > 0 && health.standstill() == null;
    });
    nodes.write("INSERT INTO t VALUES (2)");
    assertEquals(2, nodes.run(0, "SELECT COUNT(*) FROM t"));
  }

  private static DatabaseException diskFailure() {
    return new DatabaseException(SqlState.IO_ERROR, "injected");
  }

  private void failIn(String failing, Throwable cause) {
    fault =
        (method, _, target) -> {
          if (method.equals(failing) && failures.incrementAndGet() <= MAX_FAILURES) {
            throw cause;
          }
          // Only a database with undecided commits is asked for keepDecided.
          return failing.equals("keepDecided") && method.equals("keep") ? false : target.get();
        };
  }

  private Object wrapReader(String method, Object[] arguments, ThrowingSupplier<Object> log)
      throws Throwable {
    if (method.equals("start")) {
      arguments[0] =
          Interceptor.intercept(
              SharedLog.Reader.class,
              (SharedLog.Reader) arguments[0],
              (called, with, reader) -> fault.call(called, with, reader));
    }
    return log.get();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT COUNT(*) FROM t WHERE id > 0", "SELECT CAST(id AS BIGINT) FROM t"})
  void aQueryRunsAgainIfItsNodeReopensBeforeItsFirstRows(String query) {
    Thread test = Thread.currentThread();
    AtomicBoolean armed = new AtomicBoolean();
    Interceptor reopening =
        (method, _, target) -> {
          if (Set.of("read", "partition", "readElsewhere").contains(method)
              && armed.getAndSet(false)) {
            nodes.log(0).recovery().halt(diskFailure());
            LocalNodes.waitUntil(() -> nodes.database(0).engine().health().renewals() > 0);
          }
          return target.get();
        };
    nodes.close(0);
    nodes.wrapEngines(engine ->
        Interceptor.intercept(
            StorageEngine.class,
            engine,
            (_, _, target) -> {
              Object result = target.get();
              return result instanceof Transaction begun && Thread.currentThread().equals(test)
                  ? Interceptor.intercept(Transaction.class, begun, reopening)
                  : result;
            }));
    nodes.openTogether(0);
    nodes.write("DELETE FROM t WHERE id < 0");
    armed.set(true);
    assertEquals(1, nodes.run(0, query));
    assertFalse(armed.get());
  }
}

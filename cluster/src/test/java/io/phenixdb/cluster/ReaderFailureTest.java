package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.engine.NodeRecovery.Health;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node stops and recovers if its database fails in a call from Ratis. */
@Tag("long")
class ReaderFailureTest {
  private static final int KEPT_ENTRIES = 64;

  /**
   * The fault ends after so many calls, so that an endless loop fails the test and does not hang.
   */
  private static final int MAX_FAILURES = 10;

  private final AtomicInteger failures = new AtomicInteger();
  private volatile Interceptor fault = (_, _) -> {};
  private LocalNodes nodes;

  private interface Interceptor {
    void before(String method, Object[] arguments) throws Throwable;
  }

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    nodes = new LocalNodes(folder, 1, KEPT_ENTRIES);
    nodes.configure((_, options) ->
        options.sharedBy(intercept(SharedLog.class, options.shared(), this::wrapReader)));
    nodes.openTogether(0);
    nodes.write("CREATE TABLE t AS SELECT 1 AS id");
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  static Stream<Throwable> causes() {
    return Stream.of(
        diskFailure(), new IllegalStateException("injected"), new StackOverflowError("injected"));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void aSyncThatFailsWhileTheNodeStopsIsNotRepeated(Throwable cause) {
    failIn("keep", cause);
    nodes.close(0);
    assertEquals(1, failures.get());
    fault = (_, _) -> {};
    nodes.openTogether(0);
    nodes.write("INSERT INTO t VALUES (2)");
    assertEquals(2, nodes.run(0, "SELECT COUNT(*) FROM t"));
  }

  @Test
  void aNodeThatFailsToTakeTheLeadReopensItsDatabase() {
    nodes.close(0);
    failIn("lead", diskFailure());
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
        (method, _) -> {
          if (method.equals(failing) && failures.incrementAndGet() <= MAX_FAILURES) {
            throw cause;
          }
        };
  }

  private void wrapReader(String method, Object[] arguments) {
    if (method.equals("start")) {
      arguments[0] =
          intercept(
              SharedLog.Reader.class,
              (SharedLog.Reader) arguments[0],
              (called, with) -> fault.before(called, with));
    }
  }

  private static <T> T intercept(Class<T> type, T target, Interceptor interceptor) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          interceptor.before(method.getName(), arguments);
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}

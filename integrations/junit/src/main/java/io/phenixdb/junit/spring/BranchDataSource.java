package io.phenixdb.junit.spring;

import io.phenixdb.junit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * The application's data source, which leads to the branch of a running test. Thread-safe.
 *
 * <p>A thread of the application, such as one of a web server, does not tell which test it works
 * for. It reaches a branch only while a single test runs. Outside of tests, connections go to the
 * database that the application has started with, whose later changes reach no test.
 */
final class BranchDataSource extends AbstractDataSource implements DisposableBean {
  static final String BEAN = "phenixBranchDataSource";

  /** Set on JUnit's threads, so that a BeforeAll method never reaches another class's test. */
  private static final ThreadLocal<Boolean> RUNS_TESTS = ThreadLocal.withInitial(() -> false);

  private final TestDatabase startup;
  private @Nullable TestDatabase template;

  /** Oldest first. A thread of a ForkJoinPool may run another test while its own waits. */
  private final List<Running> running = new CopyOnWriteArrayList<>();

  /** A test with its branch. */
  record Running(Thread thread, TestDatabase branch) {}

  BranchDataSource(String url) {
    try {
      startup = TestDatabase.create(url);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot create a test database: " + e.getMessage(), e);
    }
  }

  static void markTestThread() {
    RUNS_TESTS.set(true);
  }

  /** Gives this thread a new branch, until {@link #end}. */
  Running begin() throws SQLException {
    Running test = new Running(Thread.currentThread(), template().branch());
    running.add(test);
    return test;
  }

  void end(Running test) throws SQLException {
    running.remove(test);
    test.branch().close();
  }

  /** The database of the application as of the first call. */
  synchronized TestDatabase template() throws SQLException {
    if (template == null) {
      template = startup.branch();
    }
    return template;
  }

  private TestDatabase current() throws SQLException {
    List<Running> tests = List.copyOf(running);
    for (int i = tests.size() - 1; i >= 0; i--) {
      if (tests.get(i).thread().equals(Thread.currentThread())) {
        return tests.get(i).branch();
      }
    }
    if (tests.isEmpty() || RUNS_TESTS.get()) {
      return startup;
    }
    if (tests.size() > 1) {
      throw new SQLException(
          "thread "
              + Thread.currentThread().getName()
              + " belongs to none of the "
              + tests.size()
              + " tests that run in parallel; mark a test that uses other threads @Isolated",
          "08004");
    }
    return tests.get(0).branch();
  }

  @Override
  public Connection getConnection() throws SQLException {
    return current().getConnection();
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return current().getConnection(user, password);
  }

  @Override
  public synchronized void destroy() throws SQLException {
    try (startup) {
      if (template != null) {
        template.close();
      }
    }
  }
}

package io.phenixdb.junit.spring;

import io.phenixdb.junit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * The application's data source, which leads to the branch of a running test. Thread-safe.
 *
 * <p>A thread of the application, such as one of a web server, does not tell which test it works
 * for. It reaches a branch only while a single test runs. What a test class writes outside of its
 * tests goes to a branch of the class, from which those of its tests are made. Other connections go
 * to the database that the application has started with, whose later changes reach no test.
 */
final class BranchDataSource extends AbstractDataSource implements DisposableBean {
  static final String BEAN = "phenixBranchDataSource";

  /** Set on JUnit's threads, so that a BeforeAll method never reaches another class's test. */
  private static final ThreadLocal<Boolean> RUNS_TESTS = ThreadLocal.withInitial(() -> false);

  /** The test classes that this thread is running, innermost first. */
  private static final ThreadLocal<Deque<TestContext>> CLASSES =
      ThreadLocal.withInitial(ArrayDeque::new);

  private final Map<Class<?>, TestDatabase> fixtures = new HashMap<>();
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

  /** The data source of a test, whose application is started if it does not run yet. */
  static BranchDataSource of(TestContext test) throws SQLException {
    // Another bean may have wrapped it.
    return test.getApplicationContext()
        .getBean(BEAN, DataSource.class)
        .unwrap(BranchDataSource.class);
  }

  /** It does not start the application, which may depend on a BeforeAll method. */
  static void beginClass(TestContext test) {
    CLASSES.get().push(test);
  }

  static void endClass(TestContext test) throws SQLException {
    CLASSES.get().removeIf(open -> open.getTestClass().equals(test.getTestClass()));
    if (test.hasApplicationContext()) {
      of(test).dropFixture(test.getTestClass());
    }
  }

  private synchronized void dropFixture(Class<?> testClass) throws SQLException {
    TestDatabase fixture = fixtures.remove(testClass);
    if (fixture != null) {
      fixture.close();
    }
  }

  private synchronized TestDatabase fixture(Class<?> testClass) throws SQLException {
    TestDatabase fixture = fixtures.get(testClass);
    if (fixture == null) {
      fixture = origin(testClass).branch();
      fixtures.put(testClass, fixture);
    }
    return fixture;
  }

  /** The branch of a class, or else that of a class around it, or else the template. */
  private synchronized TestDatabase origin(@Nullable Class<?> testClass) throws SQLException {
    if (testClass == null) {
      return template();
    }
    TestDatabase fixture = fixtures.get(testClass);
    return fixture != null
        ? fixture
        : origin(
            TestContextAnnotationUtils.searchEnclosingClass(testClass)
                ? testClass.getEnclosingClass()
                : null);
  }

  /** Gives this thread a new branch, until {@link #end}. */
  Running begin(Class<?> testClass) throws SQLException {
    Running test = new Running(Thread.currentThread(), origin(testClass).branch());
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
    TestContext testClass = CLASSES.get().peek();
    // A class has no application yet while that starts on this thread.
    if (testClass != null && testClass.hasApplicationContext() && of(testClass).equals(this)) {
      return fixture(testClass.getTestClass());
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
      for (Class<?> testClass : List.copyOf(fixtures.keySet())) {
        dropFixture(testClass);
      }
      if (template != null) {
        template.close();
      }
    }
  }
}

package io.phenixdb.junit;

import java.sql.SQLException;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test a database of its own, as a parameter of type {@link DataSource} or {@link
 * TestDatabase}. Its {@code BeforeEach} and {@code AfterEach} methods get the same one.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final PhenixExtension DATABASE = new PhenixExtension(template -> migrate(template));
 * }</pre>
 *
 * <p>The migration runs once for each instance, also if several test classes register it. Tests may
 * run in parallel.
 */
public final class PhenixExtension implements ParameterResolver {
  private final String url;
  private final Migration migration;

  /** Creates the tables and rows that every test starts with. */
  @FunctionalInterface
  public interface Migration {
    /** Fills the template, which is empty. What it throws fails each test. */
    void migrate(DataSource template) throws Exception;
  }

  /** An extension whose databases are in the memory of this JVM. */
  public PhenixExtension(Migration migration) {
    this(TestDatabase.IN_MEMORY, migration);
  }

  /** An extension whose databases are beside that of a URL, as for {@link TestDatabase#create}. */
  public PhenixExtension(String url, Migration migration) {
    this.url = url;
    this.migration = migration;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == DataSource.class || type == TestDatabase.class;
  }

  @Override
  public TestDatabase resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "a database belongs to one test; take it in a test, BeforeEach or AfterEach method, and fill the template in the migration");
    }
    TestDatabase template = stored(context.getRoot(), this::migrate);
    return stored(context, template::branch);
  }

  private TestDatabase migrate() throws Exception {
    try (TestDatabase migrated = TestDatabase.create(url)) {
      migration.migrate(migrated);
      // What the migration has left running cannot change this one.
      return migrated.branch();
    }
  }

  /** The database of a context, which JUnit closes when the context ends. */
  private TestDatabase stored(ExtensionContext context, Callable<TestDatabase> create) {
    return context
        .getStore(ExtensionContext.Namespace.create(this))
        .getOrComputeIfAbsent(context.getUniqueId(), id -> new Stored(create), Stored.class)
        .database;
  }

  /** Releases of JUnit before 5.13 close only the deprecated kind of resource. */
  @SuppressWarnings("deprecation")
  private static final class Stored
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    private final TestDatabase database;

    Stored(Callable<TestDatabase> create) {
      try {
        database = create.call();
      } catch (Exception e) {
        throw new ParameterResolutionException("cannot prepare the database: " + e, e);
      }
    }

    @Override
    public void close() throws SQLException {
      database.close();
    }
  }
}

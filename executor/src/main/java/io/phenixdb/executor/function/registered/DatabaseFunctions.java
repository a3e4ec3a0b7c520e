package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.udf.FunctionProvider;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The registry of one database: it checks definitions and hands them to the planner. Thread-safe.
 */
public final class DatabaseFunctions implements FunctionRegistry, AutoCloseable {
  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");
  private static final System.Logger LOG = System.getLogger(DatabaseFunctions.class.getName());

  private final RegisteredFunctions functions;
  private final Predicate<String> reserved;
  private final boolean clustered;
  private boolean closed;

  /**
   * A registry without functions.
   *
   * @param reserved tells the names that have a meaning already
   * @param clustered whether other nodes run the database's statements too
   */
  public DatabaseFunctions(
      RegisteredFunctions functions, Predicate<String> reserved, boolean clustered) {
    this.functions = functions;
    this.reserved = reserved;
    this.clustered = clustered;
  }

  /** Registers the functions of each {@link FunctionProvider}. One that fails is logged. */
  public synchronized void loadProviders() {
    Set<ClassLoader> loaders = new LinkedHashSet<>();
    loaders.add(FunctionProvider.class.getClassLoader());
    if (Thread.currentThread().getContextClassLoader() instanceof ClassLoader context) {
      loaders.add(context);
    }
    Set<Class<?>> seen = new HashSet<>();
    for (ClassLoader loader : loaders) {
      load(ServiceLoader.load(FunctionProvider.class, loader).stream().iterator(), seen);
    }
  }

  private void load(
      Iterator<ServiceLoader.Provider<FunctionProvider>> providers, Set<Class<?>> seen) {
    // The iterator goes on behind a broken entry, but repeats an error of the class path for ever.
    Set<String> failures = new HashSet<>();
    while (true) {
      String name = "a FunctionProvider";
      try {
        if (!providers.hasNext()) {
          return;
        }
        ServiceLoader.Provider<FunctionProvider> provider = providers.next();
        name = provider.type().getName();
        if (seen.add(provider.type())) {
          add(provider.get().functions());
        }
      } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
        if (!failures.add(name + e)) {
          return;
        }
        LOG.log(System.Logger.Level.WARNING, "the functions of " + name + " are not registered", e);
      }
    }
  }

  @Override
  public synchronized void register(JavaFunction... added) throws SQLException {
    requireChangeable();
    try {
      add(List.of(added));
    } catch (DatabaseException e) {
      throw new SQLException(e.getMessage(), e.code(), e);
    }
  }

  private void add(List<JavaFunction> added) {
    added.forEach(function -> requireFreeName(function.name()));
    functions.add(added.stream().map(each -> new LinkedFunction(each).declared()).toList());
  }

  private void requireFreeName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new DatabaseException(
          SqlState.INVALID_NAME,
          "\""
              + name
              + "\" cannot name a Java function; use up to 63 ASCII letters, digits and underscores");
    } else if (reserved.test(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_FUNCTION,
          name + " is a keyword or a built-in function; give the Java function another name");
    }
  }

  @Override
  public synchronized boolean unregister(String name) throws SQLException {
    requireChangeable();
    return functions.remove(name);
  }

  private void requireChangeable() throws SQLException {
    if (closed) {
      throw new SQLException("the database is closed", SqlState.CONNECTION_DOES_NOT_EXIST.code());
    } else if (clustered) {
      throw new SQLFeatureNotSupportedException(
          "the nodes of a cluster need the same Java functions; give each the same FunctionProvider",
          SqlState.FEATURE_NOT_SUPPORTED.code());
    }
  }

  /** Releases the functions, and so their class loaders. */
  @Override
  public synchronized void close() {
    closed = true;
    functions.clear();
  }
}

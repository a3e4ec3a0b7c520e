package io.phenixdb.executor.session;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.storage.engine.StorageEngine;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * An open database that sessions connect to. Thread-safe. Opened by {@code
 * io.phenixdb.executor.EmbeddedDatabase.open(DatabaseOptions)}, the composition root.
 */
public interface Database extends AutoCloseable {

  /** Its name, CURRENT_CATALOG: the last part of its directory's path. */
  default String name() {
    Path directory = engine().directory();
    Path last = directory == null ? null : directory.toAbsolutePath().normalize().getFileName();
    return last == null ? "memory" : last.toString();
  }

  /** All databases of its server. */
  Databases databases();

  /**
   * The database of its server that a client names; itself for an empty name. 3D000 when there is
   * none.
   */
  default Database sibling(String name) {
    Database found = name.isEmpty() ? this : databases().get(name);
    // What stands before a database, as on a node of a cluster, stays before it.
    return found.name().equals(name()) ? this : found;
  }

  /** A new session. */
  Session connect(String user);

  /**
   * A new session that has the limits of a login's token.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 28000 if the token is no longer valid
   */
  Session connect(Identity identity);

  /** The clock by which tokens expire. */
  InstantSource clock();

  /** The storage engine behind it. */
  StorageEngine engine();

  /** Where statements, latencies, commits and tiers are counted. */
  MeterRegistry metrics();

  /** What is set for all sessions; a server adds its own. */
  SystemSettings settings();

  /** Its Java functions. */
  FunctionRegistry functions();

  /** The conversions between Java values and layouts. */
  ValueConversion values();

  /** Cancels the running statement of a session; false when there is no such session. */
  boolean cancel(long sessionId);

  /** The open sessions of this database and its siblings. */
  int sessionCount();

  /**
   * Adds a listener for slow and failed statements. It is called on the statement's thread when
   * that ends, so it must be quick.
   */
  void onNotedStatement(Consumer<PastStatement> listener);

  /** A line for each thing that opening the database for writing will change or cannot keep. */
  default List<String> pendingMigrations() {
    return List.of();
  }

  /** Whether work becomes due in it with time alone, such as the expiry of rows. */
  default boolean hasTimedWork() {
    return false;
  }

  /** Ends all sessions and closes the engine. */
  @Override
  void close();
}

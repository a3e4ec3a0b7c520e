package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.setting.ByteSizes;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.EmbeddedMetaFactory;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.url.ConnectionUrl;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The databases that are open in this JVM, one a directory or name in memory, counted by their
 * connections: the first opens, the last closes, perhaps after a delay. Thread-safe.
 */
public class EmbeddedDatabases implements EmbeddedMetaFactory {
  private static final int NEVER = -1;
  private static final Duration WATCH_PAUSE = Duration.ofSeconds(1);

  private final Function<DatabaseOptions, Database> opener;
  private final Map<Object, Shared> open = new HashMap<>();
  private final Scheduler closings = new Scheduler(() -> {});

  /** Databases that are opened by a function. */
  public EmbeddedDatabases(Function<DatabaseOptions, Database> opener) {
    this.opener = opener;
  }

  /** A database and how many connections use it. Guarded by the registry. */
  private static final class Shared {
    final Object key;
    final Database database;
    final boolean readOnly;
    int connections;
    int closeDelaySeconds;

    long idleSinceNanos;

    /** Whether a task waits for its close delay to end. */
    boolean watched;

    Shared(Object key, Database database, boolean readOnly) {
      this.key = key;
      this.database = database;
      this.readOnly = readOnly;
    }
  }

  @Override
  public DatabaseMeta open(ConnectionUrl.Embedded url) throws SQLException {
    try {
      Properties properties = new Properties();
      properties.putAll(url.properties());
      limitMemory(ConnectionProperty.MEMORY_LIMIT.in(properties));
      Integer delay =
          properties.containsKey(ConnectionProperty.CLOSE_DELAY.propertyName())
              ? ConnectionProperty.CLOSE_DELAY.number(properties, NEVER, Integer.MAX_VALUE)
              : null;
      Shared shared = acquire(url, delay);
      AtomicBoolean released = new AtomicBoolean();
      return new PhenixMeta(
          shared.database,
          LoginRule.EMBEDDED,
          () -> ConnectionLimits.NONE,
          () -> {
            if (released.compareAndSet(false, true)) {
              release(shared);
            }
          },
          System::nanoTime);
    } catch (RuntimeException e) {
      throw SqlFailures.sql(e);
    }
  }

  private static void limitMemory(String limit) {
    if (limit.isBlank()) {
      return;
    }
    try {
      HeapLimit.require(ByteSizes.parse(limit));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "property memoryLimit is '" + limit + "', not a size such as 256MB",
          e);
    }
  }

  /** Where a database is found again; null when none can be open there. */
  private static @Nullable Object key(ConnectionUrl.Embedded url) {
    return switch (url) {
      case ConnectionUrl.Memory memory -> memory.name();
      case ConnectionUrl.Directory directory -> directoryKey(directory.path());
    };
  }

  /** One path of all that lead to a directory. One that does not exist yet has none. */
  private static @Nullable Path directoryKey(Path path) {
    try {
      return Files.exists(path) ? path.toRealPath() : null;
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + path, e);
    }
  }

  private synchronized Shared acquire(
      ConnectionUrl.Embedded url, @Nullable Integer closeDelaySeconds) {
    Object found = key(url);
    Shared shared = found == null ? null : open.get(found);
    if (shared != null && shared.connections == 0 && shared.readOnly != readOnly(url)) {
      close(shared);
      shared = null;
    }
    if (shared != null && shared.readOnly && !readOnly(url)) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "the database is open for reading alone in this process; close those connections first, or"
              + " connect with readOnly=true too");
    }
    if (shared == null) {
      Database database = opener.apply(options(url));
      // Asked again: opening has made the directory.
      Object key = key(url);
      shared = new Shared(key == null ? new Object() : key, database, readOnly(url));
      open.put(shared.key, shared);
    }
    // Nothing could connect to a private database again.
    if (closeDelaySeconds != null && (found != null || url instanceof ConnectionUrl.Directory)) {
      shared.closeDelaySeconds = closeDelaySeconds;
    }

    shared.connections++;
    return shared;
  }

  private static DatabaseOptions options(ConnectionUrl.Embedded url) {
    return switch (url) {
      case ConnectionUrl.Memory memory -> DatabaseOptions.inMemory();
      case ConnectionUrl.Directory directory -> {
        DatabaseOptions defaults = DatabaseOptions.at(directory.path());
        StorageOptions storage = defaults.storage();
        StorageOptions wanted =
            new StorageOptions(
                    storage.directory(),
                    directory.create(),
                    durability(directory),
                    storage.groupMillis(),
                    storage.segmentRows(),
                    storage.coldDirectory(),
                    storage.background(),
                    storage.clock())
                .with(storage.operations().withEncryptionKey(encryptionKey(directory)));
        yield new DatabaseOptions(
            readOnly(url) ? wanted.forReading() : wanted, defaults.memoryBytes());
      }
    };
  }

  /** A database in memory is always there to be written; its connection refuses that itself. */
  private static boolean readOnly(ConnectionUrl.Embedded url) {
    return url instanceof ConnectionUrl.Directory directory
        && Boolean.parseBoolean(
            directory.properties().get(ConnectionProperty.READ_ONLY.propertyName()));
  }

  private static String encryptionKey(ConnectionUrl.Directory directory) {
    return directory
        .properties()
        .getOrDefault(ConnectionProperty.ENCRYPTION_KEY.propertyName(), "")
        .strip();
  }

  /** The first connection to a directory sets the durability for all others. */
  private static Durability durability(ConnectionUrl.Directory directory) {
    String name = ConnectionProperty.SYNCHRONOUS_COMMIT.propertyName();
    String value = directory.properties().getOrDefault(name, "on");
    try {
      return Durability.valueOf(value.strip().toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "property " + name + " is '" + value + "'; it must be on, group or off",
          e);
    }
  }

  private synchronized void release(Shared shared) {
    if (--shared.connections > 0) {
      return;
    }
    if (shared.closeDelaySeconds == 0) {
      close(shared);
      return;
    }
    shared.idleSinceNanos = System.nanoTime();
    if (shared.closeDelaySeconds != NEVER && !shared.watched) {
      shared.watched = true;
      closings.schedule("close-delay", WATCH_PAUSE, _ -> watch(shared));
    }
    if (!shared.readOnly) {
      shared.database.engine().sync(); // The JVM may end before the delay does.
    }
  }

  /** Closes a database whose delay has ended. Returns the pause until the next look, or null. */
  private synchronized @Nullable Duration watch(Shared shared) {
    if (shared.connections == 0
        && shared.closeDelaySeconds != NEVER
        && shared.equals(open.get(shared.key))) {
      if (Duration.ofNanos(System.nanoTime() - shared.idleSinceNanos).toSeconds()
          < shared.closeDelaySeconds) {
        return WATCH_PAUSE;
      }
      close(shared);
    }
    shared.watched = false;
    return null;
  }

  /** Called under the lock: whoever opens the directory next must find it released. */
  private void close(Shared shared) {
    open.remove(shared.key);
    shared.database.close();
  }
}

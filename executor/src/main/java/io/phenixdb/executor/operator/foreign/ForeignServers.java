package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.catalog.foreign.ForeignSources;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a database to its foreign servers, and what is known of their tables. It has
 * no thread before the first use. Thread-safe.
 */
public final class ForeignServers implements ForeignSources, AutoCloseable {
  /** How long the description of a source's table is trusted. */
  private static final Duration DESCRIPTION_LIFETIME = Duration.ofSeconds(5);

  private static final long SWEEP_SECONDS = 1;

  private final Supplier<Catalog> catalog;
  private final Map<ForeignLogin, Pooled> pools = new HashMap<>();
  private final Map<Described, Description> descriptions = new ConcurrentHashMap<>();
  private @Nullable ScheduledThreadPoolExecutor timer;
  private boolean closed;

  private record Described(ForeignLogin login, List<String> name) {}

  private record Description(SourceTable table, long nanos) {}

  /** A pool, and how many threads are asking it for a connection. */
  private record Pooled(SourcePool pool, AtomicInteger waiting) {}

  /**
   * No connections yet.
   *
   * @param catalog the committed catalog; pools of servers that it no longer has are closed
   */
  public ForeignServers(Supplier<Catalog> catalog) {
    this.catalog = catalog;
  }

  /** A connection, which the caller closes. */
  SourceConnection connect(ForeignLogin login, Runnable cancelled) {
    Pooled pooled = enter(login);
    boolean connected = false;
    try {
      SourceConnection connection = pooled.pool().connect(cancelled);
      connected = true;
      return connection;
    } finally {
      pooled.waiting().decrementAndGet();
      if (!connected) {
        closeIfUnused(login); // A pool waits longer after each failure; a new one tries at once.
      }
    }
  }

  private synchronized void closeIfUnused(ForeignLogin login) {
    if (pools.get(login) instanceof Pooled pooled
        && pooled.waiting().get() == 0
        && pooled.pool().inUse() == 0) {
      pools.remove(login);
      forget(login);
      Thread.startVirtualThread(pooled.pool()::close);
    }
  }

  private synchronized Pooled enter(ForeignLogin login) {
    if (closed) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database is being closed");
    }
    Pooled pooled =
        pools.computeIfAbsent(
            login, _ -> new Pooled(new SourcePool(login, timer()), new AtomicInteger()));
    pooled.waiting().incrementAndGet();
    return pooled;
  }

  private ScheduledExecutorService timer() {
    if (timer == null) {
      timer =
          new ScheduledThreadPoolExecutor(
              1, Thread.ofPlatform().name("phenix-foreign").daemon().factory());
      timer.setRemoveOnCancelPolicy(true);
      var _ =
          timer.scheduleWithFixedDelay(this::sweep, SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }
    return timer;
  }

  /** Closes the unused pools of servers and user mappings that were altered or dropped. */
  private synchronized void sweep() {
    List<ForeignServer> servers = catalog.get().servers();
    List.copyOf(pools.keySet()).stream()
        .filter(login -> !servers.contains(login.server()))
        .forEach(this::closeIfUnused);
  }

  /** Forgets the descriptions of a server's tables, because a statement has failed there. */
  void forget(ForeignLogin login) {
    descriptions.keySet().removeIf(described -> described.login().equals(login));
  }

  @Override
  public SourceTable describe(ForeignLogin login, TableDefinition table) {
    return describe(login, table, CancelPoint.current(), null);
  }

  /**
   * The source of a foreign table.
   *
   * @param own the connection of the statement's transaction; null to take one from the pool
   */
  SourceTable describe(
      ForeignLogin login,
      TableDefinition table,
      Runnable cancelled,
      @Nullable SourceConnection own) {
    Described key = new Described(login, ForeignOption.sourceName(table));
    Description known = descriptions.get(key);
    boolean recent =
        known != null && System.nanoTime() - known.nanos() < DESCRIPTION_LIFETIME.toNanos();
    if (known != null
        && ((recent && hasAllColumns(known.table(), table))
            || (own == null && isExhausted(login)))) {
      return known.table();
    }
    try (SourceConnection pooled = own == null ? connect(login, cancelled) : null) {
      SourceConnection connection = own != null ? own : requireNonNull(pooled);
      List<SourceTable> found =
          connection.call(
              "describe foreign table " + table.name(),
              cancelled,
              jdbc -> new SourceCatalog(jdbc, login.dialect()).table(key.name()));
      if (found.isEmpty()) {
        descriptions.remove(key);
        throw new DatabaseException(
            SqlState.UNDEFINED_TABLE,
            "foreign table %s does not exist in the source: server \"%s\" has no table %s"
                .formatted(table.name(), login.server().name(), String.join(".", key.name())));
      }
      descriptions.put(key, new Description(found.getFirst(), System.nanoTime()));
      return found.getFirst();
    }
  }

  private static boolean hasAllColumns(SourceTable source, TableDefinition table) {
    return table.columns().stream().allMatch(column -> source.find(table, column) != null);
  }

  /** A transaction that has one of the last connections must not wait for another. */
  private synchronized boolean isExhausted(ForeignLogin login) {
    return pools.get(login) instanceof Pooled pooled && pooled.pool().isExhausted();
  }

  @Override
  public List<SourceTable> tables(ForeignLogin login, String schema, Predicate<String> wanted) {
    Runnable cancelled = CancelPoint.current();
    forget(login);
    try (SourceConnection connection = connect(login, cancelled)) {
      return connection.call(
          "list the tables of schema " + schema,
          cancelled,
          jdbc -> new SourceCatalog(jdbc, login.dialect()).tables(schema, wanted));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    pools.values().forEach(pooled -> pooled.pool().close());
    pools.clear();
    if (timer != null) {
      timer.shutdownNow();
    }
  }
}

package io.phenixdb.executor.monitor.workload;

import io.phenixdb.parser.text.NormalizedText;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of a database's statements. When there are too many, those with the fewest recent
 * calls are evicted. Thread-safe.
 */
public final class StatementStatistics {
  /** The number of statements that a database tracks. */
  public static final int CAPACITY = 5_000;

  private static final int EVICTED_ONE_IN = 10;
  private static final double USAGE_DECAY = 0.9;

  private final Clock clock;
  private final int capacity;
  private final Map<Key, TrackedStatement> statements = new ConcurrentHashMap<>();
  private final TenantTimes tenants = new TenantTimes();
  private volatile boolean enabled = true;
  private volatile long resetMillis;

  /** Guarded by this. */
  private long evictions;

  private record Key(String role, long queryId, boolean nested) {
    static Key of(String role, String schema, NormalizedText text, boolean nested) {
      return new Key(role, text.hash() * 31 + schema.hashCode(), nested);
    }
  }

  /** Statistics of at most {@code capacity} statements. */
  public StatementStatistics(Clock clock, int capacity) {
    this.clock = clock;
    this.capacity = capacity;
    this.resetMillis = clock.millis();
  }

  /** Whether executions are counted. */
  public boolean isEnabled() {
    return enabled;
  }

  /** Starts counting, or stops it and discards the statistics. */
  public synchronized void setEnabled(boolean on) {
    enabled = on;
    if (!on) {
      reset();
    }
  }

  TrackedStatement statement(StatementOrigin origin, NormalizedText text, boolean nested) {
    Key key = Key.of(origin.role(), origin.schema(), text, nested);
    return statement(key, origin.schema(), text.text());
  }

  private TrackedStatement statement(Key key, String schema, String text) {
    TrackedStatement known = statements.get(key);
    return known != null ? known : add(key, schema, text);
  }

  @Nullable TrackedStatement find(String role, String schema, NormalizedText text) {
    return statements.get(Key.of(role, schema, text, false));
  }

  private synchronized TrackedStatement add(Key key, String schema, String text) {
    if (statements.size() >= capacity) {
      evict();
    }
    TrackedStatement fresh =
        new TrackedStatement(key.role(), schema, key.queryId(), text, key.nested());
    if (!enabled) {
      fresh.remove();
      return fresh;
    }
    return Objects.requireNonNullElse(statements.putIfAbsent(key, fresh), fresh);
  }

  private void evict() {
    Map<TrackedStatement, Double> usage = new HashMap<>();
    statements.values().forEach(each -> usage.put(each, each.agedUsage(USAGE_DECAY)));
    Set<TrackedStatement> leastUsed =
        usage.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .limit(Math.max(1, capacity / EVICTED_ONE_IN))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    remove(leastUsed::contains);
    evictions++;
  }

  /** Discards the statistics of some statements. */
  public synchronized void remove(Predicate<TrackedStatement> which) {
    List<TrackedStatement> gone = statements.values().stream().filter(which).toList();
    for (TrackedStatement statement : gone) {
      statements.remove(new Key(statement.role(), statement.queryId(), statement.isNested()));
      statement.remove();
    }
  }

  /** Discards all statistics. */
  public synchronized void reset() {
    remove(statement -> true);
    tenants.reset();
    evictions = 0;
    resetMillis = clock.millis();
  }

  /** The statements of clients that have completed at least once, with their sums as of now. */
  public Map<TrackedStatement, Counters> snapshot() {
    Map<TrackedStatement, Counters> totals = snapshotWithNested();
    totals.keySet().removeIf(TrackedStatement::isNested);
    return totals;
  }

  /** The same with the statements in routines, whose work is also counted for their callers. */
  public Map<TrackedStatement, Counters> snapshotWithNested() {
    return snapshot(TrackedStatement::totals);
  }

  /** The same with the reported executions. This is what the advisor and the tuner see. */
  public Map<TrackedStatement, Counters> workload() {
    return snapshot(TrackedStatement::totalsWithReported);
  }

  /** Adds executions on another node, or before a restart, to the {@link #workload}. */
  public void addReported(List<StatementReport> reports) {
    for (StatementReport report : reports) {
      if (report.sums().calls() > 0) {
        Key key = new Key(report.role(), report.queryId(), report.nested());
        statement(key, report.schema(), report.text()).add(report);
      }
    }
  }

  private Map<TrackedStatement, Counters> snapshot(Function<TrackedStatement, Counters> sums) {
    Map<TrackedStatement, Counters> totals = new LinkedHashMap<>();
    statements.values().forEach(statement -> totals.put(statement, sums.apply(statement)));
    totals.values().removeIf(counters -> counters.calls() == 0);
    return totals;
  }

  /** The CPU time of each tenant since the last reset. */
  public TenantTimes tenants() {
    return tenants;
  }

  /** How often statements were evicted since the last reset. */
  public synchronized long evictions() {
    return evictions;
  }

  /** When the database was opened or all statistics were discarded. */
  public long resetMillis() {
    return resetMillis;
  }
}

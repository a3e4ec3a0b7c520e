package io.phenixdb.executor.monitor.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.operator.MemoryBudget;
import io.phenixdb.executor.operator.spill.TemporaryFolder;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.SharedLog.Progress;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Shows the engine's own counters and sizes as meters; they are read when the registry is scraped.
 */
public final class EngineMeters {
  private EngineMeters() {}

  /** Registers all meters of an engine. */
  public static void bind(MeterRegistry registry, StorageEngine engine, IntSupplier sessions) {
    counter(registry, engine, "phenix.commits", "Transactions committed", EngineMetrics::commits);
    counter(
        registry, engine, "phenix.rollbacks", "Transactions rolled back", EngineMetrics::rollbacks);
    counter(
        registry,
        engine,
        "phenix.conflicts",
        "Transactions that lost against a concurrent one",
        EngineMetrics::conflicts);
    counter(
        registry,
        engine,
        "phenix.validation.failures",
        "Commits that were rejected for a conflict that no lock had prevented",
        EngineMetrics::rejectedCommits);
    counter(
        registry, engine, "phenix.wal.bytes", "Bytes written to the log", EngineMetrics::walBytes);
    counter(registry, engine, "phenix.wal.syncs", "Syncs of the log", EngineMetrics::walSyncs);
    counter(registry, engine, "phenix.rows.inserted", "Rows inserted", EngineMetrics::rowsInserted);
    counter(registry, engine, "phenix.rows.deleted", "Rows deleted", EngineMetrics::rowsDeleted);
    Gauge.builder(
            "phenix.encrypted",
            engine,
            source -> {
              EncryptionState state = source.encryption();
              return state != null && state.complete() ? 1 : 0;
            })
        .description("1 when all files of the database are encrypted")
        .register(registry);
    Gauge.builder(
            "phenix.vault.token",
            engine,
            source ->
                source.encryption() instanceof EncryptionState state
                    ? state.tokenSeconds()
                    : Double.POSITIVE_INFINITY)
        .description("How long the token for Vault is valid; infinite without one that expires")
        .baseUnit("seconds")
        .register(registry);
    gauge(registry, engine, "phenix.delta.bytes", "Bytes in the delta", EngineMetrics::deltaBytes);
    gauge(
        registry,
        engine,
        "phenix.hot.bytes",
        "Memory of new rows: delta, key indexes, uncommitted rows",
        metrics -> metrics.hotUse().usedBytes());
    gauge(
        registry,
        engine,
        "phenix.hot.budget.bytes",
        "Memory that new rows may take",
        metrics -> metrics.hotUse().budgetBytes());
    gauge(
        registry,
        engine,
        "phenix.index.bytes",
        "Memory of vector indexes and graphs",
        EngineMetrics::derivedIndexBytes);
    counter(
        registry,
        engine,
        "phenix.cache.hits",
        "Blocks of warm and cold rows that were in memory",
        metrics -> metrics.cacheUse().hits());
    counter(
        registry,
        engine,
        "phenix.cache.misses",
        "Blocks of warm and cold rows that had to be read",
        metrics -> metrics.cacheUse().misses());
    gauge(
        registry,
        engine,
        "phenix.wal.failed",
        "1 after a failed write of the log: nothing commits until a restart",
        metrics -> metrics.logFailed() ? 1 : 0);
    counter(
        registry,
        engine,
        "phenix.background.failures",
        "Failures of checkpoints, compaction and other background work, which is tried again",
        EngineMetrics::backgroundFailures);
    Gauge.builder("phenix.upkeep.failing", () -> engine.upkeep().failures().size())
        .description("Tasks of single tables whose last run failed; sys.upkeep_failures lists them")
        .register(registry);
    gauge(
        registry,
        engine,
        "phenix.transactions.active",
        "Open transactions",
        EngineMetrics::activeTransactions);
    gauge(
        registry,
        engine,
        "phenix.transactions.waiting",
        "Transactions that wait for a row which another one has locked",
        EngineMetrics::waitingTransactions);
    commits(registry, engine);
    Gauge.builder("phenix.sessions.active", sessions, IntSupplier::getAsInt)
        .description("Open sessions")
        .strongReference(true)
        .register(registry);
    new TierMeters(() ->
        engine.catalog().tables().values().stream()
            .flatMap(table -> engine.tierUsage(table.id()).stream())
            .toList())
        .bindTo(registry);
  }

  /** How long commits take, in the form of StatementMetrics. */
  private static void commits(MeterRegistry registry, StorageEngine engine) {
    FunctionTimer.builder(
            "phenix.commit",
            engine,
            source -> source.metrics().commitTimes().count(),
            source -> source.metrics().commitTimes().totalNanos(),
            TimeUnit.NANOSECONDS)
        .description("Time of commits that wrote, from the call to the acknowledgement")
        .register(registry);
    double[] shares = engine.metrics().commitTimes().bounds();
    for (int i = 0; i < shares.length; i++) {
      int index = i;
      String phi = shares[i] == 1 ? "1" : Double.toString(shares[i]);
      TimeGauge.builder(
              "phenix.commit.percentile",
              engine,
              TimeUnit.NANOSECONDS,
              source -> source.metrics().commitTimes().nanos()[index])
          .description("Time that a share phi of the commits did not exceed")
          .tag("phi", phi)
          .register(registry);
    }
  }

  /** Registers the meters of prepared transactions. Only the main database is scraped for all. */
  public static void bindPrepared(MeterRegistry registry, Databases databases) {
    Gauge.builder("phenix.transactions.prepared", databases, EngineMeters::preparedCount)
        .description("Transactions of all open databases that are prepared for a two-phase commit")
        .register(registry);
    Gauge.builder(
            "phenix.transactions.prepared.oldest.seconds", databases, EngineMeters::oldestPrepared)
        .description("Age of the oldest prepared transaction")
        .register(registry);
  }

  private static double preparedCount(Databases databases) {
    return ofPrepared(databases, prepared -> prepared.list().size()).sum();
  }

  private static double oldestPrepared(Databases databases) {
    return ofPrepared(databases, TwoPhaseCommit::oldestSeconds).max().orElse(0);
  }

  private static DoubleStream ofPrepared(
      Databases databases, ToDoubleFunction<TwoPhaseCommit> value) {
    return databases.openEngines().stream()
        .mapToDouble(engine -> {
          try {
            return value.applyAsDouble(engine.twoPhaseCommit());
          } catch (DatabaseException closing) {
            return 0;
          }
        });
  }

  /** Registers the meters of the memory that running statements share. */
  public static void bindMemory(MeterRegistry registry, MemoryBudget budget) {
    Gauge.builder("phenix.memory.waiting", budget, MemoryBudget::waiting)
        .description("Statements that wait for memory")
        .register(registry);
    Gauge.builder("phenix.memory.bytes", budget, MemoryBudget::reservedBytes)
        .description("Memory that running statements hold")
        .register(registry);
    Gauge.builder("phenix.memory.budget.bytes", budget, MemoryBudget::limitBytes)
        .description("Memory that running statements may hold together")
        .register(registry);
  }

  /** Registers the meter of what operators write to temporary files. */
  public static void bindSpills(MeterRegistry registry, TemporaryFolder folder) {
    FunctionCounter.builder("phenix.spill.bytes", folder, TemporaryFolder::writtenBytes)
        .description("Bytes that operators wrote to temporary files")
        .register(registry);
    FunctionCounter.builder("phenix.spill.files", folder, TemporaryFolder::createdFiles)
        .description("Temporary files that operators created")
        .register(registry);
  }

  /** Reports access events that were lost because too many came at once. */
  public static void bindAccesses(MeterRegistry registry, StorageEngine engine) {
    FunctionCounter.builder(
            "phenix.access.events.dropped", engine, source -> source.journal().droppedAccesses())
        .description("Access events that found no room on their way to the journal")
        .register(registry);
  }

  /** Registers the meters of a database that several machines keep; all 0 when one does. */
  public static void bindCluster(MeterRegistry registry, StorageEngine engine) {
    Gauge.builder(
            "phenix.cluster.leads",
            engine,
            source -> !source.members().isEmpty() && source.mayWrite() ? 1 : 0)
        .description("1 where this node leads its cluster")
        .register(registry);
    Gauge.builder("phenix.cluster.leaderless", engine, source -> isLeaderless(source) ? 1 : 0)
        .description("1 while this node belongs to a cluster and knows no leader")
        .register(registry);
    Gauge.builder(
            "phenix.cluster.lag",
            engine,
            source ->
                source.progress().stream().mapToLong(Progress::lagMillis).max().orElse(0) / 1000.0)
        .description("How far the slowest other node is behind, where this one leads")
        .baseUnit("seconds")
        .register(registry);
    Gauge.builder(
            "phenix.cluster.silent.nodes",
            engine,
            source -> source.progress().stream().filter(node -> !node.isStreaming()).count())
        .description("Other nodes that do not answer, where this one leads")
        .register(registry);
    Gauge.builder(
            "phenix.cluster.standstill",
            engine,
            source ->
                source.health().standstill() == null && source.shards().failedGroup().isEmpty()
                    ? 0
                    : 1)
        .description("1 while this node cannot follow its cluster, or a group of shards")
        .register(registry);
    FunctionCounter.builder("phenix.cluster.renewals", engine, source -> source.health().renewals())
        .description("Times that this node has reopened its database to follow its cluster")
        .register(registry);
    FunctionCounter.builder(
            "phenix.cluster.repairs", engine, source -> source.health().fetchedFiles())
        .description("Damaged files that this node has replaced by those of other nodes")
        .register(registry);
  }

  private static boolean isLeaderless(StorageEngine engine) {
    List<SharedLog.Member> members = engine.members();
    return !members.isEmpty()
        && members.stream().noneMatch(member -> member.role() == SharedLog.MemberRole.LEADER);
  }

  /** Registers the meters of what others read of tiers. */
  public static void bindMirrors(MeterRegistry registry, TierMirrors mirrors) {
    Gauge.builder("phenix.mirrors.failing", mirrors, TierMirrors::failing)
        .description("Mirrors of tables that cannot follow now")
        .register(registry);
    Gauge.builder("phenix.mirrors.lag", mirrors, TierMirrors::lagSeconds)
        .description("Age of the oldest moment that a mirror shows")
        .baseUnit("seconds")
        .register(registry);
  }

  private static void counter(
      MeterRegistry registry,
      StorageEngine engine,
      String name,
      String description,
      ToDoubleFunction<EngineMetrics> value) {
    FunctionCounter.builder(name, engine, source -> value.applyAsDouble(source.metrics()))
        .description(description)
        .register(registry);
  }

  private static void gauge(
      MeterRegistry registry,
      StorageEngine engine,
      String name,
      String description,
      ToDoubleFunction<EngineMetrics> value) {
    Gauge.builder(name, engine, source -> value.applyAsDouble(source.metrics()))
        .description(description)
        .register(registry);
  }
}

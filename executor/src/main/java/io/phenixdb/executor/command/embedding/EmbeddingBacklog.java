package io.phenixdb.executor.command.embedding;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.embedding.LaterEmbedding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The columns of a database whose vectors are made in the background. Thread-safe; one thread at a
 * time may {@link #run} it.
 */
public final class EmbeddingBacklog implements AutoCloseable {
  private static final long PAUSE_MILLIS = 200;

  private final StorageEngine engine;
  private final Supplier<Session> sessions;
  private final ValueConversion values;
  private final InstantSource clock;
  private final Map<Key, ColumnFill> fills = new ConcurrentHashMap<>();
  private final Scheduler scheduler = new Scheduler(this::countFailure);

  private record Key(long tableId, int columnId, String column) {}

  /**
   * A backlog whose worker has not started.
   *
   * @param sessions begins sessions that may change every row
   */
  public EmbeddingBacklog(
      StorageEngine engine,
      Supplier<Session> sessions,
      ValueConversion values,
      InstantSource clock) {
    this.engine = engine;
    this.sessions = sessions;
    this.values = values;
    this.clock = clock;
  }

  /** Starts the background task, which backs off in an idle database. */
  public void start(Activity activity) {
    scheduler.poll(
        "embeddings",
        PAUSE_MILLIS,
        activity,
        () -> {
          run();
          if (awaitsRetry()) {
            activity.touch();
          }
        });
  }

  /** Whether work will become due with time alone. */
  boolean awaitsRetry() {
    return statuses().stream().anyMatch(status -> status.retryMillis() != 0);
  }

  private void countFailure() {
    engine.upkeep().countFailure();
  }

  /** Gives each column its turns, until none has anything to do for now. */
  void run() {
    boolean worked = true;
    while (worked && !engine.defersToLeader() && !Thread.currentThread().isInterrupted()) {
      worked = false;
      Set<Key> present = new HashSet<>();
      for (TableDefinition table : engine.catalog().tablesWithExpressions()) {
        for (ColumnDefinition column : table.columns()) {
          String text = LaterEmbedding.textOf(column);
          if (text != null && !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
            present.add(new Key(table.id(), column.id(), column.name()));
            worked |= turn(table, column.name(), text);
          }
        }
      }
      fills.keySet().retainAll(present);
    }
  }

  private boolean turn(TableDefinition table, String column, String text) {
    ColumnFill fill =
        fills.computeIfAbsent(
            new Key(table.id(), table.columns().get(table.columnOrdinal(column)).id(), column),
            key -> new ColumnFill(table.id(), column, clock, this::countFailure));
    long version = version(table.id());
    if (!fill.isDue(version)) {
      return false;
    }
    try (Session session = sessions.get()) {
      session.setOption(SettingDefinition.EMBED_LATER, "off");
      return fill.turn(
          session, new WaitingRows(table, engine.catalog(), column, text, values), version);
    }
  }

  private long version(long tableId) {
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      TableDefinition table = transaction.catalog().table(tableId);
      return table == null ? TableReader.NO_VERSION : transaction.read(table).version();
    }
  }

  /** How far each column is that has been looked at. */
  public List<FillStatus> statuses() {
    return fills.values().stream().map(ColumnFill::status).toList();
  }

  /** Stops the task; what still waits is filled after the next opening. */
  @Override
  public void close() {
    scheduler.closeNow();
  }
}

package io.phenixdb.executor.command.time;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.Staleness;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when continuous aggregates are refreshed, and has sessions of its own do it. Thread-safe.
 *
 * <p>A view is refreshed when it is stale and its pause is over; before that when it has so many
 * spans that they slow its readers down. A pause lasts at least as long as the refresh before it.
 */
public final class BackgroundRefresh {
  /** How often it is looked whether there is a view at all. */
  public static final Duration LOOK_WITHOUT_VIEWS = Duration.ofSeconds(1);

  private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundRefresh.class);
  private static final Duration USUAL_PAUSE = Duration.ofMillis(400);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

  /** Buckets become final while no row changes. */
  private static final Duration LONGEST_PAUSE_OF_FINAL = Duration.ofMinutes(1);

  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int MANY_SPANS = 10_000;

  /** Transient errors that need no operator: concurrent work, or another node is the leader. */
  private static final Set<SqlState> PASSING =
      Set.of(
          SqlState.SERIALIZATION_FAILURE,
          SqlState.LOCK_NOT_AVAILABLE,
          SqlState.READ_ONLY_TRANSACTION);

  private final StorageEngine engine;
  private final Clock clock;
  private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();

  private volatile boolean foundStale;

  /** The last refresh of a view; {@code error} is null unless it has failed. */
  private record Attempt(Instant ended, Duration leastPause, @Nullable String error) {}

  /** Refreshes the views of a database on a schedule. */
  public BackgroundRefresh(StorageEngine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** Why the last refresh of a view in the background has failed; null when it has not. */
  public @Nullable String error(long viewId) {
    Attempt last = attempts.get(viewId);
    return last == null ? null : last.error();
  }

  /**
   * Refreshes the views that are due, those that others read first.
   *
   * @param sessions begins sessions that may do everything
   * @param closing tells whether the database is being closed, which ends its sessions
   * @return when to look again
   */
  public Duration run(Supplier<Session> sessions, BooleanSupplier closing) {
    Catalog catalog = engine.catalog();
    attempts.keySet().removeIf(viewId -> catalog.table(viewId) == null);
    List<TableDefinition> views =
        catalog.continuousAggregates().stream()
            .sorted(Comparator.comparingLong(TableDefinition::id))
            .toList();
    foundStale = false;
    for (TableDefinition view : views) {
      if (!engine.defersToLeader() && isDue(view)) {
        refresh(view, sessions, closing);
      }
    }
    return views.isEmpty() ? LOOK_WITHOUT_VIEWS : LOOK;
  }

  /** Whether the last run found a stale view, so that the next one must not wait for a client. */
  public boolean foundStale() {
    return foundStale;
  }

  private boolean isDue(TableDefinition view) {
    ContinuousAggregate continuous = Objects.requireNonNull(view.continuous());
    Staleness staleness;
    boolean becomesFinal;
    try (Transaction look = engine.beginUnrecorded()) {
      TableDefinition stale = look.catalog().table(continuous.staleTableId());
      if (stale == null) {
        return false;
      }
      staleness = Staleness.of(look.read(stale));
      becomesFinal = AggregateRetention.finalAge(view, look.catalog()) != null;
      var unused = look.commit();
    }
    foundStale = foundStale() || staleness.spans() > 0;
    Attempt last = attempts.get(view.id());
    Long refreshed = staleness.state()[StaleTable.REFRESHED_AT];
    Instant since =
        last != null
            ? last.ended()
            : Instant.EPOCH.plus(Objects.requireNonNullElse(refreshed, 0L), ChronoUnit.MICROS);
    Duration paused = Duration.between(since, clock.instant()).abs(); // Clocks are set back, too.
    if (last != null && paused.compareTo(last.leastPause()) < 0) {
      return false;
    }
    Duration pause =
        continuous.everyMicros() == 0
            ? USUAL_PAUSE
            : Duration.of(continuous.everyMicros(), ChronoUnit.MICROS);
    boolean wanted =
        staleness.spans() > 0
            || (becomesFinal
                && (staleness.state()[StaleTable.FINAL_BEFORE] == null
                    || paused.compareTo(LONGEST_PAUSE_OF_FINAL) >= 0));
    return staleness.spans() >= MANY_SPANS || (wanted && paused.compareTo(pause) >= 0);
  }

  private void refresh(TableDefinition view, Supplier<Session> sessions, BooleanSupplier closing) {
    Instant start = clock.instant();
    String error = null;
    try (Session session = sessions.get()) {
      if (closing.getAsBoolean()) {
        return;
      }
      session.setOption("lock_timeout", "100");
      try (PreparedStatement statement =
          session.prepareOnce("REFRESH MATERIALIZED VIEW " + ObjectText.name(view.name()))) {
        statement.execute(List.of(), 0, 0).close();
      }
    } catch (DatabaseException e) {
      error = PASSING.contains(e.state()) || closing.getAsBoolean() ? null : e.getMessage();
    }
    if (error != null) {
      engine.upkeep().countFailure();
    }
    if (error != null && !error.equals(error(view.id()))) {
      LOGGER.warn("continuous aggregate {} was not refreshed: {}", view.name(), error);
    }
    Instant end = clock.instant();
    Duration least = error == null ? Duration.between(start, end) : PAUSE_AFTER_FAILURE;
    attempts.put(view.id(), new Attempt(end, least, error));
  }
}

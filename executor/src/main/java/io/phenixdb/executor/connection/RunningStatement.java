package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.routine.RoutineRunner;
import io.phenixdb.executor.monitor.metrics.StatementMetrics;
import io.phenixdb.executor.monitor.workload.PlanWatch;
import io.phenixdb.executor.monitor.workload.SessionCounters;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.session.Caller;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One statement from its start to the end of its result: it owns the transaction unit, memory and
 * temporary files and the entry in the list of running statements, and releases each exactly once.
 * Confined to the session.
 */
final class RunningStatement {
  private static final int MAX_WARNINGS = 1_000;

  private final SessionServices services;
  private final SessionView view;
  private final StatementActivity activity;
  private List<String> warnings = List.of();
  private final StatementHost owner;
  private final PreparedPlan plan;
  private final String role;
  private final StatementRecorder recorder;
  private final Instant start;
  private final WorkingTime time = new WorkingTime(System::nanoTime);
  private final StatementResources resources;
  private StatementUnit unit;
  private final DeferredTriggers deferred;
  private @Nullable RoutineRunner routines;
  private boolean ended;
  private @Nullable SessionCounters counters;
  private @Nullable ScanStatistics reads;
  private int calls;
  private @Nullable PlanWatch watch;
  private boolean exhausted;
  private long rows;

  RunningStatement(
      StatementHost session,
      SessionServices services,
      StatementActivity activity,
      PreparedPlan plan,
      Instant start,
      StatementUnit unit) {
    this.services = services;
    this.view = session.environment().view();
    this.activity = activity;
    this.owner = session;
    this.plan = plan;
    this.role = session.environment().role();
    this.recorder = session.resources().recorder();
    this.start = start;
    this.resources = session.resources().limits().newResources(activity.cancellation());
    this.unit = unit;
    this.deferred = session.resources().deferredTriggers();
    session.gate().running().add(activity);
  }

  /**
   * Has it counted in pg_stat_statements when it succeeds.
   *
   * @param executions 1, or the size of a batch
   */
  void track(List<? extends @Nullable Object> values, int executions) {
    calls = executions;
    counters = plan.tracker().counters(plan.sql(), values);
    if (counters != null && counters.wantsCpuTime()) {
      time.measureCpu(services.workers().cpuClock());
    }
  }

  /** Leaves it out of pg_stat_statements after all, because it has done nothing. */
  void untrack() {
    counters = null;
  }

  /** The profile that the learner of the statement wants of this execution, or null. */
  @Nullable QueryProfile profile(PhysicalPlan query, Corrections used) {
    watch =
        counters == null
            ? null
            : services.learning().watch(counters, query, used, start.toEpochMilli());
    return watch == null ? null : watch.profile();
  }

  /** Notes that its result has no more rows. */
  void exhausted() {
    exhausted = true;
  }

  /** Counts rows that it has returned or changed. */
  void addRows(long count) {
    rows += count;
  }

  private void count(long elapsedNanos) {
    SessionCounters own = counters;
    if (own != null) {
      long cpuNanos = time.endCpu();
      long counted =
          own.add(
              calls, rows, elapsedNanos, cpuNanos < 0 ? -1 : cpuNanos + activity.helperCpuNanos());
      if (activity.tenant() instanceof StatementActivity.Tenant tenant) {
        services.statements().tenants().charge(tenant, counted);
      }
      if (reads != null) {
        own.add(reads);
      }
      if (watch != null) {
        watch.succeeded(own, elapsedNanos, exhausted, start.toEpochMilli());
      }
    }
  }

  /** The runner of its functions and triggers. */
  RoutineRunner routines() {
    if (routines == null) {
      routines = owner.routines().apply(this);
    }
    return routines;
  }

  /** Adds a warning to its result. */
  void warn(String sentence) {
    if (warnings.size() < MAX_WARNINGS) {
      warnings = Stream.concat(warnings.stream(), Stream.of(sentence)).toList();
    }
  }

  /** Ends the statement's own transaction, and continues in a new one. */
  void chain(boolean commit, Supplier<StatementUnit> next) {
    if (commit) {
      fireDeferred();
      unit.succeed(CommitWait.SLEEPING);
    } else {
      unit.fail(false, false);
    }
    unit = next.get();
    unit.transaction()
        .setCaller(
            Caller.current(),
            owner.resources().lockWaits().ofRunning(activity.cancellation()),
            true);
  }

  private void fireDeferred() {
    if (!deferred.isEmpty() && unit.commits()) {
      deferred.fireAll(unit.transaction(), routines());
    }
  }

  StatementUnit unit() {
    return unit;
  }

  List<String> warnings() {
    return warnings;
  }

  StatementActivity activity() {
    return activity;
  }

  /** How long it works. */
  WorkingTime time() {
    return time;
  }

  /** A context to run a plan in. */
  ExecutionContext context(@Nullable Object[] parameters, @Nullable QueryProfile profile) {
    ExecutionContext context = context(parameters, profile, view);
    if (plan.mayWrite()) {
      unit.transaction().setRowRules(services.referentialUpdates().within(context));
    }
    if (plan.callsRoutine()) {
      context.keepToThread();
    }
    return context;
  }

  /** A context for a statement of a routine, which may have changed the session. */
  ExecutionContext context(
      @Nullable Object[] parameters, @Nullable QueryProfile profile, SessionView session) {
    ExecutionContext context =
        new ExecutionContext(
            unit.transaction(),
            parameters,
            start,
            session,
            services.systemTables(),
            activity.cancellation(),
            activity,
            resources,
            profile);
    context.setRoutines(routines());
    if (counters != null) {
      reads = reads == null ? new ScanStatistics() : reads;
      context.countReadsIn(reads);
    }
    return context;
  }

  /** Ends it well; a failing commit makes it a failed statement. */
  void succeeded() {
    succeeded(CommitWait.SLEEPING);
  }

  /**
   * Ends it well like {@link #succeeded()}.
   *
   * @param wait how to wait for a commit of its own
   */
  void succeeded(CommitWait wait) {
    if (ended) {
      return;
    }
    try {
      fireDeferred();
      unit.succeed(
          new CommitWait() {
            @Override
            public void await(CompletableFuture<Void> applied) {
              wait.await(applied);
            }

            @Override
            public void indexing(long rows, long total) {
              activity.tell(rows, total);
              activity.cancellation().check();
            }
          });
    } catch (RuntimeException | Error failure) {
      throw failed(failure);
    }
    end();
    long elapsedNanos = time.elapsedNanos();
    metrics().completed(plan.kind(), elapsedNanos);
    count(elapsedNanos);
    recorder.completed(plan, start.toEpochMilli(), elapsedNanos);
  }

  /** Ends it with a failure and undoes its changes. Returns the error for the client. */
  DatabaseException failed(Throwable failure) {
    return failed(failure, false);
  }

  /** Ends a batch badly: of the session's own transaction the steps before the failed one stay. */
  DatabaseException failedKeepingSteps(Throwable failure) {
    return failed(failure, true);
  }

  private DatabaseException failed(Throwable failure, boolean keepSteps) {
    boolean defining =
        plan.planned() instanceof Command.ChangeCatalog
            || plan.planned() instanceof Command.ChangeAndFill
            || plan.planned() instanceof Command.Stages;
    DatabaseException translated =
        owner.environment().reported(Failures.translate(failure), role, defining);
    if (!ended) {
      try {
        unit.fail(translated.state() == SqlState.SERIALIZATION_FAILURE, keepSteps);
      } catch (RuntimeException | Error second) {
        translated.addSuppressed(second);
      }
      end();
      metrics().failed(translated.state());
      if (watch != null) {
        watch.failed(time.elapsedNanos(), start.toEpochMilli());
      }
      recorder.failed(
          plan.sql(), plan.planned(), start.toEpochMilli(), time.elapsedNanos(), translated);
    }
    return translated;
  }

  private StatementMetrics metrics() {
    return services.metrics();
  }

  private void end() {
    ended = true;
    services.registry().activity().touchForClient(); // It may have run through a backoff.
    resources.close();
    owner.gate().ended(activity);
  }

  /** Runs a step that may wait for other nodes, and ends that wait if the statement must stop. */
  <T> T cancellable(Supplier<T> step) {
    return services.engine().writesOnEveryNode()
        ? RemoteWait.checking(activity().cancellation()::check, step)
        : step.get();
  }
}

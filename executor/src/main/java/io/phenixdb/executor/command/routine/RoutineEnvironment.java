package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.engine.Transaction;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The routines of one statement, for as long as the transaction, its catalog, the role and the
 * settings stay the same. Until then a call validates no type and no plan. Confined to the
 * statement's thread.
 */
final class RoutineEnvironment {
  /** Each CALL and each EXECUTE may bring new function objects. */
  private static final int MAX_ROUTINES = 256;

  private final RoutineHost host;
  private final RoutineCache cache;
  private final PlanningContext planning;
  private final Transaction transaction;
  private final SessionView session;
  private final long planningVersion;
  private final long functionsVersion;
  private final Map<InterpretedFunction, LinkedRoutine> routines = new IdentityHashMap<>(2);
  private final Map<Long, LinkedTrigger> triggers = new HashMap<>();
  private @Nullable ExecutionContext context;

  /** The environment that holds now. */
  RoutineEnvironment(RoutineHost host, RoutineCache cache) {
    this.host = host;
    this.cache = cache;
    this.planning = host.planning();
    this.transaction = host.transaction();
    this.session = host.view();
    this.planningVersion = host.planningVersion();
    this.functionsVersion = cache.functionsVersion();
  }

  /** Whether nothing has changed that a plan, a type or a value may depend on. */
  @SuppressWarnings("ReferenceEquality")
  boolean holds() {
    return host.transaction() == transaction
        && transaction.catalog() == planning.catalog()
        && host.view() == session
        && host.planningVersion() == planningVersion
        && cache.functionsVersion() == functionsVersion;
  }

  /** A context for conversions, temporary rows and expressions without effects. */
  ExecutionContext context() {
    if (context == null) {
      context = host.execution(new @Nullable Object[0]);
    }
    return context;
  }

  /** Drops what functions have remembered of the database, which a statement may have changed. */
  void forgetContext() {
    context = null;
  }

  /** The routine that a frame runs. The function object of a frame determines its owner. */
  LinkedRoutine link(Frame frame) {
    LinkedRoutine linked = routines.get(frame.function());
    if (linked == null) {
      if (routines.size() == MAX_ROUTINES) {
        routines.clear();
      }
      linked = new LinkedRoutine(this, cache, cache.compiled(frame.definition()));
      routines.put(frame.function(), linked);
    }
    return linked;
  }

  /** What the statements of a frame are planned with. */
  PlanningContext planning(Frame frame) {
    return frame.planning(planning);
  }

  /** The trigger of a firing. */
  LinkedTrigger link(TriggerCall call) {
    LinkedTrigger linked = triggers.get(call.trigger().id());
    if (linked == null || !linked.isOf(call)) {
      linked = new LinkedTrigger(call, planning.catalog());
      triggers.put(call.trigger().id(), linked);
    }
    return linked;
  }
}

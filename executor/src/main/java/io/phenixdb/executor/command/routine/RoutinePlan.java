package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A statement of a routine that is ready to run. Confined to the session.
 *
 * @param slots the variable of each of the plan's bindings
 * @param type of its rows; without fields where it has none
 * @param expression the same without a statement, if it only computes one value; else null
 * @param callsRoutine whether it calls an interpreted function
 * @param readsTables false if it only computes with variables
 * @param tracker counts its executions for the advisor; null unless it reads or writes tables
 * @param literals the values of the parameters of a template's plan; else null
 * @param isKept whether it may serve a later execution
 */
@SuppressWarnings("ArrayRecordComponent")
record RoutinePlan(
    EmbeddedPlan plan,
    List<Slot> slots,
    DeclaredType.Row type,
    @Nullable CompiledPlan query,
    @Nullable CompiledModification modification,
    @Nullable ScalarExpression expression,
    boolean callsRoutine,
    boolean readsTables,
    @Nullable StatementTracker tracker,
    @Nullable Object @Nullable [] literals,
    boolean isKept,
    long plannedNanos) {

  /** A table that has grown asks for another plan. */
  private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * Compiles a plan. The only commands that are kept are CALL and DO: a definition carries the ids
   * of objects that are made once.
   */
  static RoutinePlan of(
      EmbeddedPlan plan,
      int limit,
      PlanRunner runner,
      @Nullable StatementTracker tracker,
      boolean mayKeep) {
    List<Slot> slots = plan.bindings().stream().map(binding -> new Slot(binding.names())).toList();
    long now = System.nanoTime();
    return switch (plan.statement()) {
      case PlannedStatement.Query query ->
          new RoutinePlan(
              plan,
              slots,
              DeclaredType.Row.of(query.columns()),
              runner.compile(limited(query.plan(), limit)),
              null,
              mayKeep ? ScalarExpression.of(query, plan.bindings(), slots) : null,
              Effects.callsRoutine(query.plan(), function -> true),
              Effects.readsTables(query.plan()),
              tracker,
              null,
              mayKeep,
              now);
      case PlannedStatement.Modification change ->
          new RoutinePlan(
              plan,
              slots,
              DeclaredType.Row.of(change.columns()),
              null,
              runner.compile(limited(change, limit)),
              null,
              Effects.callsRoutine(change.plan(), function -> true),
              true,
              tracker,
              null,
              mayKeep,
              now);
      default ->
          new RoutinePlan(
              plan,
              slots,
              DeclaredType.Row.RECORD,
              null,
              null,
              null,
              true,
              true,
              null,
              null,
              mayKeep && plan.statement() instanceof Command.RunProcedure,
              now);
    };
  }

  /** A query that makes its calls and takes its locks for its first rows alone. */
  private static PhysicalPlan limited(PhysicalPlan query, int limit) {
    return limit == RoutineSql.ALL_ROWS || !Effects.of(query)
        ? query
        : new PhysicalPlan.Limit(
            query,
            new Expression.Constant((long) limit, DataType.BIGINT),
            null,
            query.columns(),
            query.notes());
  }

  private static PlannedStatement.Modification limited(
      PlannedStatement.Modification change, int limit) {
    return change.plan() instanceof ModifyPlan.WithModifications all
            && StatementTag.of(change).equals(StatementTag.SELECT)
        ? new PlannedStatement.Modification(
            new ModifyPlan.WithModifications(
                all.parts(), limited(all.last(), limit), all.columns(), all.notes(), Set.of()),
            change.columns(),
            change.parameters())
        : change;
  }

  /** The plan of a template with the values of one of its statements. */
  RoutinePlan withLiterals(@Nullable Object[] values) {
    return new RoutinePlan(
        plan,
        slots,
        type,
        query,
        modification,
        null,
        callsRoutine,
        readsTables,
        tracker,
        values,
        isKept,
        plannedNanos);
  }

  boolean isRecent() {
    return System.nanoTime() - plannedNanos < VALID_NANOS;
  }

  /** Whether it can run again. A procedure may have committed, and COPY has consumed its input. */
  boolean isRepeatable() {
    return !(plan.statement() instanceof Command.RunProcedure
        || plan.statement() instanceof Command.CopyFrom);
  }

  /**
   * The values of its parameters; null when the variables have other types than it was planned for.
   */
  @Nullable Object @Nullable [] parameters(Scope scope, RoutineHost host) {
    if (!plan.tables().isEmpty() && !plan.tables().equals(scope.tables())) {
      return null;
    }
    if (literals != null) {
      return literals;
    }
    List<EmbeddedPlan.Binding> bindings = plan.bindings();
    List<DataType> wanted = plan.statement().parameters();
    @Nullable Object[] values = new @Nullable Object[bindings.size()];
    for (int i = 0; i < values.length; i++) {
      EmbeddedPlan.Binding binding = bindings.get(i);
      Value value =
          switch (slots.get(i).in(scope)) {
            case Variable.Scalar scalar when scalar.type().equals(binding.type()) -> scalar.whole();
            case Variable.Fields row when row.type().equals(binding.type()) ->
                binding.field() == EmbeddedPlan.Binding.WHOLE
                    ? row.whole()
                    : row.field(binding.field()).whole();
            case null, default -> null;
          };
      if (value == null) {
        return null;
      }
      values[i] =
          i >= wanted.size() || value.type().equals(wanted.get(i))
              ? value.boxed()
              : value.as(wanted.get(i), host.execution(values));
    }
    return values;
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.StatementExecutor.Limits;
import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A prepared statement of an embedded session. Confined to the session. */
final class EmbeddedStatement implements PreparedStatement {
  private final SessionGate gate;
  private final SessionEnvironment environment;
  private final PlanningWatch planning;
  private final SessionServices services;
  private final StatementExecutor executor;
  private final ParameterBinder binder;
  private PreparedPlan plan;
  private boolean planAgain;
  private boolean closed;

  EmbeddedStatement(
      SessionGate gate,
      SessionEnvironment environment,
      PlanningWatch planning,
      SessionServices services,
      StatementExecutor executor,
      ParameterBinder binder,
      PreparedPlan plan) {
    this.binder = binder;
    this.gate = gate;
    this.environment = environment;
    this.planning = planning;
    this.services = services;
    this.executor = executor;
    this.plan = plan;
  }

  @Override
  public String sql() {
    return plan.sql();
  }

  @Override
  public String tag() {
    return StatementTag.of(plan.planned());
  }

  @Override
  public List<DataType> parameters() {
    return plan.parameters();
  }

  @Override
  public List<ResultColumn> columns() {
    return plan.columns();
  }

  @Override
  public List<ResultColumn> columns(List<? extends @Nullable Object> parameters) {
    return gate.locked(() -> binder.bind(plan, parameters).plan().columns());
  }

  @Override
  public boolean returnsRows() {
    return !plan.columns().isEmpty() || plan.planned() instanceof PlannedStatement.Query;
  }

  @Override
  public @Nullable PointQuery pointQuery() {
    return KeyedRow.of(plan) == null
        ? null
        : new KeyedRowQuery(gate, environment, services, this, binder);
  }

  /** The plan of the next execution, or null when the statement is closed. */
  @Nullable PreparedPlan openPlan() {
    return closed ? null : plan;
  }

  @Override
  public Result execute(
      List<? extends @Nullable Object> parameters, long maxRows, long timeoutMillis) {
    if (maxRows < 0 || timeoutMillis < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "limits must not be negative: " + maxRows + " rows, " + timeoutMillis + " ms");
    }
    return gate.locked(() -> {
      gate.token().count(plan);
      renew(timeoutMillis);
      ParameterBinder.Bound bound = binder.bind(plan, parameters);
      return executor.execute(bound.plan(), bound.values(), new Limits(maxRows, timeoutMillis));
    });
  }

  @Override
  public long[] executeBatch(List<? extends List<? extends @Nullable Object>> parameterLists) {
    return gate.locked(() -> {
      gate.token().count(plan);
      renew(0);
      if (!plan.literals().isEmpty()) {
        // The plan of a template has parameters of its own; a batch takes the statement's.
        plan = executor.current(plan, true);
      }
      return executor.executeBatch(plan, binder, parameterLists);
    });
  }

  @Override
  public @Nullable Result insertTogether(
      List<? extends List<? extends @Nullable Object>> parameterLists, long timeoutMillis) {
    return gate.locked(() -> {
      gate.token().count(plan);
      renew(timeoutMillis);
      return executor.insertTogether(plan, binder, parameterLists, timeoutMillis);
    });
  }

  @Override
  public void refresh() {
    gate.locked(() -> {
      if (!closed && plan.reusable()) {
        plan = executor.current(plan, false);
      }
    });
  }

  private void renew(long timeoutMillis) {
    planning.limit(timeoutMillis);
    if (closed) {
      throw new DatabaseException(
          SqlState.INVALID_CURSOR_STATE, "the prepared statement is closed; prepare it again");
    }
    plan = executor.current(plan, planAgain);
    planAgain = !plan.reusable();
  }

  @Override
  public void close() {
    closed = true;
  }

  @Override
  public int recordFields() {
    PhysicalPlan last =
        switch (plan.planned()) {
          case PlannedStatement.Query query -> query.plan();
          case PlannedStatement.Modification change
              when change.plan() instanceof ModifyPlan.WithModifications all ->
              all.last();
          default -> null;
        };
    return last instanceof PhysicalPlan.Records records ? records.names().size() : 1;
  }
}

package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One evaluation of a statement: its parts in their order, and then the constraints. */
final class StatementRun {
  private final BoundStatement statement;
  private final Evaluation evaluation;
  private final Contents contents;
  private long count = Outcome.NO_COUNT;

  StatementRun(
      BoundStatement statement,
      ExecutionContext context,
      Tables tables,
      Choices choices,
      Steps steps) {
    this.statement = statement;
    Scalars scalars = new Scalars(context, steps, this::all);
    this.evaluation = new Evaluation(scalars, tables, choices, new HashMap<>());
    this.contents = new Contents(evaluation);
  }

  Possibility run() {
    try {
      PhysicalPlan plan = statement.plan();
      Rows rows = rows(plan);
      contents.finish();
      List<DataType> types = Scalars.typesOf(plan);
      Map<String, List<List<String>>> tables = new TreeMap<>();
      contents
          .changed()
          .forEach(
              (table, own) -> tables.put(table.name().toString(), Texts.of(table, own.values())));
      boolean silent = plan instanceof ModifyPlan && types.isEmpty();
      return new Possibility.Success(
          silent ? Rows.unordered(List.of()) : rows, types, count, tables);
    } catch (Violation e) {
      return new Possibility.Failure(e.state().code() + " " + e.getMessage(), true);
    } catch (DatabaseException e) {
      return new Possibility.Failure(e.state().code() + " " + e.getMessage(), false);
    }
  }

  /** The errors that the statement may raise before it reads a row. */
  List<Possibility> constantErrors() {
    List<Possibility> errors = new ArrayList<>();
    for (BoundStatement.Query query : statement.queries().values()) {
      errors.addAll(
          ConstantErrors.of(
              query.rel(),
              new Expressions(
                  evaluation.scalars(),
                  query.rel().getCluster().getRexBuilder(),
                  query.functions(),
                  (_, _) -> List.of())));
    }
    return errors;
  }

  private List<Row> all(PhysicalPlan plan) {
    return rows(plan).all(evaluation.choices());
  }

  private Rows rows(PhysicalPlan plan) {
    Scalars scalars = evaluation.scalars();
    return switch (plan) {
      case PhysicalPlan.WorkingTable table ->
          statement.queries().get(table.name()) instanceof BoundStatement.Query query
              ? new Queries(evaluation, query.rel().getCluster().getRexBuilder(), query.functions())
                  .rows(query.rel(), Environment.EMPTY)
              : evaluation.workingTable(table.name());
      case PhysicalPlan.Values values ->
          Rows.ordered(
              values.rows().stream()
                  .map(row -> scalars.compileAll(row, List.of()).apply(Row.EMPTY))
                  .toList());
      case PhysicalPlan.Project project ->
          rows(project.input())
              .map(scalars.compileAll(project.expressions(), Scalars.typesOf(project.input())));
      case PhysicalPlan.WithQueries with -> after(with.queries(), with.last());
      case ModifyPlan.WithModifications with -> {
        Rows rows = after(with.parts(), with.last());
        count = Outcome.NO_COUNT;
        yield rows;
      }

      case ModifyPlan.OfTable change -> {
        Rows rows = new Modification(evaluation, contents, change).run(rows(change.input()));
        count = rows.size();
        yield rows;
      }
      default -> throw new NotEvaluated("the operator " + plan.getClass().getSimpleName());
    };
  }

  private Rows after(List<PhysicalPlan.NamedQuery> parts, PhysicalPlan last) {
    for (PhysicalPlan.NamedQuery part : parts) {
      Rows rows = Rows.of(rows(part.plan()).settled(evaluation.choices()));
      evaluation.workingTables().put(part.name(), rows);
    }
    return rows(last);
  }
}

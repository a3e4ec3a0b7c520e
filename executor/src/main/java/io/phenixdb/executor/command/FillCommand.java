package io.phenixdb.executor.command;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogChange.AlterTable;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.InitialValue;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs catalog changes for which SQL expressions compute or check existing rows. Used once. */
final class FillCommand {
  private final PlanRunner runner;
  private final Definition definition;
  private final SchemaChange change;
  private final CommandContext context;
  private final Catalog before;

  FillCommand(PlanRunner runner, Definition definition) {
    this.runner = runner;
    this.definition = definition;
    this.change = definition.change();
    this.context = definition.context();
    this.before = context.transaction().catalog();
  }

  /** Existing rows hold NULL until they are filled, so a NOT NULL column is nullable in between. */
  void run(Command.ChangeAndFill command) {
    command.changes().forEach(context.activity()::begins);
    context.lockRoles(command.changes()).forEach(definition::add);
    if (command.constants().isEmpty() || !addWithoutFilling(command)) {
      boolean relaxed = false;
      for (CatalogChange each : command.changes()) {
        CatalogChange first = each instanceof AlterTable alter ? relaxed(alter, context) : each;
        relaxed |= !first.equals(each);
        definition.add(first);
      }
      for (Command.Fill fill : command.fills()) {
        if (fill.online() == null || !fillOnline(fill.online())) {
          fillUnderLock(fill.statement());
        }
      }
      if (relaxed) {
        command.changes().stream().filter(AlterTable.class::isInstance).forEach(definition::add);
      }
    }
    command.after().forEach(definition::add);
  }

  /** Returns false if storage cannot do it. */
  private boolean fillOnline(Substatement statement) {
    if (!(plan(statement) instanceof ModifyPlan.Update update)) {
      return false;
    }
    TableDefinition table = update.table();
    TableDefinition old = requireNonNull(before.table(table.id()));
    List<ColumnDefinition> filled =
        table.columns().stream()
            .filter(column -> old.ordinalOf(column.id()) < 0)
            .filter(column ->
                column.isGenerated() || update.assigned().contains(table.ordinalOf(column.id())))
            .toList();
    if (!change.supportsPass(table, filled)) {
      return false;
    }
    CompiledModification compiled = runner.compile(update);
    change.forEachRow(
        table,
        filled,
        results -> {
          ExecutionContext execution =
              context.execution(new Object[] {ScanRequest.UNPROCESSED}, null);
          execution.keepToThread(); // The other processors are left to the writers.
          compiled.preview(execution, results);
        });
    return true;
  }

  private void fillUnderLock(Substatement statement) {
    ModifyPlan plan = plan(statement);
    change.lock();
    if (plan instanceof ModifyPlan.Update update) {
      context.transaction().lock(update.table(), LockMode.SHARE_ROW_EXCLUSIVE, false);
    }
    definition.complete();
    var _ =
        runner.modify(
            plan, context.execution(new @Nullable Object[0], null).withTriggers(Triggers.NONE));
  }

  /** It includes the rows that a policy hides, and spares them the checks that are NOT VALID. */
  private ModifyPlan plan(Substatement statement) {
    ModifyPlan plan = ((PlannedStatement.Modification) context.planUnlimited(statement)).plan();
    if (!(plan instanceof ModifyPlan.Update update)) {
      return plan;
    }
    List<ModifyPlan.Check> checks =
        update.checks().stream()
            .filter(check ->
                !(check.rule() == ModifyPlan.Check.Rule.CONSTRAINT
                    && update.table().check(check.name()) instanceof CheckDefinition own
                    && own.notValid()))
            .toList();
    return new ModifyPlan.Update(
        update.table(),
        update.partitionId(),
        update.input(),
        update.assigned(),
        checks,
        update.returning(),
        update.columns(),
        update.notes());
  }

  /**
   * Adds columns with a value that all existing rows have from now on, so that no row is written.
   *
   * @return false when nothing was done: a value has another type, or the transaction has rows of
   *     its own
   */
  private boolean addWithoutFilling(Command.ChangeAndFill command) {
    List<CatalogChange> changes = new ArrayList<>();
    for (CatalogChange each : command.changes()) {
      if (!(each instanceof AlterTable alter)) {
        changes.add(each);
        continue;
      }
      if (context.transaction().hasRowsOf(alter.table().id())) {
        return false;
      }
      List<ColumnDefinition> columns = new ArrayList<>();
      for (ColumnDefinition column : alter.table().columns()) {
        ColumnVector value =
            command.constants().get(column.id()) instanceof Substatement constant
                ? evaluate(constant)
                : null;
        // A constant may have a narrower type than it was cast to, as an interval of whole days
        // has.
        if (value != null && !layouts(value.type()).equals(layouts(column.type().shown()))) {
          return false;
        }
        columns.add(
            value == null ? column : column.withInitial(InitialValue.text(value, column.type())));
      }
      changes.add(new AlterTable(alter.table().withColumns(columns)));
    }
    definition.apply(changes);
    return true;
  }

  private ColumnVector evaluate(Substatement constant) {
    PlannedStatement.Query query = (PlannedStatement.Query) context.planUnlimited(constant);
    return runner
        .rows(query.plan(), context.execution(new @Nullable Object[0], null))
        .getFirst()
        .column(0);
  }

  private static List<Layout> layouts(DataType type) {
    return type.parts().map(DataType::layout).toList();
  }

  private static TableDefinition withColumns(
      TableDefinition table, UnaryOperator<ColumnDefinition> change) {
    return table.withColumns(table.columns().stream().map(change).toList());
  }

  private static AlterTable relaxed(AlterTable alter, CommandContext context) {
    TableDefinition table = alter.table();
    TableDefinition before = context.transaction().catalog().table(table.id());
    if (before == null) {
      return alter;
    }
    Set<Integer> known = new HashSet<>();
    before.columns().forEach(column -> known.add(column.id()));
    return new AlterTable(
        withColumns(
            table, column -> known.contains(column.id()) ? column : column.withNullable(true)));
  }
}

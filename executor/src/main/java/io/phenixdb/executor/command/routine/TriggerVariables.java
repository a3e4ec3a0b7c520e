package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The variables that a trigger function begins with. Stateless. */
final class TriggerVariables {
  private TriggerVariables() {}

  /** The variables of an expression that reads only OLD and NEW. */
  static Scope ofCondition(TriggerCall call, ExecutionContext context) {
    return of(call, call.trigger().relationId(), VariableConflict.ERROR, Map.of(), context);
  }

  static Scope of(
      TriggerCall call,
      long relationId,
      VariableConflict conflict,
      Map<String, Rows> tables,
      ExecutionContext context) {
    TriggerDefinition trigger = call.trigger();
    QualifiedName table =
        context.transaction().catalog().view(relationId) instanceof ViewDefinition view
            ? view.name()
            : call.table().name();
    Scope scope = new Scope("", conflict, tables);
    DeclaredType.Row type = type(call.table(), relationId);
    int[] ordinals = ordinals(call.table(), type);
    scope
        .declare(TriggerFunctions.NEW, new Variable.Fields(TriggerFunctions.NEW, type))
        .assign(new Row(type, visible(call.newRow(), ordinals)), context);
    scope
        .declare(TriggerFunctions.OLD, new Variable.Fields(TriggerFunctions.OLD, type))
        .assign(new Row(type, visible(call.oldRow(), ordinals)), context);
    scope.declare("tg_op", Value.of(call.event().name()));
    scope.declare("tg_name", Value.of(trigger.name()));
    scope.declare("tg_when", Value.of(context.transaction().catalog().timingOf(trigger)));
    scope.declare("tg_level", Value.of(trigger.eachRow() ? "ROW" : "STATEMENT"));
    scope.declare("tg_relname", scope.declare("tg_table_name", Value.of(table.name())));
    scope.declare("tg_table_schema", Value.of(context.schemaName(table.schema())));
    scope.declare("tg_relid", Value.of(ObjectIds.of(relationId)));
    scope.declare("tg_nargs", new Value(DataType.INTEGER, (long) trigger.arguments().size()));
    scope.declare(
        "tg_argv",
        new Value(
            DataType.array(DataType.VARCHAR),
            trigger.arguments().isEmpty()
                ? null
                : trigger.arguments().stream().map(text -> Value.of(text).boxed()).toArray()));
    return scope;
  }

  /** The rows of a table or of one of its partitions, which may order the columns differently. */
  static DeclaredType.Row type(TableDefinition table, long relationId) {
    return table.partitioning() == null
            || table.visibleColumns(relationId).equals(table.visibleColumns())
        ? DeclaredType.Row.of(table)
        : new DeclaredType.Row(
            table.visibleColumns(relationId).stream()
                .map(column -> new DeclaredType.Field(column.name(), column.type()))
                .toList());
  }

  /** The ordinals of the columns that are named like the fields of a type. */
  static int[] ordinals(TableDefinition table, DeclaredType.Row type) {
    return type.named() instanceof RowType own && own.id() == table.id()
        ? ordinals(table)
        : type.fields().stream().mapToInt(field -> table.columnOrdinal(field.name())).toArray();
  }

  /** The ordinals of the columns that NEW and OLD have. */
  static int[] ordinals(TableDefinition table) {
    return IntStream.range(0, table.columns().size())
        .filter(i -> !table.columns().get(i).isHidden())
        .toArray();
  }

  private static @Nullable Object @Nullable [] visible(
      @Nullable Object @Nullable [] row, int[] ordinals) {
    return row == null ? null : Arrays.stream(ordinals).mapToObj(i -> row[i]).toArray();
  }
}

package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The variables that a trigger function begins with. Immutable. */
final class TriggerVariables {
  private final DeclaredType.Row type;
  private final int[] ordinals;

  /** Those that do not depend on the row or the event. */
  private final List<Constant> constants = new ArrayList<>();

  private final Value tableName;

  private record Constant(String name, Value value) {}

  TriggerVariables(
      TriggerDefinition trigger, TableDefinition table, long relationId, ExecutionContext context) {
    Catalog catalog = context.transaction().catalog();
    QualifiedName name =
        catalog.view(relationId) instanceof ViewDefinition view ? view.name() : table.name();
    type = type(table, relationId);
    ordinals = ordinals(table, type);
    tableName = Value.of(name.name());
    add("tg_name", Value.of(trigger.name()));
    add("tg_when", Value.of(catalog.timingOf(trigger)));
    add("tg_level", Value.of(trigger.eachRow() ? "ROW" : "STATEMENT"));
    add("tg_table_schema", Value.of(context.schemaName(name.schema())));
    add("tg_relid", Value.of(ObjectIds.of(relationId)));
    add("tg_nargs", new Value(DataType.INTEGER, (long) trigger.arguments().size()));
    add(
        "tg_argv",
        new Value(
            DataType.array(DataType.VARCHAR),
            trigger.arguments().isEmpty()
                ? null
                : trigger.arguments().stream().map(text -> Value.of(text).boxed()).toArray()));
  }

  private void add(String name, Value value) {
    constants.add(new Constant(name, value));
  }

  /** The type of NEW and OLD. */
  DeclaredType.Row rowType() {
    return type;
  }

  /** Declares the variables of a firing in an empty scope, and returns that. */
  Scope declareIn(Scope scope, TriggerCall call, ExecutionContext context) {
    scope
        .declare(TriggerFunctions.NEW, new Variable.Fields(TriggerFunctions.NEW, type))
        .assign(visible(call.newRow()), context);
    scope
        .declare(TriggerFunctions.OLD, new Variable.Fields(TriggerFunctions.OLD, type))
        .assign(visible(call.oldRow()), context);
    scope.declare("tg_op", Value.of(call.event().name()));
    scope.declare("tg_relname", scope.declare("tg_table_name", tableName));
    for (Constant constant : constants) {
      scope.declare(constant.name(), constant.value());
    }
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

  private Row visible(@Nullable Object @Nullable [] row) {
    if (row == null) {
      return new Row(type, null);
    }
    @Nullable Object[] values = new @Nullable Object[ordinals.length];
    Arrays.setAll(values, i -> row[ordinals[i]]);
    return new Row(type, values);
  }
}

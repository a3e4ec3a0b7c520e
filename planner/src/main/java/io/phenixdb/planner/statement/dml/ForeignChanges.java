package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.optimizer.adapter.jdbc.ForeignRelation;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The planning rules for statements that change a foreign table. */
final class ForeignChanges {
  private ForeignChanges() {}

  /**
   * How an INSERT reaches the source; null for a local table.
   *
   * @param given ordinals of the columns that the statement has values for
   * @param defaulted ordinals of the columns that it has DEFAULT for
   */
  static ModifyPlan.@Nullable ForeignInsert insert(
      TargetTable target, Set<Integer> given, Set<Integer> defaulted, StatementScope scope) {
    TableDefinition table = target.definition();
    if (!table.isForeign()) {
      return null;
    }
    ViewRows view = target.view();
    PlanningContext user = view == null ? scope.context() : scope.context().withUser(view.user());
    Set<Integer> omitted = new HashSet<>();
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      if (!given.contains(ordinal) && isNull(target.defaultValue(ordinal, scope))) {
        omitted.add(ordinal);
      } else if (defaulted.contains(ordinal)) {
        requireLocalDefault(target, ordinal, scope, "in some rows only");
      }
    }
    return new ModifyPlan.ForeignInsert(
        ForeignRelation.login(user.catalog().serverOf(table), user), Set.copyOf(omitted));
  }

  /**
   * Raises 0A000 for a DEFAULT that only the source knows, where it cannot be left to the source.
   */
  static void requireLocalDefault(
      TargetTable target, int ordinal, StatementScope scope, String where) {
    TableDefinition table = target.definition();
    if (table.isForeign() && isNull(target.defaultValue(ordinal, scope))) {
      throw StatementErrors.unsupported(
          null,
          "the source's DEFAULT of column \"%s\" of foreign table %s cannot be used %s"
              .formatted(table.columns().get(ordinal).name(), table.name(), where),
          "write the value, or declare a default for the column");
    }
  }

  static boolean isNull(Expression value) {
    return value instanceof Expression.Cast cast
        ? isNull(cast.operand())
        : value instanceof Expression.Constant constant && constant.value() == null;
  }

  /** Raises 0A000 for the changes that need the local storage of a table. */
  static void requireSupported(ModifyPlan plan, SqlNode place) {
    switch (plan) {
      case ModifyPlan.Insert insert when insert.onConflict() != null ->
          refuse(insert.table(), "ON CONFLICT", place);
      case ModifyPlan.Insert _, ModifyPlan.Update _, ModifyPlan.Delete _ -> {}
      case ModifyPlan.Merge merge -> refuse(merge.table(), "MERGE", place);

      case ModifyPlan.WithModifications all -> {
        for (PhysicalPlan part : all.inputs()) {
          if (part instanceof ModifyPlan.OfTable change) {
            refuse(change.table(), "a change in a statement with a data-modifying WITH", place);
          }
        }
      }
    }
  }

  private static void refuse(TableDefinition table, String what, SqlNode place) {
    if (table.isForeign()) {
      throw StatementErrors.unsupported(
          place, what + " is not supported for the foreign table " + table.name(), null);
    }
  }
}

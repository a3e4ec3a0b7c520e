package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowRules;
import java.util.ArrayList;
import java.util.List;

/** Plans the rules of a table for rows that a referential action changes. Stateless. */
public final class ReferentialUpdatePlanner {
  private ReferentialUpdatePlanner() {}

  /** Row policies do not apply, as in PostgreSQL. */
  public static ReferentialUpdate plan(RowRules.Change change, StatementScope scope) {
    TableDefinition table = change.table();
    TargetTable target = new TargetTable(table, table.name().name(), null, null);
    List<Expression> row = new ArrayList<>();
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      DataType type = table.columns().get(ordinal).type();
      row.add(
          change.toDefaults() && change.columns().contains(ordinal)
              ? ScalarList.cast(target.defaultValue(ordinal, scope), type)
              : new Expression.Column(ordinal, type));
    }
    GeneratedColumns generated = target.generated(scope);
    return new ReferentialUpdate(
        generated.computed(row, generated.affectedBy(change.columns())), target.checks(scope));
  }
}

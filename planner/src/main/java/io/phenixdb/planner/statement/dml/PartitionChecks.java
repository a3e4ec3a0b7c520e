package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The partition constraints on new rows. */
record PartitionChecks(TableDefinition table, StatementScope scope) {

  /**
   * The checks.
   *
   * @param named the partition that the statement names, or null
   * @param stored whether NOT VALID constraints are left out
   */
  List<ModifyPlan.Check> of(@Nullable ViewDefinition named, boolean stored) {
    PartitionConditions conditions = new PartitionConditions(table);
    List<ModifyPlan.Check> checks = new ArrayList<>();
    if (conditions.ofTable() instanceof String inAny) {
      checks.add(check("any partition", overKeys(inAny), ModifyPlan.Check.Rule.PARTITION));
    }
    if (named != null) {
      checks.add(within(named));
    }
    for (Partitioning.Partition partition :
        Objects.requireNonNull(table.partitioning()).allSpecial().toList()) {
      UnaryOperator<SqlNode> own =
          condition -> Trees.when(overKeys(conditions.within(partition.viewId())), condition, null);
      for (ColumnDefinition column : table.columns()) {
        if (partition.notNull().contains(column.id())) {
          checks.add(
              check(
                  column.name(),
                  own.apply(Trees.isNotNull(Trees.name(column.name()))),
                  ModifyPlan.Check.Rule.NOT_NULL));
        }
      }
      partition.checks().stream()
          .filter(check -> !stored || !check.notValid())
          .forEach(check ->
              checks.add(
                  check(
                      check.name(),
                      own.apply(StoredExpression.of(table.id(), check.sql())),
                      ModifyPlan.Check.Rule.CONSTRAINT)));
    }
    return checks;
  }

  /** NOT NULL as checks. For an INSERT that names a partition, it comes before the bound. */
  Stream<ModifyPlan.Check> notNull() {
    return table.visibleColumns().stream()
        .filter(column -> !column.nullable())
        .map(ColumnDefinition::name)
        .map(
            name -> check(name, Trees.isNotNull(Trees.name(name)), ModifyPlan.Check.Rule.NOT_NULL));
  }

  /** That a row is within the bound of a partition. */
  ModifyPlan.Check within(ViewDefinition partition) {
    return check(
        ModifyPlan.Check.OF_PARTITION + partition.name().name(),
        overKeys(new PartitionConditions(table).within(partition.id())),
        ModifyPlan.Check.Rule.PARTITION);
  }

  private ModifyPlan.Check check(String name, SqlNode condition, ModifyPlan.Check.Rule rule) {
    return new ModifyPlan.Check(name, scope.storedExpression(condition, table), rule);
  }

  private SqlNode overKeys(String condition) {
    return new PartitionConditions(table).bound(condition, scope.context().catalog());
  }
}

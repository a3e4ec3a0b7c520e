package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Sql;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the relation that TG_RELID and TG_TABLE_NAME mean. That of a row trigger is the partition
 * of its row. Confined to the statement's thread.
 */
final class TriggerRelations {
  /** The search takes a query for each row, so it runs only if a function can see its result. */
  private static final Pattern VARIABLES = Pattern.compile("(?i)tg_(table_|rel)");

  private final RoutineRunner routines;

  /** By table and row variable. Their text grows with the number of partitions. */
  private final IdentityHashMap<TableDefinition, Map<String, Sql>> searches =
      new IdentityHashMap<>(0);

  TriggerRelations(RoutineRunner routines) {
    this.routines = routines;
  }

  /** The id of the relation for a function with a body. */
  long of(TriggerCall call, String body) {
    if (call.table().partitioning() == null
        || !call.trigger().eachRow()
        || (call.table().partitioning().ofView(call.trigger().relationId())
                instanceof Partitioning.Partition own
            && own.partitioning() == null)
        || (!VARIABLES.matcher(body).find()
            && call.table().partitioning().all().allMatch(each -> each.columnOrder().isEmpty()))) {
      return call.trigger().relationId();
    }
    PartitionConditions conditions = new PartitionConditions(call.table());
    Sql search =
        searches
            .computeIfAbsent(call.table(), _ -> new HashMap<>())
            .computeIfAbsent(
                call.rowVariable(), row -> Sql.ofExpression(conditions.objectIdOf(row), -1));
    Statements statements = routines.overRows(call, conditions::binding);
    return statements.number(search, routines.rowsOf(call, statements), "a partition")
        - ObjectIds.FIRST_OWN;
  }
}

package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * The triggers of a table with an INTERVAL and partitions as pg_dump writes them. It writes one
 * plain table, so the partitions that a row trigger fires for become a part of its WHEN condition.
 * Stateless.
 */
public final class FlattenedTriggers {
  private FlattenedTriggers() {}

  /** A trigger of the whole table that fires for the same rows. */
  public static TriggerDefinition of(TriggerDefinition trigger, Catalog catalog) {
    TableDefinition table = catalog.table(trigger.tableId());
    if (!trigger.eachRow()
        || table == null
        || !(table.partitioning() instanceof Partitioning all)
        || all.isComplete()) {
      return trigger;
    }
    List<String> conditions = new ArrayList<>();
    if (trigger.relationId() != table.id()) {
      conditions.add(within(trigger.relationId(), trigger, table));
    }
    trigger.disabledPartitions().stream()
        .filter(id -> all.ofView(id) != null)
        .forEach(id -> conditions.add(within(id, trigger, table) + " IS NOT TRUE"));
    if (conditions.isEmpty()) {
      return trigger;
    }
    if (trigger.condition() != null) {
      conditions.add("(" + trigger.condition() + ")");
    }
    return trigger
        .named(name(trigger, catalog))
        .moved(table.id(), 0)
        .with(trigger.columns(), String.join(" AND ", conditions));
  }

  /** Partitions may have triggers of one name, which a single table cannot. */
  private static String name(TriggerDefinition trigger, Catalog catalog) {
    boolean shared =
        trigger.relationId() != trigger.tableId()
            && catalog.triggersOf(trigger.tableId()).stream()
                .anyMatch(
                    other -> other.id() != trigger.id() && other.name().equals(trigger.name()));
    return shared ? trigger.name() + " " + catalog.relationOf(trigger).name() : trigger.name();
  }

  /** Whether the row that fires a trigger is in a partition. */
  private static String within(long partitionId, TriggerDefinition trigger, TableDefinition table) {
    String ofOld = within(partitionId, TriggerFunctions.OLD, table);
    String ofNew = within(partitionId, TriggerFunctions.NEW, table);
    if (!trigger.events().contains(TriggerDefinition.Event.INSERT)) {
      return ofOld;
    }
    return trigger.events().contains(TriggerDefinition.Event.DELETE)
        ? "(CASE WHEN old IS NULL THEN " + ofNew + " ELSE " + ofOld + " END)"
        : ofNew;
  }

  private static String within(long partitionId, String row, TableDefinition table) {
    SqlNode bound =
        Calls.withNames(
            new PartitionConditions(table).syntax(partitionId),
            name ->
                name.isSimple() && table.columnOrdinal(name.getSimple()) >= 0
                    ? Trees.name(row, name.getSimple())
                    : name);
    return "(" + CanonicalText.of(bound) + ")";
  }
}

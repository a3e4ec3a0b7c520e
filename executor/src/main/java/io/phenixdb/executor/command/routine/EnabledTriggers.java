package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.Triggers.Change;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds and runs the triggers that the changes of one statement fire. Confined to its thread. */
final class EnabledTriggers {
  private final RoutineRunner routines;
  private final RoutineHost host;
  private final Map<Long, List<TriggerDefinition>> byTable = new HashMap<>();

  /** The position of the transaction at which the statement reads. */
  private final int start;

  EnabledTriggers(RoutineRunner routines, RoutineHost host) {
    this.routines = routines;
    this.host = host;
    this.start = CommandScope.startOf(host.transaction());
  }

  /** The triggers of a table and its partitions, in the order of their names. */
  List<TriggerDefinition> of(TableDefinition table) {
    return byTable.computeIfAbsent(
        table.id(),
        id ->
            catalog().triggersOf(id).stream()
                .filter(each -> each.fires(host.isReplica()))
                .toList());
  }

  /** The BEFORE or AFTER triggers for the rows of a change. */
  List<TriggerDefinition> forRows(Change change, boolean before) {
    return of(change.table()).stream()
        .filter(each -> each.eachRow() && each.before() == before && matches(each, change))
        .toList();
  }

  /** The same for the statement. Only those of the relation that it {@link #named} fire. */
  List<TriggerDefinition> forStatement(Change named, boolean before) {
    long relationId = AfterTriggers.Relation.of(named).id();
    return of(named.table()).stream()
        .filter(each -> !each.eachRow() && each.before() == before && matches(each, named))
        .filter(each -> each.relationId() == relationId)
        .toList();
  }

  private boolean matches(TriggerDefinition trigger, Change change) {
    return trigger.events().contains(change.event())
        && (change.event() != Event.UPDATE
            || trigger.columns().isEmpty()
            || trigger.columns().stream()
                .anyMatch(column -> isUpdated(change.table().columnOrdinal(column), change)));
  }

  /** A BEFORE trigger may change any column, so with one every generated column counts. */
  private boolean isUpdated(int ordinal, Change change) {
    return change.assigned().contains(ordinal)
        || (change.table().columns().get(ordinal).isGenerated()
            && catalog().triggersOf(change.table().id()).stream()
                .anyMatch(each ->
                    each.before() && each.eachRow() && each.events().contains(Event.UPDATE)));
  }

  /** The change of a table that inherits, as one of the ancestor that the statement names. */
  Change named(Change change) {
    if (change.partitionId() == 0
        || !(catalog().table(change.partitionId()) instanceof TableDefinition ancestor)) {
      return change;
    }
    List<Integer> assigned =
        change.assigned().stream()
            .map(ordinal -> ancestor.columnOrdinal(change.table().columns().get(ordinal).name()))
            .toList();
    return new Change(ancestor, change.event(), assigned, 0);
  }

  /** Whether a change deletes or assigns a key that a foreign key refers to. */
  boolean releasesKeys(Change change) {
    long tableId = change.table().id();
    return change.event() != Event.INSERT
        && catalog().childrenOf(tableId).stream()
            .flatMap(child -> child.foreignKeysTo(tableId))
            .anyMatch(key ->
                change.event() == Event.DELETE
                    || !Collections.disjoint(key.referencedColumns(), change.assigned()));
  }

  /**
   * Runs the function of a trigger. One that is not volatile sees no write of the statement.
   *
   * @return as {@link RoutineRunner#fire(TriggerCall, Map)}
   */
  @Nullable Row run(TriggerCall call, Map<String, Rows> tables) {
    if (call.trigger().traits().builtIn() != null
        || TriggerFunctions.of(call.trigger(), catalog()).isVolatile()) {
      return routines.fire(call, tables);
    }
    try (var _ = CommandScope.at(host.transaction(), start)) {
      return routines.fire(call, tables);
    }
  }

  /** Whether the condition of a trigger holds. */
  boolean applies(TriggerCall call) {
    return routines.applies(call);
  }

  private Catalog catalog() {
    return host.transaction().catalog();
  }
}

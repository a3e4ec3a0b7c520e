package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A trigger of one relation. A partition has a copy of each row trigger above it. Immutable.
 *
 * @param parentOid that of the trigger that it is a copy of, or 0
 * @param enforced the constraint that it stands for if it is {@linkplain InternalTriggers internal}
 */
public record TableTrigger(
    long oid,
    long parentOid,
    TriggerDefinition definition,
    long functionOid,
    @Nullable TableConstraint enforced) {
  private TableTrigger(long oid, long parentOid, TriggerDefinition own) {
    this(oid, parentOid, own, functionOf(own), null);
  }

  private static long functionOf(TriggerDefinition trigger) {
    return trigger.traits().builtIn() instanceof TriggerDefinition.BuiltIn function
        ? BuiltInFunctions.ofTriggers(function.name().toLowerCase(Locale.ROOT))
        : ObjectIds.of(trigger.functionId());
  }

  /** The triggers of a table or a view, in the order in which they run. */
  static List<TableTrigger> of(CatalogObjects objects, long id) {
    Catalog catalog = objects.catalog();
    long ownerId = catalog.partitioned(id) instanceof TableDefinition whole ? whole.id() : id;
    List<TableTrigger> triggers = new ArrayList<>();
    for (TriggerDefinition trigger : catalog.triggersOf(ownerId)) {
      if (trigger.relationId() == id) {
        triggers.add(new TableTrigger(ObjectIds.of(trigger.id()), 0, trigger));
      }
    }
    if (objects.partition(id) instanceof PartitionTable partition) {
      ToLongFunction<String> oids = NamedIds.inheritedBy(partition.id());
      for (TableTrigger above : of(objects, partition.parentId())) {
        TriggerDefinition trigger = above.definition();
        if (trigger.eachRow()) {
          triggers.add(
              new TableTrigger(
                  oids.applyAsLong(trigger.name()), above.oid(), trigger.moved(ownerId, id)));
        }
      }
      triggers.sort(Comparator.comparing(trigger -> trigger.definition().name()));
    }
    return triggers;
  }

  boolean isDisabled() {
    return definition.traits().disabled()
        || definition.disabledPartitions().contains(definition.relationId());
  }
}

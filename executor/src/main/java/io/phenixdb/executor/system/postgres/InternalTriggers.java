package io.phenixdb.executor.system.postgres;

import static io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction.NO_ACTION;
import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * Derives the triggers by which PostgreSQL enforces the foreign keys and deferrable keys of one
 * table or partition. They exist only in pg_catalog. Used once.
 */
final class InternalTriggers {
  private final CatalogObjects objects;
  private final long id;
  private final List<TableTrigger> triggers = new ArrayList<>();
  private final Set<Long> taken = new HashSet<>();
  private List<TableTrigger> above = List.of();

  InternalTriggers(CatalogObjects objects, long id) {
    this.objects = objects;
    this.id = id;
  }

  List<TableTrigger> read() {
    objects.triggersOf(id).forEach(trigger -> taken.add(trigger.oid()));
    long storedId = id;
    if (objects.partition(id) instanceof PartitionTable partition) {
      above = objects.internalTriggersOf(partition.parentId());
      storedId = partition.whole().id();
    }
    for (TableConstraint own : objects.constraintsOf(id)) {
      if (own.foreign() == null && own.index() != null && own.isDeferrable()) {
        add(
            own,
            "unique_key_recheck",
            0,
            true,
            requireNonNull(own.ofIndex()).disabled(),
            Event.INSERT,
            Event.UPDATE);
      } else if (own.foreign() instanceof ForeignKeyDefinition key
          // The copies for the partitions of the referenced table check nothing.
          && requireNonNull(own.referenced()).id() == key.referencedTableId()) {
        long from = key.referencedTableId();
        add(own, "RI_FKey_check_ins", from, true, key.childDisabled(), Event.INSERT);
        add(own, "RI_FKey_check_upd", from, true, key.childDisabled(), Event.UPDATE);
      }
    }
    List<TableDefinition> children = objects.catalog().childrenOf(storedId);
    for (long childId : children.stream().map(TableDefinition::id).sorted().toList()) {
      for (TableConstraint other : objects.constraintsOf(childId)) {
        if (other.foreign() instanceof ForeignKeyDefinition key
            && requireNonNull(other.referenced()).id() == id) {
          addAction(other, key.onDelete(), Event.DELETE);
          addAction(other, Objects.requireNonNullElse(key.onUpdate(), NO_ACTION), Event.UPDATE);
        }
      }
    }
    return triggers;
  }

  private void addAction(TableConstraint key, ReferentialAction action, Event event) {
    String function = action.name().replace("_", "") + "_" + event.name().substring(0, 3);
    add(
        key,
        "RI_FKey_" + function.toLowerCase(Locale.ROOT),
        requireNonNull(key.table()).id(),
        action == NO_ACTION,
        requireNonNull(key.foreign()).parentDisabled(),
        event);
  }

  /**
   * Adds a trigger.
   *
   * @param fromId the table at the other end of a foreign key, or 0
   * @param deferrable whether it is put off together with its constraint
   */
  private void add(
      TableConstraint key,
      String function,
      long fromId,
      boolean deferrable,
      boolean disabled,
      Event... events) {
    long oid;
    int attempt = 0;
    do {
      oid = ObjectIds.inherited(id, key.oid() + function, attempt++);
    } while (!taken.add(oid));
    long functionOid = BuiltInFunctions.ofTriggers(function);
    long parentOid =
        above.stream()
            .filter(each -> fromId != 0 && each.functionOid() == functionOid)
            .filter(each -> requireNonNull(each.enforced()).oid() == key.parentOid())
            .mapToLong(TableTrigger::oid)
            .findFirst()
            .orElse(0);
    String prefix =
        switch (key.kind()) {
          case TableConstraint.FOREIGN_KEY ->
              function.contains("check") ? "RI_ConstraintTrigger_c_" : "RI_ConstraintTrigger_a_";
          case TableConstraint.PRIMARY_KEY -> "PK_ConstraintTrigger_";
          default -> "Unique_ConstraintTrigger_";
        };
    TriggerDefinition.Options options =
        new TriggerDefinition.Options(
            null,
            null,
            deferrable && key.isDeferrable(),
            deferrable && key.isDeferred(),
            disabled,
            0,
            null,
            null,
            null,
            new TriggerDefinition.Constraint(fromId));
    TriggerDefinition trigger =
        new TriggerDefinition(
            0,
            prefix + oid,
            id,
            false,
            List.of(events),
            List.of(),
            null,
            true,
            0,
            List.of(),
            options);
    triggers.add(new TableTrigger(oid, parentOid, trigger, functionOid, key));
  }
}

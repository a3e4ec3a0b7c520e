package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.SqlState;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Plans ENABLE TRIGGER and DISABLE TRIGGER. PostgreSQL enforces a foreign key by triggers on both
 * of its tables, and a deferrable key by one on its table. ALL includes those of the table.
 */
record TriggerStates(DdlScope scope, Alteration alteration, NamedAction action) {

  /**
   * Adds the changes to the alteration.
   *
   * @param relationId the id of the table, or of the view of one of its partitions
   */
  void plan(long relationId) {
    TableDefinition table = alteration.table;
    AccessCheck check = new AccessCheck(scope.context());
    check.requireOwner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()), table.name());
    String name = CatalogNames.last(action.name);
    boolean every = name.equals("user") || name.equals("all");
    List<TriggerDefinition> triggers =
        scope.catalog().triggersOf(table.id()).stream()
            .filter(trigger ->
                relationId == table.id()
                    || trigger.relationId() == relationId
                    || (trigger.eachRow()
                        && !Collections.disjoint(leaves(trigger.relationId()), leaves(relationId))))
            .filter(trigger -> every || trigger.name().equals(name))
            .toList();
    if (triggers.isEmpty() && !every) {
      throw StatementErrors.at(
          action,
          SqlState.UNDEFINED_OBJECT,
          "trigger \"%s\" for table \"%s\" does not exist".formatted(name, table.name().name()));
    }
    triggers.forEach(trigger ->
        alteration.after.add(new CatalogChange.PutTrigger(switched(trigger, relationId))));
    boolean hasKeys = name.equals("all") && switchForeignKeys();
    boolean hasDeferrable =
        name.equals("all") && relationId == table.id() && switchDeferrableKeys();
    if (hasKeys || hasDeferrable) {
      check.requireSuperuser("disable or enable foreign keys and deferrable keys");
    }
    if (relationId != table.id() && hasKeys && disables()) {
      throw StatementErrors.unsupported(
          action,
          "the foreign keys of one partition of " + table.name() + " cannot be disabled",
          "name the whole table, write DISABLE TRIGGER USER, or SET session_replication_role = replica");
    }
    if (relationId != table.id() && hasKeys) {
      alteration.warn("this applies to the foreign keys of all partitions of " + table.name());
    }
  }

  /**
   * A trigger that a partition has from a table above it keeps its state for the other partitions.
   */
  private TriggerDefinition switched(TriggerDefinition trigger, long relationId) {
    if (relationId == alteration.table.id() || relationId == trigger.relationId()) {
      return trigger.disabled(disables(), List.of(), firing());
    }
    Set<Long> off =
        new TreeSet<>(
            trigger.traits().disabled()
                ? leaves(trigger.relationId())
                : trigger.disabledPartitions());
    leaves(relationId).forEach(disables() ? off::add : off::remove);
    return trigger.disabled(false, off, trigger.traits().firing());
  }

  /** The ids of the leaf partitions of the table or of one of its partitions. */
  private List<Long> leaves(long relationId) {
    Partitioning top = Objects.requireNonNull(alteration.table.partitioning());
    return (top.ofView(relationId) instanceof Partitioning.Partition partition
            ? partition.tree()
            : top.all())
        .filter(each -> each.partitioning() == null)
        .map(Partitioning.Partition::viewId)
        .toList();
  }

  private TriggerDefinition.@Nullable Firing firing() {
    return switch (action.action()) {
      case ENABLE_ALWAYS -> TriggerDefinition.Firing.ALWAYS;
      case ENABLE_REPLICA -> TriggerDefinition.Firing.REPLICA;
      default -> null;
    };
  }

  private boolean disables() {
    return action.action() == NamedAction.Kind.DISABLE_TRIGGER;
  }

  /** Returns whether any has changed. Its index is built again, so enabling checks the rows. */
  private boolean switchDeferrableKeys() {
    boolean any = false;
    for (IndexDefinition index : scope.catalog().indexesOf(alteration.table.id())) {
      IndexDefinition switched = index.disabled(disables());
      if (!switched.equals(index)) {
        alteration.renamed.put(index.name().name(), index.name().name());
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
        alteration.after.add(
            new CatalogChange.CreateIndex(switched.renewed(scope.newId(), index.name())));
        any = true;
      }
    }
    return any;
  }

  /** Returns whether the table takes part in any foreign key. */
  private boolean switchForeignKeys() {
    long id = alteration.table.id();
    alteration.draft.foreignKeys.replaceAll(
        key -> asParent(key.disabled(disables(), key.parentDisabled())));
    boolean any = !alteration.draft.foreignKeys.isEmpty();
    for (TableDefinition child : scope.catalog().childrenOf(id)) {
      if (child.id() != id) {
        alteration.after.add(
            new CatalogChange.AlterTable(
                child.withForeignKeys(child.foreignKeys().stream().map(this::asParent).toList())));
        any = true;
      }
    }
    return any;
  }

  private ForeignKeyDefinition asParent(ForeignKeyDefinition key) {
    return key.referencedTableId() == alteration.table.id()
        ? key.disabled(key.childDisabled(), disables())
        : key;
  }
}

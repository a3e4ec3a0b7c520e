package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.DependencyGraph;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lock footprint of a catalog change: the objects that it writes and reads, and the tables
 * whose writers it concerns. Immutable.
 */
final class ChangeFootprint {
  private final CatalogVersion before;
  private final CatalogVersion after;
  private final Map<Claim, LockStrength> objects = new LinkedHashMap<>();
  private final Map<Long, TableUse> tables = new TreeMap<>();

  ChangeFootprint(CatalogChange change, CatalogVersion before, CatalogVersion after) {
    this.before = before;
    this.after = after;
    add(change);
    if (DependencyGraph.replacedBy(change, before) instanceof SchemaMember old
        && SchemaMember.of(after, old.id()) == null) {
      write(old.id());
    }
  }

  /** The same where new constraints are validated at the snapshot of the statement. */
  static ChangeFootprint withShards(
      CatalogChange change, CatalogVersion before, CatalogVersion after) {
    ChangeFootprint footprint = new ChangeFootprint(change, before, after);
    for (NewConstraint constraint : NewConstraint.of(change, before, after)) {
      constraint.tableIds().forEach(id -> footprint.use(id, LockMode.SHARE_ROW_EXCLUSIVE, true));
    }
    return footprint;
  }

  Map<Claim, LockStrength> objects() {
    return objects;
  }

  /** By their ids. */
  Map<Long, TableUse> tables() {
    return tables;
  }

  private void add(CatalogChange change) {
    switch (change) {
      case CatalogChange.CreateSchema create -> writeName("schema", create.name());
      case CatalogChange.DropSchema drop -> writeName("schema", drop.name());
      case CatalogChange.CreateTable create -> define(create.table(), null);
      case CatalogChange.AlterTable alter -> alter(alter.table());
      case CatalogChange.DropTable drop -> {
        write(drop.tableId());
        use(drop.tableId(), LockMode.ACCESS_EXCLUSIVE, false);
      }
      case CatalogChange.CreateView create -> put(create.view().id(), create.view().name());
      case CatalogChange.CreatePreparedTable _ -> {} // The commit finds a schema that is gone.
      case CatalogChange.SetMigration _ -> writeName("migration", "");
      case CatalogChange.Bind bind -> bind.bindings().forEach(this::bind);
      case CatalogChange.DropView drop -> write(drop.viewId());
      case CatalogChange.CreateIndex create -> {
        IndexDefinition index = create.index();
        index(index.id(), index.name(), index.tableId());
        if (index.constraint() != null) {
          use(index.tableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
        }
      }
      case CatalogChange.CreateVectorIndex create ->
          index(create.index().id(), create.index().name(), create.index().tableId());
      case CatalogChange.CreateTextIndex create ->
          index(create.index().id(), create.index().name(), create.index().tableId());
      case CatalogChange.DropIndex drop -> dropIndex(drop.indexId());
      case CatalogChange.CreateSequence create ->
          put(create.sequence().id(), create.sequence().name());
      case CatalogChange.AlterSequence alter -> put(alter.sequence().id(), alter.sequence().name());
      case CatalogChange.DropSequence drop -> write(drop.sequenceId());
      case CatalogChange.PutType put -> type(put.type());
      case CatalogChange.DropType drop -> write(drop.typeId());
      case CatalogChange.PutFunction put -> put(put.function().id(), put.function().name());
      case CatalogChange.DropFunction drop -> write(drop.functionId());
      case CatalogChange.PutTrigger put -> trigger(put.trigger());
      case CatalogChange.DropTrigger drop ->
          Stream.ofNullable(before.trigger(drop.triggerId())).forEach(this::trigger);
      case CatalogChange.CreateGraph create -> {
        put(create.graph().id(), create.graph().name());
        create.graph().vertexTables().forEach(vertices -> read(vertices.tableId()));
        create.graph().edgeTables().forEach(edges -> read(edges.tableId()));
      }
      case CatalogChange.DropGraph drop -> write(drop.graphId());
      case CatalogChange.PutRole put -> {
        writeName("role", put.role().name());
        put.role().memberOf().forEach(role -> readName("role", role.role()));
      }
      case CatalogChange.PutDefaultPrivileges(var defaults) -> {
        writeName("default privileges", defaults.owner());
        defaults.roles().forEach(role -> readName("role", role));
        if (!defaults.schema().isEmpty()) {
          readName("schema", defaults.schema());
        }
      }
      case CatalogChange.SetRoles _ -> {} // The server's lock on its roles orders these.
      case CatalogChange.AddMissingRoles add -> add.names().forEach(role -> readName("role", role));
      case CatalogChange.DropRole drop -> writeName("role", drop.name());
      case CatalogChange.PutToken put -> writeName("token", put.token().name());
      case CatalogChange.DropToken drop -> writeName("token", drop.name());
      case CatalogChange.GrantPrivilege grant ->
          access(grant.grant().object(), grant.grant().grantee());
      case CatalogChange.RevokePrivilege revoke ->
          access(revoke.grant().object(), revoke.grant().grantee());
      case CatalogChange.SetOwner set -> access(set.owner().object(), set.owner().owner());
      case CatalogChange.SetRowSecurity set -> part("row security", set.security().tableId(), "");
      case CatalogChange.PutPolicy(var policy) -> {
        part("policy", policy.tableId(), policy.name());
        policy.roles().forEach(role -> readName("role", role));
      }
      case CatalogChange.DropPolicy drop -> part("policy", drop.tableId(), drop.name());
      case CatalogChange.PutTierPolicy put ->
          part("tier policy", put.policy().tableId(), put.policy().name());
      case CatalogChange.DropTierPolicy drop -> part("tier policy", drop.tableId(), drop.name());
      case CatalogChange.PutComment put -> read(put.comment().ownerId());
      case CatalogChange.CreateCollation create -> {
        writeName("collation", create.collation().name());
        readName("schema", create.collation().name().schema());
      }
      case CatalogChange.DropCollation drop -> writeName("collation", drop.name());
      // Nothing depends on these records, so the last commit wins.
      case CatalogChange.PutExtension _, CatalogChange.DropExtension _ -> {}
      case CatalogChange.Replicate replicate -> add(replicate.change());
      case CatalogChange.CreateTier create -> writeName("tier", create.tier().name());
      case CatalogChange.AlterTier alter -> writeName("tier", alter.tier().name());
      case CatalogChange.DropTier drop -> writeName("tier", drop.name());
      case CatalogChange.PutServer put -> {
        write(put.server().id());
        writeName("server", put.server().name());
      }
      case CatalogChange.DropServer drop -> write(drop.serverId());
      // Rows move beside writers, and each commit validates its routing.
      case CatalogChange.SetShardMap _,
          CatalogChange.SetDistribution _,
          CatalogChange.SetShardSetting _ -> {}
    }
  }

  private void add(ReplicationChange change) {
    switch (change) {
      case ReplicationChange.PutPublication(var publication) -> {
        write(publication.id());
        writeName("publication", publication.name());
      }
      case ReplicationChange.DropPublication drop -> write(drop.publicationId());
      case ReplicationChange.SetIdentity set ->
          part("replica identity", set.identity().tableId(), "");
      case ReplicationChange.PutSlot put -> writeName("replication slot", put.slot().name());
      case ReplicationChange.DropSlot drop -> writeName("replication slot", drop.name());
      case ReplicationChange.Truncated _ -> {}
    }
  }

  /** What a definition uses cannot be dropped or changed until the definition is committed. */
  private void bind(Binding binding) {
    read(binding.ownerId());
    for (Reference reference : binding.references()) {
      if (reference.objectId() < 0) {
        readName("collation", reference.name());
      } else {
        read(reference.objectId());
      }
    }
  }

  private void alter(TableDefinition table) {
    TableDefinition old = requireNonNull(before.table(table.id()));
    define(table, old);
    if (table.continuous() != null && !Objects.equals(old.retention(), table.retention())) {
      use(table.continuous().timed().tableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
    }
    if (WriteRules.stillHold(old, table)) {
      // Writers must know the age at which the buckets of aggregates become final.
      boolean finalAgeChanges =
          !Objects.equals(old.retention(), table.retention())
              && !before.followersOf(table.id()).isEmpty();
      use(
          table.id(),
          finalAgeChanges ? LockMode.SHARE_ROW_EXCLUSIVE : LockMode.SHARE_UPDATE_EXCLUSIVE,
          false);
      return;
    }
    use(table.id(), LockMode.ACCESS_EXCLUSIVE, regroupsRows(old, table));
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      if (!key.isIn(old)) {
        use(key.referencedTableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
      }
    }
    before.childrenOf(table.id()).forEach(this::writeIfChanged);
  }

  /** Whether the statement around a change has moved, removed or dated the rows of its snapshot. */
  private static boolean regroupsRows(TableDefinition old, TableDefinition table) {
    var edit = Partitioning.edit(old.partitioning(), table.partitioning());
    return !Partitioning.viewIds(edit.removed()).equals(Partitioning.viewIds(edit.added()))
        || !Objects.equals(old.versioning(), table.versioning())
        || !Objects.equals(old.continuous(), table.continuous());
  }

  /** With shards, an open writer of a parent would not know where to look for the new children. */
  private void refer(long parentId) {
    read(parentId);
    if (before.sharding().hasShards()) {
      use(parentId, LockMode.SHARE_ROW_EXCLUSIVE, false);
    }
  }

  private void define(TableDefinition table, @Nullable TableDefinition old) {
    put(table.id(), table.name());
    table.foreignKeys().stream()
        .filter(key -> old == null || !key.isIn(old))
        .forEach(key -> refer(key.referencedTableId()));
    for (ColumnDefinition column : table.columns()) {
      read(column.domainId());
      column.type().parts().forEach(part -> read(part.definedId()));
      if (column.collation() != null) {
        readName("collation", column.collation().name());
      }
    }
    if (table.lineage() != null) {
      table.lineage().parentIds().forEach(this::read);
    }
    if (table.continuous() instanceof ContinuousAggregate view
        && (old == null || before.table(view.staleTableId()) == null)) {
      for (ContinuousAggregate.Source source : view.sources()) {
        read(source.tableId());
        use(source.tableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
      }
    }
  }

  /** The constraints of a domain are checked in the rows of all tables that use it. */
  private void type(TypeDefinition type) {
    if (onlyAddsLabels(type)) {
      writeName("object", type.name());
      read(type.id());
    } else {
      put(type.id(), type.name());
    }
    read(type.baseId());
    if (before.type(type.id()) != null) {
      for (TableDefinition table : before.tablesHolding(type.id())) {
        writeIfChanged(table);
        if (type.isDomain()) {
          use(table.id(), LockMode.SHARE_ROW_EXCLUSIVE, false);
        }
      }
    }
  }

  /** New labels do not concern a definition that uses the type. */
  private boolean onlyAddsLabels(TypeDefinition type) {
    return !type.isDomain()
        && before.type(type.id()) instanceof TypeDefinition old
        && old.name().equals(type.name())
        && old.type().enumeration() instanceof EnumType was
        && type.type().enumeration() instanceof EnumType is
        && is.labels().containsAll(was.labels());
  }

  /** For a table whose definition follows that of another object. */
  private void writeIfChanged(TableDefinition table) {
    if (!table.equals(after.table(table.id()))) {
      write(table.id());
      use(table.id(), LockMode.SHARE_ROW_EXCLUSIVE, false);
    }
  }

  private void index(long indexId, QualifiedName name, long tableId) {
    put(indexId, name);
    read(tableId);
  }

  private void dropIndex(long indexId) {
    write(indexId);
    if (before.index(indexId) instanceof IndexDefinition index) {
      read(index.tableId());
      if (index.constraint() != null) {
        use(index.tableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
      }
    }
  }

  private void trigger(TriggerDefinition trigger) {
    write(trigger.id());
    part("trigger", trigger.tableId(), trigger.name());
    read(trigger.functionId());
    use(trigger.tableId(), LockMode.SHARE_ROW_EXCLUSIVE, false);
  }

  private void access(SecuredObject object, String role) {
    writeName("privileges", object + " " + role);
    readName("role", role);
    read(object.id());
  }

  /** For an object that belongs to a table. */
  private void part(String kind, long tableId, String name) {
    writeName(kind, tableId + " " + name);
    read(tableId);
  }

  private void put(long objectId, QualifiedName name) {
    write(objectId);
    writeName("object", name);
    readName("schema", name.schema());
  }

  private void write(long objectId) {
    objects.put(Claim.ofObject(objectId), LockStrength.EXCLUSIVE);
  }

  /** The id 0 stands for no object. */
  private void read(long objectId) {
    if (objectId != 0) {
      objects.putIfAbsent(Claim.ofObject(objectId), LockStrength.SHARED);
    }
  }

  private void writeName(String namespace, Object name) {
    objects.put(Claim.ofName(namespace, name), LockStrength.EXCLUSIVE);
  }

  private void readName(String namespace, Object name) {
    objects.putIfAbsent(Claim.ofName(namespace, name), LockStrength.SHARED);
  }

  private void use(long tableId, LockMode mode, boolean readsRows) {
    tables.merge(tableId, new TableUse(mode, readsRows), TableUse::and);
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A catalog under change: it starts with the persistent maps of a version. Confined to one thread.
 */
final class CatalogEditor {
  PersistentMap<String, String> schemas = PersistentMap.empty();
  ObjectIndex<QualifiedName, TableDefinition> tables;
  ObjectIndex<QualifiedName, ViewDefinition> views;
  ObjectIndex<QualifiedName, SequenceDefinition> sequences;
  ObjectIndex<QualifiedName, TypeDefinition> types;
  ObjectIndex<QualifiedName, PropertyGraphDefinition> graphs;
  ObjectIndex<QualifiedName, IndexDefinition> indexes;
  ObjectIndex<QualifiedName, VectorIndexDefinition> vectorIndexes;
  ObjectIndex<QualifiedName, TextIndexDefinition> textIndexes;
  ObjectIndex<Overload, FunctionDefinition> functions;
  ObjectIndex<Long, TriggerDefinition> triggers;
  StoredTables stored = StoredTables.NONE;
  PersistentMap<String, TableDefinition> preparedTables = PersistentMap.empty();

  final List<TierPolicy> tierPolicies = new ArrayList<>();
  final List<TierDefinition> tiers = new ArrayList<>();

  PersistentMap<Comment.Key, Comment> comments = PersistentMap.empty();
  final List<ForeignServer> servers = new ArrayList<>();
  PersistentMap<QualifiedName, Collation> collations = PersistentMap.empty();
  PersistentMap<String, InstalledExtension> extensions = PersistentMap.empty();
  AccessControl access = AccessControl.OPEN;
  RowPolicies rowPolicies = RowPolicies.NONE;
  Sharding sharding = Sharding.NONE;
  @Nullable Replication replication;
  int migration = Catalog.LAST_MIGRATION;
  boolean changesRoles;

  /** The ids of the objects that the current change has altered, or has given or taken a part. */
  private final Set<Long> touched = new HashSet<>();

  /** The comments whose objects the changes may have dropped. */
  final Set<Comment.Key> commentsToCheck = new HashSet<>();

  final List<CatalogChange> applied = new ArrayList<>();
  private @Nullable CatalogVersion base;

  CatalogEditor() {
    tables = new ObjectIndex<>(TableDefinition::id, TableDefinition::name, Link::of);
    views = new ObjectIndex<>(ViewDefinition::id, ViewDefinition::name, _ -> Set.of());
    sequences =
        new ObjectIndex<>(
            SequenceDefinition::id,
            SequenceDefinition::name,
            each -> Link.toTable(each.ownerTableId()));
    types = new ObjectIndex<>(TypeDefinition::id, TypeDefinition::name, Link::of);
    graphs =
        new ObjectIndex<>(PropertyGraphDefinition::id, PropertyGraphDefinition::name, Link::of);
    indexes = new ObjectIndex<>(IndexDefinition::id, IndexDefinition::name, Link::of);
    vectorIndexes =
        new ObjectIndex<>(
            VectorIndexDefinition::id,
            VectorIndexDefinition::name,
            each -> Link.toTable(each.tableId()));
    textIndexes =
        new ObjectIndex<>(
            TextIndexDefinition::id,
            TextIndexDefinition::name,
            each -> Link.toTable(each.tableId()));
    functions = new ObjectIndex<>(FunctionDefinition::id, Overload::of, Link::of);
    triggers = new ObjectIndex<>(TriggerDefinition::id, TriggerDefinition::id, Link::of);
  }

  CatalogEditor(CatalogVersion base) {
    this.base = base;
    schemas = base.schemas;
    tables = base.tables;
    views = base.views;
    sequences = base.sequences;
    types = base.types;
    graphs = base.graphs;
    indexes = base.indexes;
    vectorIndexes = base.vectorIndexes;
    textIndexes = base.textIndexes;
    functions = base.functions;
    triggers = base.triggers;
    tierPolicies.addAll(base.tierPolicies);
    tiers.addAll(base.tiers);
    comments = base.comments;
    servers.addAll(base.servers);
    collations = base.collations;
    extensions = base.extensions;
    stored = base.stored;
    preparedTables = base.preparedTables;
    access = base.access;
    rowPolicies = base.rowPolicies;
    sharding = base.sharding;
    replication = base.replication;
    migration = base.migration();
    changesRoles = base.changesRoles();
  }

  /** Takes over the roles of another catalog, as {@link CatalogChange.SetRoles} does. */
  void setRoles(AccessControl source) {
    access =
        access.withRolesOf(source).withMissingRoles(UsedRoles.of(access, rowPolicies, servers));
  }

  void apply(CatalogChange change) {
    touched.clear();
    make(change);
    applied.add(change);
    ForeignObjects.requireMappedRoles(this);
    for (long id : touched) {
      Comment.of(comments, id).forEach(comment -> commentsToCheck.add(comment.key()));
      if (tables.get(id) instanceof TableDefinition table) {
        Inheritance.requireSupported(this, table);
        ForeignObjects.requireSupported(this, table);
        ShardedTables.requireSupported(this, table);
      }
    }
  }

  /** Adds or replaces a table, with the current state of its types. */
  void put(TableDefinition written) {
    // A manifest lists its tables in any order.
    TableDefinition table =
        TypeUses.current(written, types.byId(), id -> base == null || tables.get(id) != null);
    if (replication != null && tables.get(table.id()) instanceof TableDefinition old) {
      replication = replication.afterAltering(old, table);
    }
    stored = stored.withTable(table.id(), tables.get(table.id()), table);
    tables = tables.with(table);
    touched.add(table.id());
    touched.addAll(Lineage.of(table).parentIds());
    if (table.continuous() != null) {
      table.continuous().sources().forEach(source -> touched.add(source.tableId()));
    }
  }

  /** Sets or removes the {@link PreparedTable} of a schema. */
  void putPrepared(String schema, @Nullable TableDefinition table) {
    stored = stored.withUnlisted(preparedTables.get(schema), table);
    preparedTables = preparedTables.with(schema, table);
  }

  void put(PropertyGraphDefinition graph) {
    stored =
        stored.withGraph(graphs.get(graph.id()), null).withGraph(graphs.get(graph.name()), graph);
    graphs = graphs.with(graph);
  }

  /** The stored form of a function says whether PUBLIC may call it. */
  void put(FunctionDefinition function) {
    functions = functions.with(function);
    access =
        access.withRestriction(
            SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id()),
            function.traits().restricted());
  }

  void put(Comment comment) {
    comments = comments.with(comment.key(), comment.text().isEmpty() ? null : comment);
    commentsToCheck.add(comment.key());
  }

  /** The dependency graph of the edited catalog. */
  DependencyGraph dependenciesIn(Catalog edited) {
    return base == null
        ? DependencyGraph.of(applied, edited)
        : base.dependencies().after(applied, base, edited);
  }

  private void make(CatalogChange change) {
    switch (change) {
      case CatalogChange.CreateSchema create -> {
        if (schemas.containsKey(create.name())) {
          throw taken(SqlState.DUPLICATE_OBJECT, "schema", create.name());
        }
        schemas = schemas.with(create.name(), create.name());
      }
      case CatalogChange.SetMigration set -> migration = set.number();
      case CatalogChange.Bind _ -> {} // See dependenciesIn.
      case CatalogChange.DropSchema drop -> {
        dropSchema(drop.name());
        access = access.withoutDefaultsIn(drop.name());
      }
      case CatalogChange.CreateTable create -> {
        requireFreeRelation(create.table().name());
        new TableEdits(this).check(create.table());
        put(create.table());
      }
      case CatalogChange.CreatePreparedTable(var table) -> {
        String schema = table.name().schema();
        if (!schemas.containsKey(schema)) {
          throw missing("schema", schema);
        } else if (!preparedTables.containsKey(schema)) {
          putPrepared(schema, table);
        }
      }
      case CatalogChange.AlterTable alter -> new TableEdits(this).alter(alter.table());
      case CatalogChange.DropTable drop -> dropTable(drop.tableId());
      case CatalogChange.CreateView create -> {
        if (!create.replace() || !views.byName().containsKey(create.view().name())) {
          requireFreeRelation(create.view().name());
        }
        // One with the id of an existing view renames that.
        ViewDefinition replaced = views.get(create.view().name());
        views = views.with(create.view());
        if (replaced != null) {
          inherit(SecuredObject.Kind.VIEW, replaced.id(), create.view().id());
          graphs
              .ofTable(replaced.id())
              .forEach(graph -> put(GraphColumns.afterReplacement(graph, replaced, create.view())));
        }
      }
      case CatalogChange.DropView drop -> {
        views = remove(views, drop.viewId(), "view");
        forget(SecuredObject.Kind.VIEW, drop.viewId());
        dropTriggers(drop.viewId());
      }
      case CatalogChange.CreateIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), create.index().columns());
        indexes = indexes.with(create.index());
      }
      case CatalogChange.CreateVectorIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), List.of(create.index().column()));
        vectorIndexes = vectorIndexes.with(create.index());
      }
      case CatalogChange.CreateTextIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), create.index().columns());
        textIndexes = textIndexes.with(create.index());
      }
      case CatalogChange.DropIndex drop -> dropIndex(drop.indexId());
      case CatalogChange.CreateSequence create -> {
        requireFreeRelation(create.sequence().name());
        sequences = sequences.with(create.sequence());
      }
      case CatalogChange.AlterSequence alter -> {
        sequences = remove(sequences, alter.sequence().id(), "sequence");
        requireFreeRelation(alter.sequence().name());
        sequences = sequences.with(alter.sequence());
      }
      case CatalogChange.DropSequence drop -> {
        sequences = remove(sequences, drop.sequenceId(), "sequence");
        forget(SecuredObject.Kind.SEQUENCE, drop.sequenceId());
      }
      case CatalogChange.PutType put -> putType(put.type());
      case CatalogChange.DropType drop -> {
        TypeUses.requireUnused(
            drop.typeId(),
            tables.linked(Link.Kind.TYPE, drop.typeId()),
            types.linked(Link.Kind.TYPE, drop.typeId()));
        types = remove(types, drop.typeId(), "type");
        forget(SecuredObject.Kind.TYPE, drop.typeId());
      }
      case CatalogChange.PutFunction put -> putFunction(put.function());
      case CatalogChange.DropFunction drop -> {
        List<TriggerDefinition> callers = triggers.linked(Link.Kind.FUNCTION, drop.functionId());
        if (!callers.isEmpty()) {
          throw needed("the function", "trigger " + callers.getFirst().name());
        }
        functions = remove(functions, drop.functionId(), "function");
        forget(SecuredObject.Kind.FUNCTION, drop.functionId());
      }
      case CatalogChange.PutTrigger put -> {
        TriggerDefinition trigger = put.trigger();
        if (views.get(trigger.tableId()) == null) {
          requireTable(trigger.tableId());
        }
        for (TriggerDefinition old : triggers.ofTable(trigger.tableId())) {
          if (old.relationId() == trigger.relationId() && old.name().equals(trigger.name())) {
            triggers = remove(triggers, old.id(), "trigger");
          }
        }
        triggers = triggers.with(trigger);
      }
      case CatalogChange.DropTrigger drop ->
          triggers = remove(triggers, drop.triggerId(), "trigger");
      case CatalogChange.CreateGraph create -> createGraph(create.graph(), create.replace());
      case CatalogChange.DropGraph drop -> {
        stored = stored.withGraph(graphs.get(drop.graphId()), null);
        graphs = remove(graphs, drop.graphId(), "property graph");
        forget(SecuredObject.Kind.GRAPH, drop.graphId());
      }
      case CatalogChange.PutRole put -> {
        access = access.withRole(put.role());
        changesRoles = true;
      }
      case CatalogChange.SetRoles set ->
          setRoles(access.withUncheckedRoles(set.roles(), set.dropped()));
      case CatalogChange.AddMissingRoles add -> access = access.withMissingRoles(add.names());
      case CatalogChange.PutDefaultPrivileges put -> access = access.withDefaults(put.defaults());
      case CatalogChange.PutToken put -> access = access.withToken(put.token());
      case CatalogChange.DropToken drop -> access = access.withoutToken(drop.name());
      case CatalogChange.DropRole drop -> {
        if (rowPolicies.mentions(drop.name())) {
          throw needed("role " + drop.name(), "a policy");
        }
        // The log of an earlier release may drop an inferred owner. DROP ROLE refuses any owner.
        access = access.withoutInferredOwner(drop.name()).withoutRole(drop.name());
        changesRoles = true;
      }
      case CatalogChange.GrantPrivilege grant -> access = access.withGrant(grant.grant());
      case CatalogChange.RevokePrivilege revoke -> access = access.withoutGrant(revoke.grant());
      case CatalogChange.SetOwner owner -> access = access.withOwner(owner.owner());
      case CatalogChange.SetRowSecurity set -> {
        requireTable(set.security().tableId());
        rowPolicies = rowPolicies.with(set.security());
      }
      case CatalogChange.PutPolicy put -> {
        requireTable(put.policy().tableId());
        rowPolicies = rowPolicies.with(put.policy());
      }
      case CatalogChange.DropPolicy drop -> {
        rowPolicies = rowPolicies.without(drop.tableId(), drop.name());
        touched.add(drop.tableId());
      }
      case CatalogChange.PutTierPolicy put -> {
        requireTable(put.policy().tableId());
        removeTierPolicy(put.policy().tableId(), put.policy().name());
        tierPolicies.add(put.policy());
      }
      case CatalogChange.DropTierPolicy drop -> {
        if (!removeTierPolicy(drop.tableId(), drop.name())) {
          throw missing("tier policy", drop.name());
        }
      }
      case CatalogChange.CreateTier create -> {
        if (tiers.stream().anyMatch(tier -> tier.name().equals(create.tier().name()))) {
          throw taken(SqlState.DUPLICATE_OBJECT, "tier", create.tier().name());
        }
        tiers.add(create.tier());
      }
      case CatalogChange.AlterTier alter -> {
        if (!tiers.removeIf(tier -> tier.id() == alter.tier().id())) {
          throw missing("tier", alter.tier().name());
        }
        tiers.add(alter.tier());
      }
      case CatalogChange.DropTier drop -> dropTier(drop.name());
      case CatalogChange.PutComment put -> put(put.comment());
      case CatalogChange.CreateCollation create -> {
        requireSchema(create.collation().name());
        if (collations.containsKey(create.collation().name())) {
          throw taken(SqlState.DUPLICATE_OBJECT, "collation", create.collation().name());
        }
        collations = collations.with(create.collation().name(), create.collation());
      }
      case CatalogChange.DropCollation drop -> dropCollation(drop.name());
      case CatalogChange.PutExtension(var extension) ->
          extensions = extensions.with(extension.name(), extension);
      case CatalogChange.DropExtension drop -> extensions = extensions.without(drop.name());
      case CatalogChange.Replicate replicate ->
          replication =
              (replication == null ? Replication.NONE : replication)
                  .after(replicate.change(), this);
      case CatalogChange.PutServer put -> ForeignObjects.put(this, put.server());
      case CatalogChange.DropServer drop -> ForeignObjects.drop(this, drop.serverId());
      case CatalogChange.SetShardSetting set ->
          sharding = sharding.with(set.setting(), set.value());
      case CatalogChange.SetShardMap set -> sharding = sharding.with(set.layout(), set.reason());
      case CatalogChange.SetDistribution set ->
          ShardedTables.set(this, requireTable(set.distribution().tableId()), set.distribution());
    }
  }

  private void putFunction(FunctionDefinition function) {
    requireSchema(function.name());
    for (FunctionDefinition other : Overload.named(functions, function.name())) {
      if (other.id() != function.id() && inputTypes(other).equals(inputTypes(function))) {

        throw taken(SqlState.DUPLICATE_FUNCTION, "function", function.name());
      }
    }
    put(function);
  }

  private static List<String> inputTypes(FunctionDefinition function) {
    return function.inputs().stream().map(FunctionDefinition.Parameter::type).toList();
  }

  private void dropCollation(QualifiedName name) {
    Collation collation = collations.get(name);
    if (collation == null) {
      throw missing("collation", name);
    }
    collations = collations.without(name);
    forget(collation.secured());
    for (TableDefinition table : tables.linked(Link.Kind.HAS_COLLATION, 0)) {
      if (table.columns().stream().anyMatch(column -> collation.isUsedBy(column.type()))) {
        throw needed("collation " + name, "table " + table.name());
      }
    }
    for (TypeDefinition type : types.linked(Link.Kind.HAS_COLLATION, 0)) {
      if (collation.isUsedBy(type.type())) {
        throw needed("collation " + name, "type " + type.name());
      }
    }
  }

  private void dropTier(String name) {
    for (TierPolicy policy : tierPolicies) {
      if (policy.target().name().equalsIgnoreCase(name)) {
        throw needed("tier " + name, "tier policy " + policy.name());
      }
    }
    if (!tiers.removeIf(tier -> tier.name().equals(name))) {
      throw missing("tier", name);
    }
  }

  private boolean removeTierPolicy(long tableId, String name) {
    return tierPolicies.removeIf(old -> old.tableId() == tableId && old.name().equals(name));
  }

  private void dropTriggers(long tableId) {
    triggers.ofTable(tableId).forEach(each -> triggers = remove(triggers, each.id(), "trigger"));
  }

  private void forget(SecuredObject.Kind kind, long id) {
    forget(SecuredObject.of(kind, id));
  }

  /** Removes the owner, the privileges and the comments of a dropped object. */
  void forget(SecuredObject object) {
    access = access.without(object);
    if (object.id() == 0) {
      commentsToCheck.add(Comment.on(object, "").key());
    } else {
      touched.add(object.id());
    }
  }

  /** What replaces an object keeps its owner, its privileges, its comments and its triggers. */
  private void inherit(SecuredObject.Kind kind, long from, long to) {
    triggers.ofTable(from).forEach(each -> triggers = triggers.with(each.moved(to, 0)));
    access = access.moved(SecuredObject.of(kind, from), SecuredObject.of(kind, to));
    Comment.of(comments, from).forEach(each -> put(each.movedTo(to, each.name())));
    touched.add(from);
  }

  private static DatabaseException taken(SqlState state, String kind, Object name) {
    return new DatabaseException(state, kind + " " + name + " exists already");
  }

  private static DatabaseException missing(String kind, Object name) {
    return new DatabaseException(SqlState.UNDEFINED_OBJECT, kind + " " + name + " does not exist");
  }

  static DatabaseException needed(String what, String by) {
    return new DatabaseException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        what + " cannot be dropped: " + by + " needs it; drop that first");
  }

  private void requireSchema(QualifiedName name) {
    if (!schemas.containsKey(name.schema())) {
      throw new DatabaseException(
          SqlState.INVALID_SCHEMA_NAME, "schema " + name.schema() + " does not exist");
    }
  }

  void requireFreeRelation(QualifiedName name) {
    requireSchema(name);
    if (tables.byName().containsKey(name)
        || views.byName().containsKey(name)
        || graphs.byName().containsKey(name)
        || sequences.byName().containsKey(name)) {
      throw taken(SqlState.DUPLICATE_TABLE, "relation", name);
    }
  }

  private void requireFreeIndex(QualifiedName name) {
    if (indexes.byName().containsKey(name)
        || vectorIndexes.byName().containsKey(name)
        || textIndexes.byName().containsKey(name)) {
      throw taken(SqlState.DUPLICATE_TABLE, "index", name);
    }
  }

  /** The table that a change is about. */
  TableDefinition requireTable(long id) {
    touched.add(id);
    TableDefinition table = tables.get(id);
    if (table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "the table with id " + id + " does not exist");
    }
    return table;
  }

  private void requireColumns(long tableId, List<Integer> ordinals) {
    TableDefinition table = requireTable(tableId);
    for (int ordinal : ordinals) {
      if (ordinal < 0 || ordinal >= table.columns().size()) {
        throw new DatabaseException(
            SqlState.UNDEFINED_COLUMN, "table " + table.name() + " has no column " + ordinal);
      }
    }
  }

  private void putType(TypeDefinition type) {
    TypeDefinition other = types.get(type.name());
    if (other != null && other.id() != type.id()) {
      throw taken(SqlState.DUPLICATE_OBJECT, "type", type.name());
    }
    requireSchema(type.name());
    types = types.with(type);
    if (!type.isDomain()) {
      types
          .linked(Link.Kind.TYPE, type.id())
          .forEach(user -> types = types.with(user.with(type.type())));
      tables.linked(Link.Kind.TYPE, type.id()).forEach(this::put);
    }
  }

  private void dropTable(long id) {
    TableDefinition table = requireTable(id);
    for (TableDefinition other : tables.linked(Link.Kind.FOREIGN_KEY, id)) {
      if (other.id() != id) {
        throw needed("table " + table.name(), "a foreign key of table " + other.name());
      }
    }
    if (!graphs.ofTable(id).isEmpty()) {
      throw needed(
          "table " + table.name(), "property graph " + graphs.ofTable(id).getFirst().name());
    }
    tables = tables.without(table);
    stored = stored.withTable(id, table, null);
    indexes = indexes.withoutTable(id);
    vectorIndexes = vectorIndexes.withoutTable(id);
    textIndexes = textIndexes.withoutTable(id);
    sequences.ofTable(id).forEach(sequence -> forget(SecuredObject.Kind.SEQUENCE, sequence.id()));
    sequences = sequences.withoutTable(id);
    dropTriggers(id);
    tierPolicies.removeIf(policy -> policy.tableId() == id);
    forget(SecuredObject.Kind.TABLE, id);
    rowPolicies = rowPolicies.without(id);
    sharding = sharding.without(id);
    replication = replication == null ? null : replication.without(id);
  }

  private void dropSchema(String name) {
    if (!schemas.containsKey(name)) {
      throw missing("schema", name);
    }
    if (name.equals(Catalog.DEFAULT_SCHEMA)) {
      throw needed("schema " + name, "every database");
    }
    List<QualifiedName> members = new ArrayList<>();
    for (ObjectIndex<QualifiedName, ?> objects :
        List.of(tables, views, sequences, types, graphs, indexes, vectorIndexes, textIndexes)) {
      members.addAll(Catalog.inSchema(objects.byName(), name).keySet());
    }
    members.addAll(Catalog.inSchema(collations, name).keySet());
    Overload.inSchema(functions, name).forEach(function -> members.add(function.name()));
    if (!members.isEmpty()) {
      throw needed("schema " + name, members.getFirst().toString());
    }
    schemas = schemas.without(name);
    putPrepared(name, null);
    forget(SecuredObject.schema(name));
  }

  private void dropIndex(long id) {
    if (indexes.get(id) instanceof IndexDefinition index) {
      indexes = indexes.without(index);
      touched.add(index.tableId());
    } else if (vectorIndexes.get(id) instanceof VectorIndexDefinition index) {
      vectorIndexes = vectorIndexes.without(index);
      touched.add(index.tableId());
    } else if (textIndexes.get(id) instanceof TextIndexDefinition index) {
      textIndexes = textIndexes.without(index);
      touched.add(index.tableId());
    } else {
      throw missing("index", "with id " + id);
    }
  }

  private void createGraph(PropertyGraphDefinition graph, boolean replace) {
    if (!replace || !graphs.byName().containsKey(graph.name())) {
      requireFreeRelation(graph.name());
    }
    for (long id : graph.tableIds()) {
      if (!graph.unindexed() || views.get(id) == null) {
        requireColumns(id, List.copyOf(GraphColumns.used(graph, id)));
      }
    }
    // One with the id of an existing graph renames that.
    PropertyGraphDefinition replaced = graphs.get(graph.name());
    put(graph);
    if (replaced != null) {
      inherit(SecuredObject.Kind.GRAPH, replaced.id(), graph.id());
    }
  }

  private <K extends Comparable<K>, T> ObjectIndex<K, T> remove(
      ObjectIndex<K, T> objects, long id, String kind) {
    T object = objects.get(id);
    if (object == null) {
      throw missing(kind, "with id " + id);
    }
    touched.add(id);
    return objects.without(object);
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.access.AccessControl;
import io.phenixdb.storage.access.RowPolicies;
import io.phenixdb.storage.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A catalog under change: copies of the maps of a version. Confined to one thread. */
final class CatalogEditor {
  final SortedSet<String> schemas = new TreeSet<>();
  final SortedMap<QualifiedName, TableDefinition> tables = new TreeMap<>();
  final SortedMap<QualifiedName, ViewDefinition> views = new TreeMap<>();
  final SortedMap<QualifiedName, SequenceDefinition> sequences = new TreeMap<>();
  final SortedMap<QualifiedName, TypeDefinition> types = new TreeMap<>();
  final SortedMap<QualifiedName, PropertyGraphDefinition> graphs = new TreeMap<>();
  final SortedMap<QualifiedName, IndexDefinition> indexes = new TreeMap<>();
  final SortedMap<QualifiedName, VectorIndexDefinition> vectorIndexes = new TreeMap<>();
  final SortedMap<QualifiedName, TextIndexDefinition> textIndexes = new TreeMap<>();

  final SortedMap<Long, FunctionDefinition> functions = new TreeMap<>();
  final SortedMap<Long, TriggerDefinition> triggers = new TreeMap<>();

  final List<TierPolicy> tierPolicies = new ArrayList<>();
  final List<TierDefinition> tiers = new ArrayList<>();

  final List<Comment> comments = new ArrayList<>();
  final List<ForeignServer> servers = new ArrayList<>();
  final SortedMap<QualifiedName, Collation> collations = new TreeMap<>();
  AccessControl access = AccessControl.OPEN;
  RowPolicies rowPolicies = RowPolicies.NONE;
  Sharding sharding = Sharding.NONE;

  CatalogEditor() {}

  CatalogEditor(CatalogVersion base) {
    schemas.addAll(base.schemas);
    tables.putAll(base.tables);
    views.putAll(base.views);
    sequences.putAll(base.sequences);
    types.putAll(base.types);
    graphs.putAll(base.graphs);
    indexes.putAll(base.indexes);
    vectorIndexes.putAll(base.vectorIndexes);
    textIndexes.putAll(base.textIndexes);
    functions.putAll(base.functions);
    triggers.putAll(base.triggers);
    tierPolicies.addAll(base.tierPolicies);
    tiers.addAll(base.tiers);
    comments.addAll(base.comments);
    servers.addAll(base.servers);
    collations.putAll(base.collations);
    access = base.access;
    rowPolicies = base.rowPolicies;
    sharding = base.sharding;
  }

  void apply(CatalogChange change) {
    make(change);
    Inheritance.requireSupported(this);
    ForeignObjects.requireConsistent(this);
    ShardedTables.requireSupported(this);
  }

  private void make(CatalogChange change) {
    switch (change) {
      case CatalogChange.CreateSchema create -> {
        if (!schemas.add(create.name())) {
          throw taken(SqlState.DUPLICATE_OBJECT, "schema", create.name());
        }
      }
      case CatalogChange.DropSchema drop -> dropSchema(drop.name());
      case CatalogChange.CreateTable create -> {
        requireFreeRelation(create.table().name());
        checkTable(create.table());
        tables.put(create.table().name(), TypeUses.current(create.table(), types.values()));
      }
      case CatalogChange.AlterTable alter -> alterTable(alter.table());
      case CatalogChange.DropTable drop -> dropTable(drop.tableId());
      case CatalogChange.CreateView create -> {
        if (!create.replace() || !views.containsKey(create.view().name())) {
          requireFreeRelation(create.view().name());
        }
        // One with the id of an existing view renames that.
        views
            .values()
            .removeIf(
                old -> old.id() == create.view().id() && !old.name().equals(create.view().name()));
        ViewDefinition replaced = views.put(create.view().name(), create.view());
        if (replaced != null) {
          inherit(SecuredObject.Kind.VIEW, replaced.id(), create.view().id());
        }
      }
      case CatalogChange.DropView drop -> {
        remove(views, ViewDefinition::id, drop.viewId(), "view");
        forget(SecuredObject.Kind.VIEW, drop.viewId());
        triggers.values().removeIf(trigger -> trigger.tableId() == drop.viewId());
      }
      case CatalogChange.CreateIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), create.index().columns());
        indexes.put(create.index().name(), create.index());
      }
      case CatalogChange.CreateVectorIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), List.of(create.index().column()));
        vectorIndexes.put(create.index().name(), create.index());
      }
      case CatalogChange.CreateTextIndex create -> {
        requireFreeIndex(create.index().name());
        requireColumns(create.index().tableId(), create.index().columns());
        textIndexes.put(create.index().name(), create.index());
      }
      case CatalogChange.DropIndex drop -> dropIndex(drop.indexId());
      case CatalogChange.CreateSequence create -> {
        requireFreeRelation(create.sequence().name());
        sequences.put(create.sequence().name(), create.sequence());
      }
      case CatalogChange.AlterSequence alter -> {
        remove(sequences, SequenceDefinition::id, alter.sequence().id(), "sequence");
        requireFreeRelation(alter.sequence().name());
        sequences.put(alter.sequence().name(), alter.sequence());
      }
      case CatalogChange.DropSequence drop -> {
        remove(sequences, SequenceDefinition::id, drop.sequenceId(), "sequence");
        forget(SecuredObject.Kind.SEQUENCE, drop.sequenceId());
      }
      case CatalogChange.PutType put -> putType(put.type());
      case CatalogChange.DropType drop -> {
        TypeUses.requireUnused(drop.typeId(), tables.values(), types.values());
        remove(types, TypeDefinition::id, drop.typeId(), "type");
      }
      case CatalogChange.PutFunction put -> putFunction(put.function());
      case CatalogChange.DropFunction drop -> {
        for (TriggerDefinition trigger : triggers.values()) {
          if (trigger.functionId() == drop.functionId()) {
            throw needed("the function", "trigger " + trigger.name());
          }
        }
        remove(functions, FunctionDefinition::id, drop.functionId(), "function");
        forget(SecuredObject.Kind.FUNCTION, drop.functionId());
      }
      case CatalogChange.PutTrigger put -> {
        TriggerDefinition trigger = put.trigger();
        if (views.values().stream().noneMatch(view -> view.id() == trigger.tableId())) {
          requireTable(trigger.tableId());
        }
        triggers
            .values()
            .removeIf(old ->
                old.relationId() == trigger.relationId() && old.name().equals(trigger.name()));
        triggers.put(trigger.id(), trigger);
      }
      case CatalogChange.DropTrigger drop -> {
        if (triggers.remove(drop.triggerId()) == null) {
          throw missing("trigger", "with id " + drop.triggerId());
        }
      }
      case CatalogChange.CreateGraph create -> createGraph(create.graph(), create.replace());
      case CatalogChange.DropGraph drop -> {
        remove(graphs, PropertyGraphDefinition::id, drop.graphId(), "property graph");
        forget(SecuredObject.Kind.GRAPH, drop.graphId());
      }
      case CatalogChange.PutRole put -> access = access.withRole(put.role());
      case CatalogChange.PutToken put -> access = access.withToken(put.token());
      case CatalogChange.DropToken drop -> access = access.withoutToken(drop.name());
      case CatalogChange.DropRole drop -> {
        if (rowPolicies.mentions(drop.name())) {
          throw needed("role " + drop.name(), "a policy");
        }
        access = access.withoutRole(drop.name());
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
      case CatalogChange.DropPolicy drop ->
          rowPolicies = rowPolicies.without(drop.tableId(), drop.name());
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
      case CatalogChange.PutComment put -> {
        comments.removeIf(put.comment()::hasObjectOf);
        comments.add(put.comment());
      }
      case CatalogChange.CreateCollation create -> {
        requireSchema(create.collation().name());
        if (collations.putIfAbsent(create.collation().name(), create.collation()) != null) {
          throw taken(SqlState.DUPLICATE_OBJECT, "collation", create.collation().name());
        }
      }
      case CatalogChange.DropCollation drop -> dropCollation(drop.name());
      case CatalogChange.PutServer put -> ForeignObjects.put(this, put.server());
      case CatalogChange.DropServer drop -> ForeignObjects.drop(this, drop.serverId());
      case CatalogChange.SetShardSetting set ->
          sharding = sharding.with(set.setting(), set.value());
      case CatalogChange.SetShardMap set -> sharding = sharding.with(set.map(), set.reason());
      case CatalogChange.SetDistribution set ->
          ShardedTables.set(this, requireTable(set.distribution().tableId()), set.distribution());
    }
  }

  private void putFunction(FunctionDefinition function) {
    requireSchema(function.name());
    for (FunctionDefinition other : functions.values()) {
      if (other.id() != function.id()
          && other.name().equals(function.name())
          && inputTypes(other).equals(inputTypes(function))) {
        throw taken(SqlState.DUPLICATE_FUNCTION, "function", function.name());
      }
    }
    functions.put(function.id(), function);
  }

  private static List<String> inputTypes(FunctionDefinition function) {
    return function.inputs().stream().map(FunctionDefinition.Parameter::type).toList();
  }

  private void dropCollation(QualifiedName name) {
    Collation collation = collations.remove(name);
    if (collation == null) {
      throw missing("collation", name);
    }
    for (TableDefinition table : tables.values()) {
      if (table.columns().stream().anyMatch(column -> collation.isUsedBy(column.type()))) {
        throw needed("collation " + name, "table " + table.name());
      }
    }
    for (TypeDefinition type : types.values()) {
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

  private void forget(SecuredObject.Kind kind, long id) {
    access = access.without(SecuredObject.of(kind, id));
  }

  /** What replaces an object keeps its owner, its privileges, its comments and its triggers. */
  private void inherit(SecuredObject.Kind kind, long from, long to) {
    triggers.replaceAll((_, each) -> each.tableId() == from ? each.moved(to, 0) : each);
    access = access.moved(SecuredObject.of(kind, from), SecuredObject.of(kind, to));
    comments.replaceAll(each -> each.ownerId() == from ? each.movedTo(to, each.name()) : each);
  }

  private static DatabaseException taken(SqlState state, String kind, Object name) {
    return new DatabaseException(state, kind + " " + name + " exists already");
  }

  private static DatabaseException missing(String kind, Object name) {
    return new DatabaseException(SqlState.UNDEFINED_OBJECT, kind + " " + name + " does not exist");
  }

  private static DatabaseException needed(String what, String by) {
    return new DatabaseException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        what + " cannot be dropped: " + by + " needs it; drop that first");
  }

  private void requireSchema(QualifiedName name) {
    if (!schemas.contains(name.schema())) {
      throw new DatabaseException(
          SqlState.INVALID_SCHEMA_NAME, "schema " + name.schema() + " does not exist");
    }
  }

  private void requireFreeRelation(QualifiedName name) {
    requireSchema(name);
    if (tables.containsKey(name)
        || views.containsKey(name)
        || graphs.containsKey(name)
        || sequences.containsKey(name)) {
      throw taken(SqlState.DUPLICATE_TABLE, "relation", name);
    }
  }

  private void requireFreeIndex(QualifiedName name) {
    if (indexes.containsKey(name)
        || vectorIndexes.containsKey(name)
        || textIndexes.containsKey(name)) {
      throw taken(SqlState.DUPLICATE_TABLE, "index", name);
    }
  }

  private @Nullable TableDefinition tableById(long id) {
    for (TableDefinition table : tables.values()) {
      if (table.id() == id) {
        return table;
      }
    }
    return null;
  }

  private TableDefinition requireTable(long id) {
    TableDefinition table = tableById(id);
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

  private void checkTable(TableDefinition table) {
    Set<Integer> ids = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (ColumnDefinition column : table.columns()) {
      if (!names.add(column.name())) {
        throw new DatabaseException(
            SqlState.DUPLICATE_COLUMN,
            "column " + column.name() + " appears twice in table " + table.name());
      }
      if (!ids.add(column.id())) {
        throw new IllegalArgumentException("column id " + column.id() + " appears twice");
      }
    }
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      TableDefinition referenced =
          key.referencedTableId() == table.id() ? table : requireTable(key.referencedTableId());
      Set<Integer> target = Set.copyOf(key.referencedColumns());
      if (referenced.keys().stream().noneMatch(k -> Set.copyOf(k.columns()).equals(target))) {
        throw new DatabaseException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "foreign key "
                + key.name()
                + " refers to columns that are no key of "
                + referenced.name());
      }
    }
  }

  private void alterTable(TableDefinition table) {
    TableDefinition before = requireTable(table.id());
    if (!before.name().equals(table.name())) {
      requireFreeRelation(table.name());
    }

    checkTable(table);
    for (ColumnDefinition column : table.columns()) {
      for (ColumnDefinition old : before.columns()) {
        if (old.id() == column.id()
            && (old.type().layout() != column.type().layout()
                || (old.type().element() != null && !old.type().equals(column.type())))) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "column "
                  + column.name()
                  + " cannot change from "
                  + old.type()
                  + " to "
                  + column.type()
                  + " in place; add a new column");
        }
      }
    }
    ColumnPositions positions = new ColumnPositions(before, table);
    for (int ordinal : indexedOrdinals(table.id())) {
      if (positions.moved(ordinal) != ordinal) {
        throw neededColumn(before, ordinal, "an index");
      }
    }
    for (int ordinal : referencedOrdinals(table.id())) {
      if (positions.moved(ordinal) < 0) {
        throw neededColumn(before, ordinal, "a graph or a foreign key");
      }
    }
    ShardedTables.alter(this, before, table);
    tables.remove(before.name());
    tables.replaceAll((name, other) -> positions.moved(other));
    graphs.replaceAll((name, graph) -> positions.moved(graph));
    tables.put(table.name(), TypeUses.current(table, types.values()));
  }

  private static DatabaseException neededColumn(TableDefinition table, int ordinal, String by) {
    return needed(
        "column " + table.columns().get(ordinal).name() + " of table " + table.name(), by);
  }

  private void putType(TypeDefinition type) {
    TypeDefinition other = types.get(type.name());
    if (other != null && other.id() != type.id()) {
      throw taken(SqlState.DUPLICATE_OBJECT, "type", type.name());
    }
    requireSchema(type.name());
    types.values().removeIf(old -> old.id() == type.id());
    types.put(type.name(), type);
    if (!type.isDomain()) {
      types.replaceAll((name, user) -> user.with(type.type()));
      tables.replaceAll((name, table) -> TypeUses.current(table, types.values()));
    }
  }

  /** Ordinals of a table that indexes are built on: they must go on to mean the same columns. */
  private Set<Integer> indexedOrdinals(long tableId) {
    Set<Integer> ordinals = new HashSet<>();
    for (IndexDefinition index : indexes.values()) {
      if (index.tableId() == tableId) {
        ordinals.addAll(index.allColumns());
      }
    }
    for (VectorIndexDefinition index : vectorIndexes.values()) {
      if (index.tableId() == tableId) {
        ordinals.add(index.column());
        ordinals.addAll(index.includedColumns());
      }
    }
    for (TextIndexDefinition index : textIndexes.values()) {
      if (index.tableId() == tableId) {
        ordinals.addAll(index.columns());
      }
    }
    return ordinals;
  }

  /** Ordinals of a table that foreign keys of others and graphs hold. */
  private Set<Integer> referencedOrdinals(long tableId) {
    Set<Integer> ordinals = new HashSet<>();
    for (TableDefinition other : tables.values()) {
      for (ForeignKeyDefinition key : other.foreignKeys()) {
        if (other.id() != tableId && key.referencedTableId() == tableId) {
          ordinals.addAll(key.referencedColumns());
        }
      }
    }
    for (PropertyGraphDefinition graph : graphs.values()) {
      ColumnPositions.addGraphOrdinals(graph, tableId, ordinals);
    }
    return ordinals;
  }

  private void dropTable(long id) {
    TableDefinition table = requireTable(id);
    for (TableDefinition other : tables.values()) {
      if (other.id() != id
          && other.foreignKeys().stream().anyMatch(key -> key.referencedTableId() == id)) {
        throw needed("table " + table.name(), "a foreign key of table " + other.name());
      }
    }
    for (PropertyGraphDefinition graph : graphs.values()) {
      if (graph.vertexTables().stream().anyMatch(vertex -> vertex.tableId() == id)
          || graph.edgeTables().stream().anyMatch(edge -> edge.tableId() == id)) {
        throw needed("table " + table.name(), "property graph " + graph.name());
      }
    }
    tables.remove(table.name());
    indexes.values().removeIf(index -> index.tableId() == id);
    vectorIndexes.values().removeIf(index -> index.tableId() == id);
    textIndexes.values().removeIf(index -> index.tableId() == id);
    sequences
        .values()
        .removeIf(sequence -> {
          boolean owned = sequence.ownerTableId() == id;
          if (owned) {
            forget(SecuredObject.Kind.SEQUENCE, sequence.id());
          }
          return owned;
        });
    triggers.values().removeIf(trigger -> trigger.tableId() == id);
    tierPolicies.removeIf(policy -> policy.tableId() == id);
    forget(SecuredObject.Kind.TABLE, id);
    rowPolicies = rowPolicies.without(id);
    sharding = sharding.without(id);
  }

  private void dropSchema(String name) {
    if (!schemas.contains(name)) {
      throw missing("schema", name);
    }
    if (name.equals(Catalog.DEFAULT_SCHEMA)) {
      throw needed("schema " + name, "every database");
    }
    for (SortedMap<QualifiedName, ?> objects :
        List.of(
            tables,
            views,
            sequences,
            types,
            graphs,
            indexes,
            vectorIndexes,
            textIndexes,
            collations)) {
      for (QualifiedName object : objects.keySet()) {
        if (object.schema().equals(name)) {
          throw needed("schema " + name, object.toString());
        }
      }
    }
    for (FunctionDefinition function : functions.values()) {
      if (function.name().schema().equals(name)) {
        throw needed("schema " + name, function.name().toString());
      }
    }
    schemas.remove(name);
    access = access.without(SecuredObject.schema(name));
  }

  private void dropIndex(long id) {
    if (!vectorIndexes.values().removeIf(index -> index.id() == id)
        && !textIndexes.values().removeIf(index -> index.id() == id)) {
      remove(indexes, IndexDefinition::id, id, "index");
    }
  }

  private void createGraph(PropertyGraphDefinition graph, boolean replace) {
    if (!replace || !graphs.containsKey(graph.name())) {
      requireFreeRelation(graph.name());
    }
    graph.vertexTables().forEach(t -> requireColumns(t.tableId(), t.keyColumns()));
    graph
        .edgeTables()
        .forEach(t -> {
          requireColumns(t.tableId(), t.keyColumns());
          requireColumns(t.tableId(), t.sourceColumns());
          requireColumns(t.tableId(), t.destinationColumns());
        });
    PropertyGraphDefinition replaced = graphs.put(graph.name(), graph);
    if (replaced != null) {
      inherit(SecuredObject.Kind.GRAPH, replaced.id(), graph.id());
    }
  }

  private static <T> void remove(
      SortedMap<?, T> map, Function<T, Long> id, long wanted, String kind) {
    if (!map.values().removeIf(object -> id.apply(object) == wanted)) {
      throw missing(kind, "with id " + wanted);
    }
  }
}

package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.system.directory.NamedObject;
import io.phenixdb.executor.system.directory.ObjectDirectory;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the objects of one version of the catalog by name and by OID. Each is read when it is
 * first asked for. Thread-safe.
 */
public final class CatalogObjects {
  /** The schemas of every database, with their OIDs. */
  static final Map<String, Long> FIXED_SCHEMAS =
      Map.of(
          SystemTableDefinitions.PG_CATALOG,
          11L,
          Catalog.DEFAULT_SCHEMA,
          2200L,
          SystemTableDefinitions.SYS,
          12_998L,
          SystemTableDefinitions.INFORMATION_SCHEMA,
          12_999L);

  private static final Map<Long, Relation> SYSTEM_TABLES =
      RelationReader.SYSTEM_TABLES.stream().collect(Collectors.toMap(Relation::oid, each -> each));

  private final CatalogCache cache;
  private final Principals principals;
  private final Catalog catalog;
  private final RelationReader relations;
  private final RelationReader.ColumnsOfView columns;

  CatalogObjects(CatalogCache cache, Principals principals, RelationReader.ColumnsOfView columns) {
    this.principals = principals;
    this.cache = cache;
    this.catalog = cache.directory.catalog();
    this.columns = columns;
    this.relations = new RelationReader(catalog, columns);
  }

  /** Whether clients take a view for a table: whether it is a {@link PartitionTable}. */
  public static boolean isTable(ViewDefinition view, Catalog catalog) {
    return PartitionTable.of(catalog, view.id()) != null;
  }

  /**
   * The text that a call prints, from the cache of this version of the catalog.
   *
   * @param printer must read nothing but the catalog and the names of the session
   */
  @Nullable String text(
      SchemaNames schemas, Supplier<@Nullable String> printer, @Nullable Object... call) {
    return cache.text(Arrays.asList(call), founder(), schemas, printer);
  }

  @Nullable PartitionTable partition(long id) {
    return PartitionTable.of(catalog, id);
  }

  /** A stored table or a partition, or null. */
  public @Nullable TableDefinition table(long id) {
    return partition(id) instanceof PartitionTable partition
        ? cache.partitions.computeIfAbsent(id, _ -> partition.definition(catalog))
        : catalog.table(id);
  }

  /** The ids of all partitions of a stored table. */
  public Stream<Long> partitionsOf(long tableId) {
    return catalog.table(tableId) instanceof TableDefinition table
            && PartitionTable.level(table) instanceof Partitioning top
        ? top.all().map(Partitioning.Partition::viewId)
        : Stream.empty();
  }

  /** A member, and those of its partitions whose own indexes and triggers are stored with it. */
  Stream<SchemaMember> withOwners(SchemaMember member) {
    return member instanceof TableDefinition table && table.partitioning() != null
        ? directory()
            .members(
                Stream.of(
                        Stream.of(table.id()),
                        storedIndexes(table).keySet().stream(),
                        catalog.triggersOf(table.id()).stream().map(TriggerDefinition::relationId))
                    .flatMap(ids -> ids)
                    .distinct())
        : Stream.of(member);
  }

  /** The members that have an OID or a part with it, and perhaps others. */
  Stream<SchemaMember> withOid(long oid) {
    return directory()
        .withOid(oid)
        .flatMap(
            member -> ObjectIds.of(member.id()) == oid ? Stream.of(member) : withOwners(member));
  }

  List<ResultColumn> columnsOf(ViewDefinition view) {
    return columns.of(view);
  }

  Catalog catalog() {
    return catalog;
  }

  public ObjectDirectory directory() {
    return cache.directory;
  }

  ExtensionUse extensions() {
    ExtensionUse use = cache.extensions;
    if (use == null) {
      use = ExtensionUse.of(this);
      cache.extensions = use;
    }
    return use;
  }

  /** The names of all roles, with the predefined ones. */
  public List<String> roleNames() {
    return principals().roles().values().stream().map(RoleDefinition::name).toList();
  }

  Principals principals() {
    return principals;
  }

  /** The name that the session has for the bootstrap superuser. */
  public String founder() {
    return principals.founder();
  }

  /** The comments of the objects with an OID, and perhaps of others. */
  Descriptions descriptions(long oid) {
    return new Descriptions(
        new Listing(
            this,
            new Coverage.Some(
                withOid(oid).map(SchemaMember::id).collect(Collectors.toSet()),
                Stream.ofNullable(schema(oid)).collect(Collectors.toSet()))));
  }

  /** The names of all schemas, in order. */
  Set<String> schemas() {
    Set<String> names = new TreeSet<>(catalog.schemas());
    names.addAll(FIXED_SCHEMAS.keySet());
    return names;
  }

  /** The OID of a schema; 0 if there is none. */
  long schemaOid(String name) {
    if (FIXED_SCHEMAS.get(name) instanceof Long fixed) {
      return fixed;
    }
    return catalog.hasSchema(name) ? directory().oid(NamedObject.Kind.SCHEMA, 0, name) : 0;
  }

  @Nullable String schema(long oid) {
    for (Map.Entry<String, Long> fixed : FIXED_SCHEMAS.entrySet()) {
      if (fixed.getValue() == oid) {
        return fixed.getKey();
      }
    }
    return directory().schema(oid);
  }

  @Nullable Relation relation(long oid) {
    Relation relation =
        SYSTEM_TABLES.containsKey(oid) ? SYSTEM_TABLES.get(oid) : cache.relations.get(oid);
    if (relation == null) {
      SchemaMember member = ObjectDirectory.listed(catalog, oid - ObjectIds.FIRST_OWN);
      relation =
          member != null
              ? relations.read(table(member.id()) instanceof TableDefinition table ? table : member)
              : index(oid) instanceof TableIndex index ? RelationReader.index(index) : null;
      if (relation != null) {
        cache.relations.put(oid, relation);
      }
    }
    return relation;
  }

  @Nullable Relation relation(QualifiedName name) {
    if (SystemTableDefinitions.find(name.schema(), name.name()) instanceof SystemTable table) {
      return relation(table.oid());
    }
    if (SchemaMember.relation(catalog, name) instanceof SchemaMember member) {
      return relation(ObjectIds.of(member.id()));
    }
    if (catalog.type(name) instanceof TypeDefinition type
        && relation(ObjectIds.of(type.id())) instanceof Relation composite) {
      return composite;
    }
    Stream<SchemaMember> owners =
        catalog.tableOfIndex(name) instanceof TableDefinition table
            ? withOwners(table)
            : directory()
                .heirs(new ScanKeys.Names(List.of(ScanKeys.NameFilter.exactly(name.name()))));
    return owners
        .flatMap(owner -> indexesOf(owner.id()).stream())
        .filter(index -> index.name().equals(name))
        .findFirst()
        .map(index -> relation(index.oid()))
        .orElse(null);
  }

  @Nullable TableIndex index(long oid) {
    return withOid(oid)
        .flatMap(owner -> indexesOf(owner.id()).stream())
        .filter(index -> index.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  /** The indexes of a table or a partition. */
  public List<TableIndex> indexesOf(long tableId) {
    if (partition(tableId) instanceof PartitionTable partition) {
      return cached(
          cache.indexes,
          tableId,
          () ->
              PartitionIndexes.of(
                  partition,
                  Objects.requireNonNull(table(tableId)),
                  indexesOf(partition.parentId()),
                  storedIndexes(partition.whole()).getOrDefault(tableId, List.of())));
    }
    return catalog.table(tableId) instanceof TableDefinition table
        ? storedIndexes(table).getOrDefault(tableId, List.of())
        : List.of();
  }

  private Map<Long, List<TableIndex>> storedIndexes(TableDefinition table) {
    return cache.storedIndexes.computeIfAbsent(
        table.id(), _ -> PartitionIndexes.byOwner(table, new IndexReader(directory()).read(table)));
  }

  /** The indexes that are stored with a table: its own, and those of single partitions. */
  Stream<TableIndex> indexesStoredWith(long tableId) {
    return catalog.table(tableId) instanceof TableDefinition table
        ? storedIndexes(table).values().stream().flatMap(List::stream)
        : Stream.empty();
  }

  /** The stored index that has the entries of one. */
  TableIndex storedIndex(TableIndex index) {
    return ObjectIds.heirsOf(index.oid()).findAny().isPresent()
        ? storedIndex(Objects.requireNonNull(index(index.parentOid())))
        : index;
  }

  /** As {@code computeIfAbsent}, for a computation that uses the same map. */
  private static <T> T cached(Map<Long, T> known, long id, Supplier<T> compute) {
    T value = known.get(id);
    if (value == null) {
      value = compute.get();
      known.put(id, value);
    }
    return value;
  }

  /** The triggers of a table, a partition or a view. */
  public List<TableTrigger> triggersOf(long id) {
    return TableTrigger.of(this, id);
  }

  List<TableTrigger> internalTriggersOf(long id) {
    return cached(cache.internalTriggers, id, () -> new InternalTriggers(this, id).read());
  }

  @Nullable TableTrigger trigger(long oid) {
    return withOid(oid)
        .flatMap(owner -> Stream.of(triggersOf(owner.id()), internalTriggersOf(owner.id())))
        .flatMap(List::stream)
        .filter(trigger -> trigger.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  @Nullable TableConstraint constraint(long oid) {
    return withOid(oid)
        .flatMap(owner -> constraintsOf(owner.id()).stream())
        .filter(constraint -> constraint.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  /** The constraints of a table or a domain. */
  public List<TableConstraint> constraintsOf(long ownerId) {
    return cached(cache.constraints, ownerId, () -> new ConstraintReader(this).read(ownerId));
  }

  long policyOid(long tableId, String name) {
    return directory().oid(NamedObject.Kind.POLICY, tableId, name);
  }

  /** A type that a user has defined, or null. */
  @Nullable TypeDefinition type(long oid) {
    return catalog.type(oid - ObjectIds.FIRST_OWN);
  }

  /** A function that a user has defined, or null. */
  @Nullable FunctionDefinition function(long oid) {
    return catalog.function(oid - ObjectIds.FIRST_OWN);
  }
}

package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.system.directory.ObjectDirectory;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the objects whose rows a scan of pg_catalog needs. Thread-safe. */
record KeyResolver(CatalogObjects objects, SchemaNames schemas) {
  /** Beyond this many objects, the whole table is produced and indexed. */
  private static final int MAX_OBJECTS = 1024;

  /**
   * The objects for the most selective key. The limit grows, so that the other keys cost no more
   * than that one.
   */
  Coverage coverage(SystemTable table, Map<Integer, ScanKeys> keys) {
    // pg_dump reads everything, and its rules connect further objects.
    for (int limit = 4; limit <= MAX_OBJECTS && !schemas.forDump(); limit *= 4) {
      for (Map.Entry<Integer, ScanKeys> key : keys.entrySet()) {
        if (KeyColumn.of(table, key.getKey()) instanceof KeyColumn column
            && coverage(column, key.getValue(), limit) instanceof Coverage.Some some) {
          return some;
        }
      }
    }
    return new Coverage.All();
  }

  private Coverage coverage(KeyColumn column, ScanKeys keys, int limit) {
    Stream<? extends SchemaMember> members = members(column, keys);
    if (members == null) {
      return new Coverage.All();
    }
    List<Long> ids = members.limit(limit + 1L).map(SchemaMember::id).toList();
    List<String> names =
        column == KeyColumn.OID || column == KeyColumn.SCHEMA_NAME
            ? schemasOf(keys).limit(limit + 1L).toList()
            : List.of();
    return ids.size() + names.size() > limit
        ? new Coverage.All()
        : new Coverage.Some(Set.copyOf(ids), Set.copyOf(names));
  }

  /** The members that can have rows with some keys; null if any can. */
  private @Nullable Stream<? extends SchemaMember> members(KeyColumn column, ScanKeys keys) {
    Catalog catalog = objects.catalog();
    ObjectDirectory directory = objects.directory();
    Set<Long> oids = keys instanceof ScanKeys.Numbers numbers ? numbers.values() : Set.of();
    Stream<SchemaMember> owners = oids.stream().flatMap(objects::withOid);
    return switch (column) {
      case OID -> owners;
      case OPTIONAL_OID -> oids.contains(0L) ? null : owners;
      case REFERENCED ->
          oids.contains(0L)
              ? null
              : owners.flatMap(each ->
                  Stream.concat(
                      Stream.of(each),
                      catalog
                          .childrenOf(
                              Objects.requireNonNullElse(catalog.partitioned(each.id()), each).id())
                          .stream()
                          .flatMap(this::withPartitions)));
      case PARENT ->
          owners.flatMap(each ->
              Stream.concat(
                  catalog.heirsOf(each.id()).stream(), directory.members(below(each.id()))));
      case TRIGGERED ->
          owners.flatMap(each ->
              Stream.concat(
                  Stream.of(each),
                  catalog.partitioned(each.id()) instanceof TableDefinition whole
                      ? Stream.of(whole)
                      : objects.withOwners(each)));
      case DEPENDENCY ->
          oids.stream().allMatch(this::isStoredRelation) ? owners.flatMap(this::neighbours) : null;
      case NAME -> directory.named((ScanKeys.Names) keys).flatMap(objects::withOwners);
      case CONSTRAINT_NAME -> directory.named((ScanKeys.Names) keys).flatMap(this::withPartitions);
      case SCHEMA -> schemasOf(keys).flatMap(directory::inSchema).flatMap(objects::withOwners);
      case SCHEMA_NAME -> Stream.empty();
      case TYPE_KIND ->
          // A relation has a composite type, and an array type, which counts as a base type.
          Stream.of("c", "b").anyMatch(((ScanKeys.Names) keys)::contains)
              ? null
              : catalog.types().values().stream();
    };
  }

  private Stream<SchemaMember> withPartitions(SchemaMember member) {
    return Stream.concat(
        Stream.of(member), objects.directory().members(objects.partitionsOf(member.id())));
  }

  /** The ids of the partitions directly below a table or a partition. */
  private Stream<Long> below(long id) {
    return objects.table(id) instanceof TableDefinition table && table.partitioning() != null
        ? table.partitioning().partitions().stream().map(Partitioning.Partition::viewId)
        : Stream.empty();
  }

  private boolean isStoredRelation(long oid) {
    long id = oid - ObjectIds.FIRST_OWN;
    Catalog catalog = objects.catalog();
    return catalog.table(id) != null || catalog.view(id) != null || catalog.sequence(id) != null;
  }

  /** The members whose rows in pg_depend can name a table, a view or a sequence. */
  private Stream<SchemaMember> neighbours(SchemaMember relation) {
    Catalog catalog = objects.catalog();
    long id = relation.id();
    return objects
        .directory()
        .members(
            Stream.of(
                    Stream.of(
                        id,
                        relation instanceof SequenceDefinition sequence
                            ? sequence.ownerTableId()
                            : id),
                    catalog.dependencies().dependentsOf(id).stream(),
                    catalog.dependencies().unboundOwners().stream(),
                    Stream.of(
                            catalog.heirsOf(id),
                            catalog.childrenOf(id),
                            catalog.tablesDrawingFrom(id),
                            catalog.tablesUsing(id))
                        .flatMap(List::stream)
                        .map(TableDefinition::id),
                    Stream.ofNullable(catalog.partitioned(id)).map(TableDefinition::id))
                .flatMap(ids -> ids))
        .flatMap(this::withPartitions);
  }

  private Stream<String> schemasOf(ScanKeys keys) {
    SortedMap<String, String> created = objects.directory().schemas();
    String temporary = Catalog.TEMPORARY_SCHEMA_PREFIX;
    return switch (keys) {
      case ScanKeys.Numbers oids ->
          oids.values().stream().flatMap(oid -> Stream.ofNullable(objects.schema(oid)));
      case ScanKeys.Names names ->
          Stream.of(
                  CatalogObjects.FIXED_SCHEMAS.keySet().stream(),
                  created.subMap(temporary, temporary + Character.MAX_VALUE).keySet().stream(),
                  names.select(created::tailMap, name -> name).map(Map.Entry::getKey))
              .flatMap(each -> each)
              .filter(each -> names.contains(schemas.shown(each)));
    };
  }
}

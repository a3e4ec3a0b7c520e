package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Lists the objects of a {@link Coverage}, each kind in the order of its names. Thread-safe. */
record Listing(CatalogObjects objects, Coverage coverage) {
  boolean hasBuiltIns() {
    return !(coverage instanceof Coverage.Some);
  }

  Collection<String> schemas() {
    return switch (coverage) {
      case Coverage.All _ -> objects.schemas();
      case Coverage.BuiltIn _ -> List.of();
      case Coverage.Some some -> new TreeSet<>(some.schemas());
    };
  }

  private <T extends SchemaMember> List<T> members(
      Class<T> kind, Function<Catalog, Collection<T>> all) {
    return switch (coverage) {
      case Coverage.All _ -> List.copyOf(all.apply(objects.catalog()));
      case Coverage.BuiltIn _ -> List.of();
      case Coverage.Some some ->
          objects
              .directory()
              .members(some.memberIds().stream())
              .filter(kind::isInstance)
              .sorted(Comparator.comparing(SchemaMember::name).thenComparingLong(SchemaMember::id))
              .map(kind::cast)
              .toList();
    };
  }

  List<TableDefinition> storedTables() {
    return members(TableDefinition.class, catalog -> catalog.tables().values());
  }

  /** The stored tables, and then the partitions. */
  List<TableDefinition> tables() {
    return Stream.concat(
            storedTables().stream(),
            storedViews().flatMap(view -> Stream.ofNullable(objects.table(view.id()))))
        .toList();
  }

  private Stream<ViewDefinition> storedViews() {
    return members(ViewDefinition.class, catalog -> catalog.views().values()).stream();
  }

  private List<ViewDefinition> views() {
    return storedViews().filter(view -> objects.partition(view.id()) == null).toList();
  }

  List<SequenceDefinition> sequences() {
    return members(SequenceDefinition.class, catalog -> catalog.sequences().values());
  }

  List<PropertyGraphDefinition> graphs() {
    return members(PropertyGraphDefinition.class, catalog -> catalog.graphs().values());
  }

  /** The types that users have defined, by OID. */
  Map<Long, TypeDefinition> types() {
    return byOid(members(TypeDefinition.class, catalog -> catalog.types().values()));
  }

  /** The functions that users have defined, by OID. */
  Map<Long, FunctionDefinition> functions() {
    return byOid(members(FunctionDefinition.class, Catalog::functions));
  }

  private static <T extends SchemaMember> Map<Long, T> byOid(List<T> members) {
    Map<Long, T> found = new LinkedHashMap<>();
    members.forEach(each -> found.put(ObjectIds.of(each.id()), each));
    return found;
  }

  /** The ids of all members. */
  List<Long> ids() {
    return Stream.of(
            tables(), views(), sequences(), graphs(), types().values(), functions().values())
        .<SchemaMember>flatMap(Collection::stream)
        .map(SchemaMember::id)
        .toList();
  }

  /** The relations, without those of the schema sys. */
  List<Relation> relations() {
    List<Relation> found = new ArrayList<>();
    LongConsumer add = oid -> Stream.ofNullable(objects.relation(oid)).forEach(found::add);
    Consumer<SchemaMember> addMember = member -> add.accept(ObjectIds.of(member.id()));
    tables().forEach(addMember);
    views().forEach(addMember);
    indexes().forEach(index -> add.accept(index.oid()));
    sequences().forEach(addMember);
    graphs().forEach(addMember);
    types().values().forEach(addMember);
    if (hasBuiltIns()) {
      found.addAll(RelationReader.SYSTEM_TABLES);
    }
    found.removeIf(relation -> relation.name().schema().equals(SystemTableDefinitions.SYS));
    return found;
  }

  List<TableIndex> indexes() {
    return tables().stream().flatMap(table -> objects.indexesOf(table.id()).stream()).toList();
  }

  List<TableConstraint> constraints() {
    return Stream.<SchemaMember>concat(tables().stream(), types().values().stream())
        .flatMap(owner -> objects.constraintsOf(owner.id()).stream())
        .toList();
  }

  List<TableTrigger> triggers() {
    return Stream.<SchemaMember>concat(tables().stream(), views().stream())
        .flatMap(owner -> objects.triggersOf(owner.id()).stream())
        .sorted(Comparator.comparingLong(TableTrigger::oid))
        .toList();
  }

  Stream<TableTrigger> internalTriggers() {
    return tables().stream().flatMap(table -> objects.internalTriggersOf(table.id()).stream());
  }

  List<RowPolicy> policies() {
    return storedTables().stream()
        .map(TableDefinition::id)
        .sorted()
        .flatMap(id -> objects.catalog().rowPolicies().of(id).stream())
        .toList();
  }
}

package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.directory.NamedObject;
import io.phenixdb.executor.system.directory.ObjectDirectory;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the objects of one version of the catalog by name and by OID. Each is read when it is
 * first asked for. Thread-safe.
 */
final class CatalogObjects {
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
  private final Catalog catalog;
  private final RelationReader relations;
  private final RelationReader.ColumnsOfView columns;

  CatalogObjects(CatalogCache cache, RelationReader.ColumnsOfView columns) {
    this.cache = cache;
    this.catalog = cache.directory.catalog();
    this.columns = columns;
    this.relations = new RelationReader(catalog, columns);
  }

  List<ResultColumn> columnsOf(ViewDefinition view) {
    return columns.of(view);
  }

  Catalog catalog() {
    return catalog;
  }

  ObjectDirectory directory() {
    return cache.directory;
  }

  Principals principals() {
    return cache.principals;
  }

  /** The comments of the objects with an OID, and perhaps of others. */
  Descriptions descriptions(long oid) {
    return new Descriptions(
        new Listing(
            this,
            new Coverage.Some(
                directory().withOid(oid).map(SchemaMember::id).collect(Collectors.toSet()),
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
              ? relations.read(member)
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
    if (catalog.tableOfIndex(name) instanceof TableDefinition table) {
      for (TableIndex index : indexesOf(table.id())) {
        if (index.name().equals(name)) {
          return relation(index.oid());
        }
      }
    }
    return catalog.type(name) instanceof TypeDefinition type
        ? relation(ObjectIds.of(type.id()))
        : null;
  }

  @Nullable TableIndex index(long oid) {
    return directory()
        .withOid(oid)
        .flatMap(owner -> indexesOf(owner.id()).stream())
        .filter(index -> index.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  /** The indexes of a table. */
  List<TableIndex> indexesOf(long tableId) {
    return catalog.table(tableId) instanceof TableDefinition table
        ? cache.indexes.computeIfAbsent(tableId, _ -> new IndexReader(directory()).read(table))
        : List.of();
  }

  @Nullable TableConstraint constraint(long oid) {
    return directory()
        .withOid(oid)
        .flatMap(owner -> constraintsOf(owner.id()).stream())
        .filter(constraint -> constraint.oid() == oid)
        .findFirst()
        .orElse(null);
  }

  /** The constraints of a table or a domain. */
  List<TableConstraint> constraintsOf(long ownerId) {
    return cache.constraints.computeIfAbsent(
        ownerId, _ -> new ConstraintReader(this).read(ownerId));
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

package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One version of the catalog with the OIDs of its objects. Immutable and thread-safe. */
final class CatalogObjects {
  private static final long PG_CATALOG_OID = 11;
  private static final long DEFAULT_SCHEMA_OID = 2200;
  private static final long INFORMATION_SCHEMA_OID = 12_999;
  private static final long SYS_OID = 12_998;

  private final Catalog catalog;
  private final Principals principals;
  private final Descriptions descriptions;
  private final Map<String, Long> schemas = new LinkedHashMap<>();
  private final Map<Long, Relation> relations = new LinkedHashMap<>();
  private final List<Relation> listed = new ArrayList<>();
  private final Map<QualifiedName, Relation> byName = new HashMap<>();
  private final Map<Long, TableIndex> indexes = new LinkedHashMap<>();
  private final Map<Long, List<TableIndex>> indexesByTable = new HashMap<>();
  private final Map<Long, TableConstraint> constraints = new LinkedHashMap<>();
  private final Map<Long, TypeDefinition> types = new LinkedHashMap<>();
  private final Map<Long, FunctionDefinition> functions = new LinkedHashMap<>();

  /**
   * Reads a catalog.
   *
   * @param columns tells the columns of views
   */
  CatalogObjects(Catalog catalog, RelationReader.ColumnsOfView columns) {
    this.catalog = catalog;
    this.principals = new Principals(catalog.access());
    readSchemas();
    catalog.types().values().forEach(type -> types.put(ObjectIds.of(type.id()), type));
    catalog.functions().forEach(each -> functions.put(ObjectIds.of(each.id()), each));
    for (TableIndex index : new IndexReader(catalog).read()) {
      indexes.put(index.oid(), index);
      indexesByTable.computeIfAbsent(index.table().id(), _ -> new ArrayList<>()).add(index);
    }
    for (Relation relation : new RelationReader(catalog, columns).read(indexes.values())) {
      relations.put(relation.oid(), relation);
      byName.put(relation.name(), relation);
      if (!relation.name().schema().equals(SystemTableDefinitions.SYS)) {
        listed.add(relation);
      }
    }
    for (TableConstraint constraint : new ConstraintReader(catalog, indexes.values()).read()) {
      constraints.put(constraint.oid(), constraint);
    }
    this.descriptions = new Descriptions(this);
  }

  Descriptions descriptions() {
    return descriptions;
  }

  private void readSchemas() {
    NamedIds ids = new NamedIds();
    Set<String> names = new TreeSet<>(catalog.schemas());
    names.add(SystemTableDefinitions.INFORMATION_SCHEMA);
    names.add(SystemTableDefinitions.PG_CATALOG);
    names.add(SystemTableDefinitions.SYS);
    for (String name : names) {
      schemas.put(
          name,
          switch (name) {
            case SystemTableDefinitions.PG_CATALOG -> PG_CATALOG_OID;
            case SystemTableDefinitions.INFORMATION_SCHEMA -> INFORMATION_SCHEMA_OID;
            case SystemTableDefinitions.SYS -> SYS_OID;
            case Catalog.DEFAULT_SCHEMA -> DEFAULT_SCHEMA_OID;
            default -> ids.of(0, name);
          });
    }
  }

  Catalog catalog() {
    return catalog;
  }

  Principals principals() {
    return principals;
  }

  /** The OIDs of all schemas by name. */
  Map<String, Long> schemas() {
    return schemas;
  }

  /** The OID of a schema that exists. */
  long schemaOid(String name) {
    return schemas.getOrDefault(name, 0L);
  }

  /** All but those of the schema sys, which are for our own tools: they have names alone. */
  Collection<Relation> relations() {
    return listed;
  }

  @Nullable Relation relation(long oid) {
    return relations.get(oid);
  }

  @Nullable Relation relation(QualifiedName name) {
    return byName.get(name);
  }

  Collection<TableIndex> indexes() {
    return indexes.values();
  }

  @Nullable TableIndex index(long oid) {
    return indexes.get(oid);
  }

  /** The indexes of a table. */
  List<TableIndex> indexesOf(long tableId) {
    return indexesByTable.getOrDefault(tableId, List.of());
  }

  Collection<TableConstraint> constraints() {
    return constraints.values();
  }

  @Nullable TableConstraint constraint(long oid) {
    return constraints.get(oid);
  }

  /** The types that users have defined, by OID. */
  Map<Long, TypeDefinition> types() {
    return types;
  }

  /** The functions that users have defined, by OID. */
  Map<Long, FunctionDefinition> functions() {
    return functions;
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.system.postgres.CatalogObjects;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Produces all rows of one system table. */
@FunctionalInterface
interface SystemRows {

  /** Adds the rows as the statement sees them. */
  void produce(Reading reading, RowSink sink);

  /**
   * What a producer reads from: the running statement.
   *
   * @param keys the values that the query wants, by the names of their columns
   * @param filtered whether objects on which the user has no privilege are left out
   */
  record Reading(
      ExecutionContext execution,
      Map<String, ScanKeys> keys,
      Supplier<CatalogObjects> shown,
      boolean filtered) {
    /** Up to this many schemas are searched for a name one by one. */
    private static final int FEW_SCHEMAS = 4;

    /** The relations that the query wants, for rows that name them in table_name. */
    <T> Collection<T> wanted(SortedMap<QualifiedName, T> relations) {
      return wanted(
          relations,
          keys.containsKey("table_schema") ? "table_schema" : "schema_name",
          "table_name");
    }

    /** The wanted tables and partitions, for rows that name them in table_name. */
    List<TableDefinition> tables() {
      return tables(
          keys.containsKey("table_schema") ? "table_schema" : "schema_name", "table_name");
    }

    /** The same for rows that name them in two other columns. */
    List<TableDefinition> tables(String schemaColumn, String nameColumn) {
      Stream<Long> partitions =
          wanted(catalog().views(), schemaColumn, nameColumn).stream()
              .filter(view -> CatalogObjects.isTable(view, catalog()))
              .map(ViewDefinition::id);
      if (!keys.containsKey(nameColumn)
          && keys.get("constraint_name") instanceof ScanKeys.Names names) {
        // Partitions share the names of constraints with their table.
        partitions =
            Stream.concat(
                partitions,
                shown
                    .get()
                    .directory()
                    .named(names)
                    .flatMap(each -> shown.get().partitionsOf(each.id())));
      }
      return Stream.concat(
              wanted(catalog().tables(), schemaColumn, nameColumn).stream(),
              shown(partitions.distinct()))
          .filter(this::sees)
          .toList();
    }

    private Stream<TableDefinition> shown(Stream<Long> ids) {
      return ids.flatMap(id -> Stream.ofNullable(shown.get().table(id)));
    }

    /** The wanted views, without the partitions that are {@link #tables}. */
    List<ViewDefinition> views() {
      return views(keys.containsKey("table_schema") ? "table_schema" : "schema_name", "table_name");
    }

    /** The same for rows that name them in two other columns. */
    List<ViewDefinition> views(String schemaColumn, String nameColumn) {
      return wanted(catalog().views(), schemaColumn, nameColumn).stream()
          .filter(view -> !CatalogObjects.isTable(view, catalog()) && sees(view))
          .toList();
    }

    /** What privileges on a table, a partition or a view are granted on. */
    SecuredObject secured(SchemaMember relation) {
      return SecuredObject.of(
          catalog().view(relation.id()) == null
              ? SecuredObject.Kind.TABLE
              : SecuredObject.Kind.VIEW,
          relation.id());
    }

    private boolean sees(SchemaMember relation) {
      return !filtered || sees(secured(relation));
    }

    /** Whether an object is listed for the user. */
    boolean sees(SecuredObject object) {
      return !filtered
          || object.kind().privileges().stream()
              .anyMatch(privilege -> catalog().access().has(user(), privilege, object));
    }

    /** The user whose privileges count. */
    String user() {
      return execution.sessions().rightsOf(execution.user());
    }

    /** Whether the user is shown what only the owner of an object is. */
    boolean owns(SecuredObject object) {
      return !filtered || catalog().access().owns(user(), object);
    }

    /** The owner of an object as clients know it. */
    String owner(SecuredObject object) {
      String owner = catalog().access().owner(object);
      return owner.equals(AccessControl.NO_USER) ? shown.get().founder() : owner;
    }

    /** The tables and partitions with a foreign key to a table. */
    Stream<TableDefinition> referring(TableDefinition table) {
      return catalog().childrenOf(table.id()).stream()
          .flatMap(child ->
              Stream.concat(Stream.of(child), shown(shown.get().partitionsOf(child.id()))));
    }

    /** The objects that the query wants, for rows that name them in two columns. */
    <T> Collection<T> wanted(
        SortedMap<QualifiedName, T> objects, String schemaColumn, String nameColumn) {
      Stream<SortedMap<QualifiedName, T>> schemas =
          schemasOf(objects, schemaColumn).map(schema -> Catalog.inSchema(objects, schema));
      if (!(keys.get(nameColumn) instanceof ScanKeys.Names names)) {
        return keys.get("constraint_name") instanceof ScanKeys.Names constraints
            ? named(objects, schemaColumn, constraints)
            : schemas.flatMap(members -> members.values().stream()).toList();
      }
      List<SortedMap<QualifiedName, T>> few = schemas.limit(FEW_SCHEMAS + 1).toList();
      if (few.size() > FEW_SCHEMAS) {
        return named(objects, schemaColumn, names);
      }
      SortedMap<QualifiedName, T> found = new TreeMap<>();
      for (SortedMap<QualifiedName, T> members : few) {
        if (!members.isEmpty()) {
          String schema = members.firstKey().schema();
          names
              .select(name -> members.tailMap(new QualifiedName(schema, name)), QualifiedName::name)
              .forEach(entry -> found.put(entry.getKey(), entry.getValue()));
        }
      }
      return found.values();
    }

    /** At least the wanted schemas that have one of some objects. */
    private <T> Stream<String> schemasOf(SortedMap<QualifiedName, T> objects, String column) {
      ScanKeys.Names names =
          keys.get(column) instanceof ScanKeys.Names given ? given : ScanKeys.Names.ALL;
      Stream<String> stored =
          names
              .select(
                  schema -> objects.tailMap(new QualifiedName(schema, "")), QualifiedName::schema)
              .map(entry -> entry.getKey().schema());
      return Stream.concat(
              stored,
              Stream.of(Catalog.DEFAULT_SCHEMA).filter(schema -> wantsSchema(column, schema)))
          .distinct();
    }

    /** The objects that have one of some names, or a part with one. */
    private <T> List<T> named(
        SortedMap<QualifiedName, T> objects, String schemaColumn, ScanKeys.Names names) {
      List<String> schemas = schemasOf(objects, schemaColumn).limit(2).toList();
      if (schemas.size() == 1) {
        // With a schema for each tenant, a schema has fewer objects than a name has.
        Collection<T> members = Catalog.inSchema(objects, schemas.getFirst()).values();
        if (shown.get().directory().named(names).limit(members.size()).count() == members.size()) {
          return List.copyOf(members);
        }
      }
      return shown
          .get()
          .directory()
          .named(names)
          .map(SchemaMember::name)
          .filter(name -> wantsSchema(schemaColumn, name.schema()))
          .distinct()
          .sorted()
          .flatMap(name -> Stream.ofNullable(objects.get(name)))
          .toList();
    }

    /**
     * The tables whose constraints the query wants, for rows whose table_name may be a referenced
     * table.
     */
    Collection<TableDefinition> constraintOwners() {
      if (!keys.containsKey("table_name")) {
        return tables("constraint_schema", "table_name");
      }
      SortedMap<QualifiedName, TableDefinition> found = new TreeMap<>();
      for (TableDefinition table : new Reading(execution, keys, shown, false).tables()) {
        found.put(table.name(), table);
        referring(table).forEach(child -> found.put(child.name(), child));
      }
      return found.values().stream().filter(this::sees).toList();
    }

    private boolean wantsSchema(String column, String schema) {
      return wants(column, schema) || wants(column, schema(schema));
    }

    /** The system tables that the query wants. */
    List<SystemTable> systemTables() {
      String schemaColumn = keys.containsKey("table_schema") ? "table_schema" : "schema_name";
      return SystemTableDefinitions.all().stream()
          .filter(table -> wants(schemaColumn, table.schema()) && wants("table_name", table.name()))
          .toList();
    }

    private boolean wants(String column, String name) {
      return !(keys.get(column) instanceof ScanKeys.Names names) || names.contains(name);
    }

    /** The catalog under the statement's transaction. */
    Catalog catalog() {
      return execution.transaction().catalog();
    }

    /** What information_schema calls a schema in this session. */
    String schema(String name) {
      return execution.schemaName(name);
    }

    /** The name of the database, which is its only SQL catalog. */
    String database() {
      return execution.catalogName();
    }
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Produces all rows of one system table. */
@FunctionalInterface
interface SystemRows {

  /** Adds the rows as the statement sees them. */
  void produce(Reading reading, RowSink sink);

  /**
   * What a producer reads from: the running statement.
   *
   * @param keys the values that the query wants, by the names of their columns
   */
  record Reading(ExecutionContext execution, Map<String, ScanKeys> keys) {
    /** The relations that the query wants, for rows that name them in table_name. */
    <T> Collection<T> wanted(SortedMap<QualifiedName, T> relations) {
      return wanted(
          relations,
          keys.containsKey("table_schema") ? "table_schema" : "schema_name",
          "table_name");
    }

    /** The objects that the query wants, for rows that name them in two columns. */
    <T> Collection<T> wanted(
        SortedMap<QualifiedName, T> objects, String schemaColumn, String nameColumn) {
      SortedMap<QualifiedName, T> found = new TreeMap<>();
      for (String schema : catalog().schemas()) {
        if (wants(schemaColumn, schema)
            || (schema.equals(Catalog.DEFAULT_SCHEMA) && wants(schemaColumn, schema(schema)))) {
          SortedMap<QualifiedName, T> members = Catalog.inSchema(objects, schema);
          if (keys.get(nameColumn) instanceof ScanKeys.Names names) {
            names.patterns().stream()
                .flatMap(each ->
                    each.select(
                        members.tailMap(new QualifiedName(schema, each.prefix())),
                        QualifiedName::name))
                .forEach(entry -> found.put(entry.getKey(), entry.getValue()));
          } else {
            found.putAll(members);
          }
        }
      }
      return found.values();
    }

    /** The system tables that the query wants. */
    List<SystemTable> systemTables() {
      return SystemTableDefinitions.all().stream()
          .filter(table -> wants("table_name", table.name()))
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

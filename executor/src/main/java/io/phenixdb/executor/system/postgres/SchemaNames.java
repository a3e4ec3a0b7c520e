package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.text.EncodingFunctions;
import io.phenixdb.executor.setting.SearchPath;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The schema names and the search path of a session. Immutable.
 *
 * @param database the name of the session's database
 * @param defaultName the name of the default schema
 * @param searchPath the schemas of names without one, as the catalog knows them, in their order
 * @param forDump whether the client is pg_dump, which is shown the {@link DumpRules}
 */
record SchemaNames(String database, String defaultName, List<String> searchPath, boolean forDump) {
  private static final String TEMPORARY = "pg_temp_";

  SchemaNames {
    searchPath = List.copyOf(searchPath);
  }

  /** The names of the session that a statement runs in. */
  static SchemaNames of(EvaluationContext context, Catalog catalog) {
    List<String> path = new ArrayList<>();
    String temporary = PlanningContext.TEMPORARY_SCHEMA_PREFIX + context.sessions().ownId();
    if (catalog.schemas().contains(temporary)) {
      path.add(temporary);
    }
    List<String> own = context.sessions().searchPath();
    List<String> named = SearchPath.parse(context.setting(SettingDefinition.SEARCH_PATH)).names();
    List<String> after =
        named.subList(named.indexOf(SystemTableDefinitions.PG_CATALOG) + 1, named.size());
    int builtIns = path.size();
    if (after.size() < named.size()) {
      builtIns +=
          (int)
              own.stream()
                  .takeWhile(
                      each -> !after.contains(each) && !after.contains(context.schemaName(each)))
                  .count();
    }
    path.addAll(own);
    path.add(builtIns, SystemTableDefinitions.PG_CATALOG);
    return new SchemaNames(
        context.catalogName(),
        context.schemaName(Catalog.DEFAULT_SCHEMA),
        path,
        context.setting(SettingDefinition.APPLICATION_NAME).equals("pg_dump"));
  }

  /** The names for a text that must not depend on the session. */
  SchemaNames withoutSearchPath() {
    return new SchemaNames(
        database, defaultName, List.of(SystemTableDefinitions.PG_CATALOG), forDump);
  }

  /** What the session calls a schema of the catalog. */
  String shown(String schema) {
    if (schema.equals(Catalog.DEFAULT_SCHEMA)) {
      return defaultName;
    }
    return schema.startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)
        ? TEMPORARY + schema.substring(PlanningContext.TEMPORARY_SCHEMA_PREFIX.length())
        : schema;
  }

  /** Whether a name without a schema means this object, and no other one before it. */
  boolean isVisible(QualifiedName name, Predicate<QualifiedName> exists) {
    for (String schema : searchPath) {
      if (schema.equals(name.schema())) {
        return true;
      }
      if (exists.test(new QualifiedName(schema, name.name()))) {
        return false;
      }
    }
    return false;
  }

  /** A name in SQL, with its schema where the session needs it. */
  String text(QualifiedName name, Predicate<QualifiedName> exists) {
    return isVisible(name, exists) ? quoted(name.name()) : full(name);
  }

  /**
   * What precedes the name of a type or an operator class: in a dump, the schema of its extension.
   */
  String prefix(@Nullable Extension extension) {
    return forDump && extension != null ? PlanningContext.POSTGRES_DEFAULT_SCHEMA + "." : "";
  }

  /** A name in SQL with its schema. */
  String full(QualifiedName name) {
    return quoted(shown(name.schema())) + "." + quoted(name.name());
  }

  /** A name in SQL. */
  static String quoted(String name) {
    return EncodingFunctions.identifier(name);
  }

  /** What the catalog calls a schema that is shown under a name of a temporary one. */
  String stored(String shown) {
    if (shown.equals(PlanningContext.POSTGRES_TEMPORARY_SCHEMA)
        && searchPath.getFirst().startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)) {
      return searchPath.getFirst();
    }
    return shown.startsWith(TEMPORARY)
        ? PlanningContext.TEMPORARY_SCHEMA_PREFIX + shown.substring(TEMPORARY.length())
        : shown;
  }
}

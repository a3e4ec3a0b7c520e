package io.phenixdb.planner.catalog.system;

import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all system tables. Stateless and thread-safe.
 *
 * <p>The OIDs of tables that PostgreSQL does not have may change with a release.
 *
 * <p>Names are stored in lower case, as unquoted identifiers fold. The planner resolves {@code
 * schema.table} here and makes a {@code SystemScan} of it; the executor has a row producer for each
 * entry.
 */
public final class SystemTableDefinitions {
  /** The schema of the tables that ISO/IEC 9075-11 defines. */
  public static final String INFORMATION_SCHEMA = "information_schema";

  /** The schema of the tables of our own. */
  public static final String SYS = "sys";

  /** The schema of the tables that PostgreSQL's clients read. */
  public static final String PG_CATALOG = "pg_catalog";

  /** All schemas of system tables. */
  public static final List<String> SCHEMAS = List.of(INFORMATION_SCHEMA, SYS, PG_CATALOG);

  /** OIDs of the tables that PostgreSQL does not know, from here on in their order. */
  private static final long FIRST_OID = 13_000;

  /** Built on first use, which most programs never make. */
  private static final class Index {
    static final Map<QualifiedName, SystemTable> TABLES = index();
  }

  private SystemTableDefinitions() {}

  /** All system tables, those of information_schema first. */
  public static Collection<SystemTable> all() {
    return Index.TABLES.values();
  }

  /** A system table by its folded name, or null. */
  public static @Nullable SystemTable find(String schema, String name) {
    return isSystemSchema(schema) && (!schema.equals(PG_CATALOG) || name.startsWith("pg_"))
        ? Index.TABLES.get(new QualifiedName(schema, name))
        : null;
  }

  /**
   * Whether the schema holds system tables: nothing can be created in it, unless users made one of
   * that name before it was a system schema.
   */
  public static boolean isSystemSchema(String schema) {
    return SCHEMAS.contains(schema);
  }

  private static Map<QualifiedName, SystemTable> index() {
    List<SystemTable> tables = new ArrayList<>();
    tables.addAll(InformationSchemaTables.tables());
    tables.addAll(SysTables.tables());
    Map<QualifiedName, SystemTable> byName = new LinkedHashMap<>();
    Stream.of(
            PostgresObjectTables.TABLES,
            PostgresSharedTables.TABLES,
            PostgresOperatorTables.TABLES,
            PostgresMonitoringTables.TABLES)
        .forEach(declared -> tables.addAll(TableDeclarations.read(PG_CATALOG, declared)));
    for (SystemTable table : tables) {
      SystemTable known = table.oid() == 0 ? table.withOid(FIRST_OID + byName.size()) : table;
      byName.put(new QualifiedName(table.schema(), table.name()), known);
    }
    return java.util.Collections.unmodifiableMap(byName);
  }
}

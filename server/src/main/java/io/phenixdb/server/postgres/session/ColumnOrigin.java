package io.phenixdb.server.postgres.session;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a result column, as it is reported to clients.
 *
 * @param tableOid 0 for an expression
 * @param number of the column in the table, from 1; 0 for an expression
 * @param type what a column of pg_catalog has there that our types do not tell apart, or null
 */
record ColumnOrigin(long tableOid, int number, @Nullable PostgresType type) {
  private static final ColumnOrigin NONE = new ColumnOrigin(0, 0, null);

  static ColumnOrigin of(ResultColumn column, Catalog catalog) {
    if (column.table().isEmpty()) {
      return NONE;
    }
    SystemTable system = SystemTableDefinitions.find(column.schema(), column.table());
    if (system != null) {
      int ordinal = system.columnOrdinal(column.column());
      return new ColumnOrigin(system.oid(), ordinal + 1, ownType(column));
    }
    TableDefinition table = catalog.table(new QualifiedName(column.schema(), column.table()));
    if (table == null && column.schema().equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)) {
      table = catalog.table(new QualifiedName(Catalog.DEFAULT_SCHEMA, column.table()));
    }
    int ordinal = table == null ? -1 : table.columnOrdinal(column.column());
    if (table == null || ordinal < 0) {
      return NONE;
    }
    int hidden = 0;
    for (int i = 0; i < ordinal; i++) {
      hidden += table.columns().get(i).isHidden() ? 1 : 0;
    }
    return new ColumnOrigin(ObjectIds.of(table.id()), ordinal - hidden + 1, null);
  }

  /**
   * What a column of pg_catalog holds where it is an OID, a name, a single letter or an int2vector;
   * for an array of its values, what the elements are.
   */
  static @Nullable PostgresType ownType(ResultColumn column) {
    SystemTable table =
        column.schema().equals(SystemTableDefinitions.PG_CATALOG)
            ? SystemTableDefinitions.find(column.schema(), column.table())
            : null;
    int ordinal = table == null ? -1 : table.columnOrdinal(column.column());
    if (table == null || ordinal < 0) {
      return null;
    }
    SystemTable.Column found = table.columns().get(ordinal);
    PostgresType type = found.postgres();
    if (type == PostgresType.INT2VECTOR && column.type().equals(DataType.VARCHAR)) {
      return type;
    }
    return type != null
            && (found.type().equals(column.type())
                || found.type().equals(column.type().component()))
        ? switch (type) {
          case OID, XID, NAME, CHAR -> type;
          default -> null;
        }
        : null;
  }
}

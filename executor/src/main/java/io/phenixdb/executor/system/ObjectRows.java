package io.phenixdb.executor.system;

import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.sql.DatabaseMetaData;
import org.jspecify.annotations.Nullable;

/** Rows of sys.tables and sys.columns, with JDBC's codes. */
final class ObjectRows {
  private final KeptViewColumns viewColumns;

  ObjectRows(KeptViewColumns viewColumns) {
    this.viewColumns = viewColumns;
  }

  void tables(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      sink.add(
          table.name().schema(),
          table.name().name(),
          InformationSchemaRows.kind(table, "TABLE"),
          table.comment(),
          table.id(),
          reading.catalog().table(table.id()) == null
                  || !new StatisticsAccess(reading.execution()).mayCount(table)
              ? null
              : reading.execution().transaction().read(table).estimatedRows());
    }
    for (ViewDefinition view : reading.views()) {
      sink.add(view.name().schema(), view.name().name(), "VIEW", null, view.id(), null);
    }
    for (PropertyGraphDefinition graph : reading.wanted(reading.catalog().graphs())) {
      sink.add(
          graph.name().schema(), graph.name().name(), "PROPERTY GRAPH", null, graph.id(), null);
    }
    for (SystemTable table : reading.systemTables()) {
      sink.add(table.schema(), table.name(), "SYSTEM TABLE", null, null, null);
    }
  }

  void columns(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      int position = 1;
      for (ColumnDefinition column : table.columns()) {
        if (column.isHidden()) {
          continue;
        }
        boolean identity = column.identity() != IdentityKind.NONE;
        addColumn(
            sink,
            new Place(table.name().schema(), table.name().name(), column.name(), position++),
            column.type(),
            column.nullable(),
            new Details(column.comment(), column.defaultSql(), identity, column.isGenerated()));
      }
    }
    for (ViewDefinition view : reading.views()) {
      int position = 1;
      for (ResultColumn column : viewColumns.of(view, reading.execution())) {
        addColumn(
            sink,
            new Place(view.name().schema(), view.name().name(), column.label(), position++),
            column.type(),
            column.nullable(),
            Details.NONE);
      }
    }
    for (SystemTable table : reading.systemTables()) {
      int position = 1;
      for (SystemTable.Column column : table.visibleColumns()) {
        addColumn(
            sink,
            new Place(table.schema(), table.name(), column.name(), position++),
            column.type(),
            true,
            Details.NONE);
      }
    }
  }

  private record Place(String schema, String table, String column, int position) {}

  private record Details(
      @Nullable String comment, @Nullable String defaultSql, boolean identity, boolean generated) {
    static final Details NONE = new Details(null, null, false, false);
  }

  private static void addColumn(
      RowSink sink, Place place, DataType type, boolean nullable, Details details) {
    sink.add(
        place.schema(),
        place.table(),
        place.column(),
        place.position(),
        TypeCodes.jdbcType(type),
        TypeCodes.name(type),
        TypeCodes.columnSize(type),
        TypeCodes.decimalDigits(type),
        TypeCodes.radix(type),
        nullable ? DatabaseMetaData.columnNullable : DatabaseMetaData.columnNoNulls,
        details.comment(),
        details.defaultSql(),
        TypeCodes.characterLength(type),
        nullable ? "YES" : "NO",
        details.identity() ? "YES" : "NO",
        details.generated() ? "YES" : "NO");
  }
}

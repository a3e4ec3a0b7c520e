package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;

/**
 * The rows of tables as those of a table that they inherit. The privilege to read the parent covers
 * them. Confined to one statement.
 */
record InheritedRows(CatalogRelations relations, ActingUser user) {
  private static final ColumnDefinition TABLE_OID =
      new ColumnDefinition(0, SystemTable.TABLE_OID, DataType.BIGINT, false);

  /**
   * The rows of a table and of all that inherit it. They have no row ids, so nothing can change or
   * lock them.
   */
  BoundQuery all(TableDefinition parent, List<RelHint> hints) {
    user.guard().read(parent);
    List<ColumnDefinition> columns = new ArrayList<>(parent.visibleColumns());
    columns.add(TABLE_OID);
    // The types are the parent's, also while ALTER TABLE is on its way through the others.
    List<TableDefinition> tables =
        user.isDescribing()
            ? List.of(parent)
            : new Inheritance(user.context().catalog()).family(parent);
    List<RelNode> parts =
        tables.stream()
            .map(table -> relations.typed(rows(table, parent, hints, false), columns))
            .toList();
    return CatalogRelations.from(
        parent.name(), parts.size() == 1 ? parts.getFirst() : LogicalUnion.create(parts, true));
  }

  /**
   * The rows of one table with the columns of its ancestor; its row id and its other columns are
   * hidden.
   */
  BoundQuery ofHeir(TableDefinition heir, TableDefinition parent) {
    return CatalogRelations.from(parent.name(), rows(heir, parent, List.of(), true));
  }

  private RelNode rows(
      TableDefinition table, TableDefinition parent, List<RelHint> hints, boolean whole) {
    RelNode scan = relations.scan(table, table.name(), user.guardOfHeirs(), hints).rel();
    RexBuilder builder = scan.getCluster().getRexBuilder();
    Map<String, RexNode> fields = new LinkedHashMap<>();
    for (ColumnDefinition column : parent.visibleColumns()) {
      // A new column reaches the heirs after its default has been computed for the parent.
      int ordinal = table.columnOrdinal(column.name());
      fields.put(
          column.name(),
          ordinal < 0 ? builder.constantNull() : builder.makeInputRef(scan, ordinal));
    }
    fields.put(
        TABLE_OID.name(), builder.makeBigintLiteral(BigDecimal.valueOf(ObjectIds.of(table.id()))));
    if (whole) {
      for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
        fields.put(HiddenColumns.OF_HEIR + ordinal, builder.makeInputRef(scan, ordinal));
      }
      fields.put(HiddenColumns.ROW_ID, builder.makeInputRef(scan, table.columns().size()));
    }
    return Plans.project(scan, List.copyOf(fields.values()), List.copyOf(fields.keySet()));
  }
}
